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
[Singleton]
public sealed class ScopeFinder(ScopeStore scopes, AdoptionStore adoptions, CaseClock clock)
{
    // A case without a period that was finished longer ago belongs to an earlier round.
    private const int MonthsOfFinishedCases = 12;

    /// <summary>Whether the reference can be evaluated from the table's columns, without reading a member's whole record.</summary>
    private static bool NeedsOnlyColumns(Reference reference) =>
        reference.IsRule
        || reference.Name is "subject.person" or "subject.name" or "subject.state" or "subject.cell"
        || !reference.Name.StartsWith("subject.", StringComparison.Ordinal);

    /// <summary>Returns the organisation at the top of the campaign's scope.</summary>
    /// <param name="organisation">the organisation of the launching case</param>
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
        foreach (var (index, opens) in campaign.Opens.Index())
        {
            var search = SearchOf(index, campaign, launch, organisation, referenceData);
            var existing = await AdoptableAsync(search, stored: null, cancel);
            var subjects = opens.For switch
            {
                OrganisationsIn organisations => OrganisationsAsync(organisations.Condition, search, cancel),
                MembersIn members => MembersAsync(members.Condition, search, cancel),
                _ => FormRows(index, launch, referenceData.Directory).ToAsyncEnumerable(),
            };
            await foreach (var subject in subjects)
            {
                if (existing.Remove(subject.Key, out var adopted))
                    yield return subject with
                    {
                        Excluded = null,
                        Adopted = adopted.Number,
                    };
                else if (TakesPart(subject.Organisation, opens, organisation, referenceData))
                    yield return subject;
            }
            foreach (
                var subject in existing
                    .Values.Select(found => SubjectOutsideScope(found, search))
                    .OfType<ScopeSubject>()
            )
                yield return subject;
        }
    }

    /// <summary>
    /// Returns the subject of a case that counts although the register no longer puts it in the scope: a member who has
    /// left, or an organisation whose finished case has changed its record. Null for any other.
    /// </summary>
    private static ScopeSubject? SubjectOutsideScope(AdoptableCase found, ScopeSearch search)
    {
        var isMember = search.Campaign.Opens[search.Index].For is MembersIn;
        if (!isMember && !(found.IsClosed && PeriodOf(search) is null))
            return null;
        PersonId? person = isMember ? new PersonId(found.Key.Id) : null;
        return new(found.Key, found.Organisation, person, found.Name) { Adopted = found.Number };
    }

    /// <summary>Returns the existing cases of one procedure that a launched campaign does not count yet.</summary>
    internal async Task<IEnumerable<AdoptableCase>> AdoptableAsync(
        StoredCampaign stored,
        Campaign campaign,
        int index,
        ReferenceData referenceData,
        CancellationToken cancel
    )
    {
        var search = SearchOf(index, campaign, stored.Launch, stored.Organisation, referenceData);
        return (await AdoptableAsync(search, stored, cancel)).Values;
    }

    private async Task<Dictionary<ScopeKey, AdoptableCase>> AdoptableAsync(
        ScopeSearch search,
        StoredCampaign? stored,
        CancellationToken cancel
    )
    {
        var (index, top, campaign, launch, referenceData) = search;
        var opens = campaign.Opens[index];
        var latest = new Dictionary<ScopeKey, AdoptableCase>();
        if (!campaign.Adopts || opens.For is RowsAt)
            return latest;
        var period = PeriodOf(search);
        var path = referenceData.Directory.PathPrefixAt(top, clock.Today);
        var since = launch.On.AddMonths(-MonthsOfFinishedCases);
        foreach (
            var found in await adoptions.FindAsync(new(index, opens.Procedure, path, period, since), stored, cancel)
        )
            if (period is not null || !found.IsClosed || await WasInScopeAsync(found, search, cancel))
                latest[found.Key] = found;
        return latest;
    }

    /// <summary>Whether an organisation met the campaign's condition on the day when its case was opened.</summary>
    private async Task<bool> WasInScopeAsync(AdoptableCase found, ScopeSearch search, CancellationToken cancel)
    {
        var directory = search.ReferenceData.Directory;
        if (search.Campaign.Opens[search.Index].For is not OrganisationsIn scope)
            return false;
        var day = found.OpenedOn;
        var facts = await scopes.OrganisationsAsync(day, cancel, directory.PathAt(found.Organisation, clock.Today));
        var values = new OrganisationValues(directory.Get(found.Organisation), facts, search.ReferenceData, day);
        return scope.Condition.Holds(new GivenValues(values, search.Launch.Given));
    }

    /// <summary>The period of the sub-cases: that of the launching case, or else the running one of their procedure.</summary>
    private static string? PeriodOf(ScopeSearch search)
    {
        var procedure = search.ReferenceData.Definitions.Latest(search.Campaign.Opens[search.Index].Procedure);
        return (search.Launch.Period ?? procedure?.Start.Every?.CalendarPeriodOn(search.Launch.On))?.Id;
    }

    private static ScopeSearch SearchOf(
        int index,
        Campaign campaign,
        CampaignLaunched launch,
        OrganisationId organisation,
        ReferenceData referenceData
    )
    {
        var top = campaign.Opens[index].Under is { } under
            ? referenceData.Directory.Place(under, organisation, launch.On) ?? organisation
            : organisation;
        return new(index, top, campaign, launch, referenceData);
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
        return new LeftOutUnits(campaign, launch, facts, referenceData, context).ListBelow(launcher, (unit, opens) =>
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
        if (opens.For is RowsAt || referenceData.InUse.IsInUse(opens.Procedure, place, today))
            return true;
        var directory = referenceData.Directory;
        return RolloutSwitches.UnitOf(place, directory, today) == RolloutSwitches.UnitOf(launcher, directory, today);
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
        var path = referenceData.Directory.PathPrefixAt(top, launch.On);
        var needsOnlyColumns = condition
            .References.Concat(campaign.Excluded.SelectMany(exclusion => exclusion.When.References))
            .All(NeedsOnlyColumns);
        await foreach (var page in scopes.MembersAsync(path, launch.On, needsOnlyColumns, cancel))
        {
            foreach (var member in page)
            {
                var values = new GivenValues(
                    new SubjectValues(SubjectValues.ToSubject(member), referenceData, launch.On) { Record = member },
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
