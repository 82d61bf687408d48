using Procedures.Api.Application.Register;
using Procedures.Api.Storage.Campaigns;
using Procedures.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Application.Campaigns;

/// <summary>Tallies of grassroots organisations, added up along the tree as it stands today.</summary>
internal static class Sum
{
    /// <summary>Returns the counts that the launching case reads through its paths.</summary>
    public static CampaignCounts Of(
        IReadOnlyDictionary<OrganisationId, Tally> tallies,
        Campaign campaign,
        OrganisationDirectory directory,
        OrganisationId top,
        DateOnly today
    )
    {
        var all = Of(tallies.Values, today);
        var counts = campaign.Results.ToImmutableSortedDictionary(
            result => result.Id,
            result => all.Results.GetValueOrDefault(result.Id)
        );
        return new CampaignCounts
        {
            Scope = all.Scope,
            ScopeAtLaunch = all.ScopeAtLaunch,
            Added = all.Added,
            Removed = all.Removed,
            Excluded = all.Excluded,
            Done = all.Done,
            Open = all.Planned + all.Open,
            Late = all.Late,
            Count = counts.SetItems(all.Results),
            Areas =
            [
                .. Below(top, tallies, directory, today)
                    .Select(area => new AreaCounts(directory.NameOf(area.Unit), area.Tally.Scope, area.Tally.Done)),
            ],
        };
    }

    public static Tally Of(IEnumerable<Tally> tallies, DateOnly today)
    {
        var all = new Tally(today);
        foreach (var tally in tallies)
            all.Add(tally);
        return all;
    }

    /// <summary>One for each organisation directly below a unit in which something is counted, in the order of the tree. What is counted elsewhere is left out.</summary>
    public static IReadOnlyList<(OrganisationId Unit, Tally Tally)> Below(
        OrganisationId top,
        IReadOnlyDictionary<OrganisationId, Tally> tallies,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        var units = new Dictionary<OrganisationId, Tally>();
        foreach (var (grassroots, tally) in tallies)
        {
            if (StepBelow(top, grassroots, directory, today) is not { } unit)
                continue;
            if (!units.TryGetValue(unit, out var sum))
                units.Add(unit, sum = new Tally(today));
            sum.Add(tally);
        }
        return
        [
            .. units
                .OrderBy(pair => pair.Key, TreePlace.OrderIn(directory, today))
                .Select(pair => (pair.Key, pair.Value)),
        ];
    }

    /// <summary>
    /// Returns the direct child of the unit that is or contains the organisation; null if the organisation is not below the unit.
    /// </summary>
    private static OrganisationId? StepBelow(
        OrganisationId top,
        OrganisationId organisation,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (directory.Find(organisation) is null)
            return null;
        for (
            OrganisationId? at = organisation;
            at is { } otherOrganisation;
            at = directory.ParentAt(otherOrganisation, today)
        )
            if (directory.ParentAt(otherOrganisation, today) == top)
                return otherOrganisation;
        return null;
    }
}
