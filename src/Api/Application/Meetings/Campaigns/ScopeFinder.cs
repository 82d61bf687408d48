using System.Runtime.CompilerServices;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Finds the subjects of a step from its workflow and the register on the counting day. Both the preview and the launch
/// use it.
/// </summary>
public sealed class ScopeFinder(ScopeStore scopes, CaseClock clock)
{
    /// <summary>Whether the reference can be evaluated from the table's columns, without reading a member's whole record.</summary>
    private static bool NeedsOnlyColumns(Reference reference) =>
        reference.IsRule
        || reference.Name is "subject.person" or "subject.name" or "subject.state" or "subject.cell"
        || !reference.Name.StartsWith("subject.", StringComparison.Ordinal);

    /// <summary>Returns the organisation at the top of the campaign's scope.</summary>
    /// <param name="organisation">of the launching case</param>
    public static OrganisationId TopOf(
        Campaign campaign,
        OrganisationId organisation,
        OrganisationDirectory directory,
        DateOnly day
    ) =>
        campaign
            .Opens.Select(opens =>
                opens.Under is { } under ? directory.Place(under, organisation, day) ?? organisation : organisation
            )
            .DefaultIfEmpty(organisation)
            .MinBy(place => directory.AncestorsAt(place, day).Count);

    /// <param name="organisation">the launching case's organisation; the scope lies within it, unless the workflow names another place</param>
    public async IAsyncEnumerable<ScopeSubject> FindAsync(
        Campaign campaign,
        CampaignLaunched launch,
        OrganisationId organisation,
        ReferenceData referenceData,
        [EnumeratorCancellation] CancellationToken cancel = default
    )
    {
        for (var index = 0; index < campaign.Opens.Length; index++)
        {
            var opens = campaign.Opens[index];
            var top = opens.Under is { } under
                ? referenceData.Directory.Place(under, organisation, launch.On) ?? organisation
                : organisation;
            var search = new ScopeSearch(index, top, campaign, launch, referenceData);
            var subjects = opens.For switch
            {
                OrganisationsIn organisations => OrganisationsAsync(organisations.Condition, search, cancel),
                MembersIn members => MembersAsync(members.Condition, search, cancel),
                _ => FormRows(index, launch, referenceData.Directory).ToAsyncEnumerable(),
            };
            await foreach (var subject in subjects)
                if (TakesPart(subject.Organisation, opens, organisation, referenceData))
                    yield return subject;
        }
    }

    /// <summary>Returns the organisations that get no case, by reason.</summary>
    internal async Task<IReadOnlyList<LeftOutView>> LeftOutAsync(
        Campaign campaign,
        CampaignLaunched launch,
        OrganisationId launcher,
        ReferenceData referenceData,
        ViewContext context
    )
    {
        if (!campaign.Opens.Any(opens => opens.For is OrganisationsIn))
            return [];
        var facts = await scopes.OrganisationsAsync(launch.On, default);
        return new LeftOutUnits(campaign, launch, facts, referenceData, context).Below(launcher, (unit, opens) =>
            TakesPart(unit, opens, launcher, referenceData)
        );
    }

    /// <summary>
    /// A campaign skips units that do not use its procedure. It always includes its own unit, so that a running case
    /// can finish, and the subjects named in a form.
    /// </summary>
    private bool TakesPart(OrganisationId place, Opens opens, OrganisationId launcher, ReferenceData referenceData)
    {
        var today = clock.Today;
        if (opens.For is RowsAt || referenceData.InUse.At(opens.Procedure, place, today))
            return true;
        var directory = referenceData.Directory;
        return Switchboard.UnitOf(place, directory, today) == Switchboard.UnitOf(launcher, directory, today);
    }

    private async IAsyncEnumerable<ScopeSubject> OrganisationsAsync(
        Condition condition,
        ScopeSearch search,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var (index, top, campaign, launch, referenceData) = search;
        var facts = await scopes.OrganisationsAsync(launch.On, cancel);
        foreach (var id in referenceData.Directory.WithinAt(top, launch.On).Order())
        {
            var organisation = referenceData.Directory.Get(id);
            var values = new GivenValues(
                new OrganisationValues(organisation, facts, referenceData, launch.On),
                launch.Given
            );
            if (condition.Holds(values))
                yield return new(new(index, id.Value), id, null, organisation.Name, ExcludedBy(campaign, values));
        }
    }

    private async IAsyncEnumerable<ScopeSubject> MembersAsync(
        Condition condition,
        ScopeSearch search,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var (index, top, campaign, launch, referenceData) = search;
        var path = referenceData.Directory.ReachAt(top, launch.On);
        var needsOnlyColumns = condition
            .References.Concat(campaign.Excluded.SelectMany(exclusion => exclusion.When.References))
            .All(NeedsOnlyColumns);
        await foreach (var page in scopes.MembersAsync(path, launch.On, needsOnlyColumns, cancel))
        {
            foreach (var member in page)
            {
                var values = new GivenValues(
                    new SubjectValues(SubjectValues.Of(member), referenceData, launch.On) { Record = member },
                    launch.Given
                );
                if (referenceData.Directory.Find(member.Cell) is not null && condition.Holds(values))
                    yield return new(
                        new(index, member.Id.Value),
                        member.Cell,
                        member.Id,
                        member.Name,
                        ExcludedBy(campaign, values)
                    );
            }
        }
    }

    private static IEnumerable<ScopeSubject> FormRows(
        int index,
        CampaignLaunched launch,
        OrganisationDirectory directory
    ) =>
        from row in launch.Rows
        where row.Opens == index && directory.Find(row.Organisation) is not null
        let name = row.Person is { } person ? directory.NameOf(person) ?? "" : directory.NameOf(row.Organisation)
        select new ScopeSubject(new(index, row.Row), row.Organisation, row.Person, name);

    private static string? ExcludedBy(Campaign campaign, IValues values) =>
        campaign.Excluded.FirstOrDefault(exclusion => exclusion.When.Holds(values))?.Id;

    /// <param name="Index">which of the campaign's procedures the subjects are for</param>
    private sealed record ScopeSearch(
        int Index,
        OrganisationId Top,
        Campaign Campaign,
        CampaignLaunched Launch,
        ReferenceData ReferenceData
    );
}
