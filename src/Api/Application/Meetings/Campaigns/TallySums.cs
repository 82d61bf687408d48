using Procedures.Api.Application.Register;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Adds up the tallies of grassroots organisations along today's tree.</summary>
internal static class TallySums
{
    /// <summary>Returns the counts that the launching case's expressions can read.</summary>
    public static CampaignCounts Sum(
        IReadOnlyDictionary<OrganisationId, Tally> tallies,
        Campaign campaign,
        OrganisationDirectory directory,
        OrganisationId top,
        DateOnly today
    )
    {
        var total = Sum(tallies.Values, today);
        var counts = campaign.Results.ToImmutableSortedDictionary(
            result => result.Id,
            result => total.Results.GetValueOrDefault(result.Id)
        );
        return new CampaignCounts
        {
            Scope = total.Scope,
            ScopeAtLaunch = total.ScopeAtLaunch,
            Added = total.Added,
            Removed = total.Removed,
            Excluded = total.Excluded,
            Done = total.Done,
            Open = total.Planned + total.Open,
            Late = total.Late,
            Count = counts.SetItems(total.Results),
            Areas =
            [
                .. SumByChildUnit(top, tallies, directory, today)
                    .Select(area => new AreaCounts(directory.NameOf(area.Unit), area.Tally.Scope, area.Tally.Done)),
            ],
        };
    }

    public static Tally Sum(IEnumerable<Tally> tallies, DateOnly today)
    {
        var total = new Tally(today);
        foreach (var tally in tallies)
            total.Add(tally);
        return total;
    }

    /// <summary>Sums the tallies for each unit directly below the top, in tree order. Ignores tallies outside it.</summary>
    public static IReadOnlyList<(OrganisationId Unit, Tally Tally)> SumByChildUnit(
        OrganisationId top,
        IReadOnlyDictionary<OrganisationId, Tally> tallies,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var units = new Dictionary<OrganisationId, Tally>();
        foreach (var (grassroots, tally) in tallies)
        {
            if (ChildContaining(top, grassroots, directory, today) is not { } unit)
                continue;
            if (!units.TryGetValue(unit, out var sum))
                units.Add(unit, sum = new Tally(today));
            sum.Add(tally);
        }
        return
        [
            .. units
                .OrderBy(pair => pair.Key, TreePosition.OrderIn(directory, today))
                .Select(pair => (pair.Key, pair.Value)),
        ];
    }

    /// <summary>
    /// Returns the direct child of the unit that is or contains the organisation; null if the organisation is not below the unit.
    /// </summary>
    private static OrganisationId? ChildContaining(
        OrganisationId top,
        OrganisationId organisation,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (directory.Find(organisation) is null)
            return null;
        for (OrganisationId? next = organisation; next is { } current; next = directory.ParentAt(current, today))
            if (directory.ParentAt(current, today) == top)
                return current;
        return null;
    }
}
