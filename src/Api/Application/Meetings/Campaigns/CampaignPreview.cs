using System.Text.Json.Serialization;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>What a launch would do now.</summary>
/// <param name="ToOpen">cases that would be opened</param>
/// <param name="Trouble">why it cannot be launched; null when it can</param>
/// <param name="Unattended">units where nobody holds the post of the first step; somebody above would enter the work for them</param>
/// <param name="OpenAlready">subjects that already have an open case of this procedure</param>
public sealed record LaunchPreviewView(
    int ToOpen,
    DateOnly On,
    string? Trouble,
    IReadOnlyList<PreviewUnitView> Units,
    IReadOnlyList<ReasonView> Excluded,
    PreviewListView Unattended,
    PreviewListView OpenAlready
)
{
    /// <summary>Every organisation that gets no case, by reason.</summary>
    public IReadOnlyList<LeftOutView> LeftOut { get; init; } = [];

    /// <summary>Existing cases, running or finished, that the campaign would count in place of opening others.</summary>
    public PreviewListView Adopted { get; init; } = new(0, []);

    /// <summary>The id of the campaign from above that covers this unit already; null if there is none.</summary>
    public string? CoveredBy { get; init; }

    /// <summary>Nothing is in the scope, so there is nothing to launch.</summary>
    [JsonIgnore]
    public bool IsEmpty => Trouble is null && ToOpen + OpenAlready.Count + Adopted.Count == 0;
}

public sealed record PreviewUnitView(OrganisationReference Unit, int Count);

/// <param name="First">the first few entries, for checking before the launch</param>
public sealed record PreviewListView(int Count, IReadOnlyList<string> First);

