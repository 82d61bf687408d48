namespace Procedures.Votes;

/// <summary>A row of the table in which people who count by hand look up the votes needed for a base.</summary>
/// <param name="Counted">"14–15"</param>
public sealed record NeededRow(string Counted, int Needed)
{
    /// <summary>Bases that need the same number of votes share one row: more than half of 14 and of 15 is 8.</summary>
    public static ImmutableArray<NeededRow> List(Threshold threshold, int smallestBase, int largestBase) =>
        [
            .. Enumerable
                .Range(smallestBase, Math.Max(0, largestBase - smallestBase + 1))
                .GroupBy(threshold.VotesNeeded)
                .Select(same => new NeededRow(RangeText(same.First(), same.Last()), same.Key)),
        ];

    private static string RangeText(int first, int last) =>
        first == last
            ? first.ToString(CultureInfo.InvariantCulture)
            : string.Create(CultureInfo.InvariantCulture, $"{first}–{last}");
}
