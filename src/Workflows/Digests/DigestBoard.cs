using Procedures.Organisations;

namespace Procedures.Digests;

/// <summary>
/// A morning's items, indexed by reader. The assignees and the leaders of their organisations get every item. The leaders one level above
/// get the late items. A restricted item goes only to its assignees. Nobody gets an item of a case that they may not see.
/// </summary>
public sealed class DigestBoard
{
    private readonly ILookup<PersonId, DigestItem> byAssignee;
    private readonly ILookup<OrganisationId, DigestItem> byOrganisation,
        overdueByParent;
    private readonly IReadOnlyCollection<DigestItem> parked;

    public DigestBoard(IEnumerable<DigestItem> items, OrganisationDirectory tree, DateOnly today)
    {
        var all = items.ToArray();
        var visibleToLeaders = all.Where(item => !item.Secret && !item.IsParked).ToArray();
        parked = [.. all.Where(item => item.IsParked && !item.Secret)];
        byAssignee = PairWithKeys(all.Where(item => !item.IsParked), item => item.Handlers)
            .ToLookup(pair => pair.Key, pair => pair.Item);
        byOrganisation = PairWithKeys(visibleToLeaders, item => item.Places)
            .ToLookup(pair => pair.Key, pair => pair.Item);
        overdueByParent = PairWithKeys(visibleToLeaders.Where(item => today > item.Due), item =>
                item.Places.Where(place => tree.Find(place) is not null && place != tree.Root)
                    .Select(place => tree.Place("above", place, today)!.Value)
            )
            .ToLookup(pair => pair.Key, pair => pair.Item);
    }

    /// <summary>Returns the items that concern a leader, each once and in no particular order.</summary>
    public IEnumerable<DigestItem> For(Leader leader) =>
        byAssignee[leader.Person]
            .Concat(
                leader
                    .Leads.SelectMany(place => byOrganisation[place].Concat(overdueByParent[place]))
                    .Concat(leader.Administrator ? parked : [])
                    .Where(item => leader.Paths.Any(path => item.UnitPath.StartsWith(path, StringComparison.Ordinal)))
            )
            .DistinctBy(item => (item.Case, item.Deadline));

    private static IEnumerable<(TKey Key, DigestItem Item)> PairWithKeys<TKey>(
        IEnumerable<DigestItem> items,
        Func<DigestItem, IEnumerable<TKey>> keys
    ) => items.SelectMany(item => keys(item).Distinct().Select(key => (key, item)));
}