/// <summary>Previews the scope before a launch. Changes nothing.</summary>
[Singleton]
public sealed class CampaignPreview(
    OpenCaseStore openCases,
    CaseStore cases,
    CaseDryRun dryRuns,
    ScopeFinder scopes,
    CoveringCampaigns covering,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private const int MaxListed = 20;

    /// <summary>The refusal of a launch that would count no case, or that a campaign from above has made needless; null for any other command.</summary>
    public async Task<Refusal?> RefuseEmptyAsync(CaseState @case, Command command)
    {
        if (
            command is not CompleteWorkItem completion
            || @case.WorkItems.GetValueOrDefault(completion.WorkItem) is not { Part: SubCases.Launching } item
            || views.Definition(@case).Step(item.Step).Campaign is not { } campaign
        )
            return null;
        if (
            await dryRuns.TryAsync(@case, command) is not Accepted accepted
            || accepted.Events.OfKind<CampaignLaunched>() is not [var launched]
        )
            return null;
        if (await FindCoveringCampaignAsync(@case) is { } coveringCampaign)
            return coveringCampaign.Refusal;
        await foreach (
            var subject in scopes.FindAsync(campaign, launched, @case.Organisation, referenceData.Current, default)
        )
            if (subject.Excluded is null)
                return null;
        return new(
            "empty-scope",
            "Không có đơn vị hay đảng viên nào thuộc phạm vi đợt này. Đề nghị hủy hồ sơ và lập lại với phạm vi đúng.",
            "No organisation or member is in the scope of this campaign. Discard the case and start one with the right scope."
        );
    }

    private Task<CoveringCampaign?> FindCoveringCampaignAsync(CaseState @case) =>
        covering.FindAsync(
            views.Definition(@case),
            @case.Organisation,
            @case.Occasion?.Period,
            referenceData.Current.Directory,
            views.ProvinceReader().Today
        );

    /// <summary>Null when there is nothing to launch at this task, or the viewer may not see it.</summary>
    public async Task<LaunchPreviewView?> PreviewAsync(
        Viewer viewer,
        WorkItemKey key,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (
            await cases.FindAsync(viewer.ForReads(), key.Case, cancel) is not { } found
            || found.State.WorkItems.GetValueOrDefault(key.Item) is not { } item
            || found.Definition.Nodes.GetValueOrDefault(item.Step)?.Campaign is not { } campaign
        )
            return null;
        var context = views.Context(viewer, language);
        var launch = new CompleteWorkItem(
            item.Id,
            null,
            null,
            CaseJson.Empty,
            ImmutableSortedDictionary<string, DossierTick>.Empty,
            null,
            null
        )
        {
            By = Actors.FromViewer(viewer, found.State.Organisation, context),
        };
        if (item.Part == SubCases.Launching && await FindCoveringCampaignAsync(found.State) is { } coveringCampaign)
            return RefusedPreview(coveringCampaign.Refusal) with { CoveredBy = coveringCampaign.Id.ToString() };
        return await dryRuns.TryAsync(found.State, launch, cancel) switch
        {
            Refused refused => RefusedPreview(refused.Refusal),
            Accepted accepted when accepted.Events.OfType<CampaignLaunched>().FirstOrDefault() is { } launched =>
                await CountAsync(campaign, launched, found.State.Organisation, context, cancel),
            _ => null,
        };

        LaunchPreviewView RefusedPreview(Refusal refusal) =>
            new(0, context.Today, context.Say(refusal.Sentence), [], [], new(0, []), new(0, []));
    }

    /// <summary>Returns the organisations that the last launch of a case has left out; null if the viewer sees no such launch.</summary>
    public async Task<IReadOnlyList<LeftOutView>?> LeftOutAsync(Viewer viewer, CaseId id, Language language)
    {
        var found = await cases.FindAsync(viewer.ForReads(), id);
        var launched = found?.Entries.SelectMany(entry => entry.Events).OfType<CampaignLaunched>().LastOrDefault();
        if (launched is null || found!.Definition.Nodes.GetValueOrDefault(launched.Step)?.Campaign is not { } campaign)
            return null;
        return await scopes.LeftOutAsync(
            campaign,
            launched,
            found.State.Organisation,
            referenceData.Current,
            views.Context(viewer, language)
        );
    }

    private async Task<LaunchPreviewView> CountAsync(
        Campaign campaign,
        CampaignLaunched launched,
        OrganisationId organisation,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var top = ScopeFinder.TopOf(campaign, organisation, current.Directory, context.Today);
        var units = new Dictionary<OrganisationId, int>();
        var reasons = new Dictionary<string, int>();
        var places = new HashSet<OrganisationId>();
        var alreadyOpen = new List<string>();
        var adopted = new List<string>();
        // only a case of the same period matters to a campaign that adopts
        var open = campaign.Adopts ? [] : await OpenCaseNumbersAsync(campaign, cancel);
        var unattended = new List<string>();
        var toOpen = 0;
        await foreach (var subject in scopes.FindAsync(campaign, launched, organisation, current, cancel))
        {
            if (subject.Excluded is { } reason)
                reasons[reason] = reasons.GetValueOrDefault(reason) + 1;
            else if (subject.Adopted is { } existing)
                adopted.Add($"{subject.Name}: {existing}");
            else if (open.TryGetValue((subject.Key.Opens, subject.Person, subject.Organisation), out var number))
                alreadyOpen.Add($"{subject.Name}: {number}");
            else
            {
                toOpen++;
                units[subject.Organisation] = units.GetValueOrDefault(subject.Organisation) + 1;
                if (
                    places.Add(subject.Organisation)
                    && IsUnattended(campaign.Opens[subject.Key.Opens], subject.Organisation, current, context.Today)
                )
                    unattended.Add(context.OrganisationWithParents(subject.Organisation));
            }
        }
        return new(
            toOpen,
            launched.On,
            null,
            [
                .. SumByChildUnit(top, units, context)
                    .Select(unit => new PreviewUnitView(context.Organisation(unit.Unit), unit.Count)),
            ],
            [
                .. campaign
                    .Excluded.Where(exclusion => reasons.ContainsKey(exclusion.Id))
                    .Select(exclusion => new ReasonView(
                        exclusion.Id,
                        context.SayWithRuleValues(exclusion.Label),
                        reasons[exclusion.Id]
                    )),
            ],
            new(unattended.Count, [.. unattended.Take(MaxListed)]),
            new(alreadyOpen.Count, [.. alreadyOpen.Take(MaxListed)])
        )
        {
            Adopted = new(adopted.Count, [.. adopted.Take(MaxListed)]),
            LeftOut = await scopes.LeftOutAsync(campaign, launched, organisation, current, context),
        };
    }

    /// <summary>Returns the numbers of the open cases, by subject.</summary>
    private async Task<Dictionary<(int, PersonId?, OrganisationId), string>> OpenCaseNumbersAsync(
        Campaign campaign,
        CancellationToken cancel
    )
    {
        var open = new Dictionary<(int, PersonId?, OrganisationId), string>();
        foreach (var (index, opens) in campaign.Opens.Index())
        foreach (var found in await openCases.ListForProcedureAsync(opens.Procedure, cancel))
            open.TryAdd((index, found.Person, found.Organisation), found.Number);
        return open;
    }

    private static bool IsUnattended(Opens opens, OrganisationId organisation, ReferenceData current, DateOnly today)
    {
        if (current.Definitions.Latest(opens.Procedure) is not { } definition)
            return false;
        return definition.FirstHumanStep() is { Who: { IsEmpty: false } assignees }
            && !assignees.Any(who => IsFilled(who.Role, who.Of));

        bool IsFilled(string? role, string? placeName)
        {
            if (role is null)
                return false;
            var place = placeName is null ? organisation : current.Directory.Place(placeName, organisation, today);
            return place is { } unit
                && current.Directory.Holders(role, unit, today).Any(holder => holder.How != Holder.OnBehalf);
        }
    }

    private static IEnumerable<(OrganisationId Unit, int Count)> SumByChildUnit(
        OrganisationId top,
        Dictionary<OrganisationId, int> counts,
        ViewContext context
    ) =>
        counts
            .GroupBy(pair =>
                context
                    .Organisations.AncestorsAt(pair.Key, context.Today)
                    .Prepend(pair.Key)
                    .TakeWhile(organisation => organisation != top)
                    .LastOrDefault(pair.Key)
            )
            .OrderBy(group => group.Key, TreePosition.OrderIn(context.Organisations, context.Today))
            .Select(group => (group.Key, group.Sum(pair => pair.Value)));
}
