using Procedures.Rules;

namespace Procedures.Campaigns;

/// <summary>How many a bounded result may have in one grassroots organisation.</summary>
public static class Allowance
{
    /// <param name="sizes">of each group so many stand in the results that the cap is taken of</param>
    /// <param name="order">the groups in the order in which small ones are joined; others come after them by name</param>
    public static int Of(CapRule cap, IReadOnlyDictionary<string, int> sizes, IReadOnlyList<string> order)
    {
        int[] ordered =
        [
            .. sizes
                .Where(group => group.Value > 0)
                .OrderBy(group => Place(group.Key))
                .ThenBy(group => group.Key, StringComparer.Ordinal)
                .Select(group => group.Value),
        ];
        return cap.Together(ordered).Sum(joined => cap.Allowed(joined.Sum(number => ordered[number])));

        int Place(string group) =>
            order.Index().FirstOrDefault(indexed => indexed.Item == group, (Index: int.MaxValue, Item: group)).Index;
    }
}
