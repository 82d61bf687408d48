using Procedures.Rules;

namespace Procedures.Campaigns;

/// <summary>How many sub-cases may have a capped result in one grassroots organisation.</summary>
public static class Allowance
{
    /// <param name="sizes">for each group, how many sub-cases have one of the results from which the cap is calculated</param>
    /// <param name="order">the order in which small groups are merged; groups that are not listed follow by name</param>
    public static int Compute(CapRule cap, IReadOnlyDictionary<string, int> sizes, IReadOnlyList<string> order)
    {
        int[] orderedSizes =
        [
            .. sizes
                .Where(group => group.Value > 0)
                .OrderBy(group => PositionOf(group.Key))
                .ThenBy(group => group.Key, StringComparer.Ordinal)
                .Select(group => group.Value),
        ];
        return cap.MergeSmallGroups(orderedSizes)
            .Sum(mergedGroups => cap.Allowed(mergedGroups.Sum(groupIndex => orderedSizes[groupIndex])));

        int PositionOf(string group) =>
            order.Index().FirstOrDefault(indexed => indexed.Item == group, (Index: int.MaxValue, Item: group)).Index;
    }
}
