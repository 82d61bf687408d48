namespace Procedures.Figures;

/// <summary>
/// A number that was entered by hand, because the register began too late for it, another office supplies it, or it is a target.
/// </summary>
/// <param name="Kind"><see cref="Target"/> or <see cref="Typed"/></param>
/// <param name="Figure">its id</param>
/// <param name="Number">null: the entry was cancelled</param>
/// <param name="Source">where it comes from: a resolution, "Biểu 1 năm 2025"</param>
public sealed record FigureEntry(string Kind, string Figure, FigurePeriod Period, long? Number, string Source)
{
    public const string Target = "target",
        Typed = "typed";

    /// <summary>
    /// Returns the number of members with which later years are compared: the earliest one entered for a whole year before the period.
    /// </summary>
    public static FigureEntry? FindBaseline(FigurePeriod period, ImmutableArray<FigureEntry> currentEntries) =>
        currentEntries
            .Where(entry =>
                entry is { Kind: Typed, Figure: Figures.Figure.Members }
                && entry.Period.IsYear
                && entry.Period.Last < period.First
            )
            .MinBy(entry => entry.Period.First);

    /// <summary>
    /// Returns the last entry of each figure and period, without those that were cancelled. The entries must be in the order of writing.
    /// </summary>
    public static ImmutableArray<FigureEntry> CurrentEntries(IEnumerable<FigureEntry> entries)
    {
        var last = new Dictionary<(string, string, FigurePeriod), FigureEntry>();
        foreach (var entry in entries)
            last[(entry.Kind, entry.Figure, entry.Period)] = entry;
        return
        [
            .. last
                .Values.Where(entry => entry.Number is not null)
                .OrderBy(entry => entry.Period.First)
                .ThenBy(entry => entry.Figure, StringComparer.Ordinal),
        ];
    }
}
