namespace Procedures.Figures;

/// <summary>A line of the board.</summary>
/// <param name="Now">the number that applies: the locked one, or else today's</param>
/// <param name="Before">the same period a year earlier</param>
public sealed record FigureLine(Figure Figure, FigureNumber Now, FigureNumber Before)
{
    /// <summary>Today's number, if the period is locked. It may differ from the locked one.</summary>
    public FigureNumber? Live { get; init; }

    /// <summary>The source of a number that was entered by hand.</summary>
    public string? Source { get; init; }

    /// <summary>Resolution that set the year's target.</summary>
    public string? TargetSource { get; init; }

    /// <summary>
    /// A note that the register covers only a part of the period. Null if it covers the whole period.
    /// </summary>
    public Text? PartialNote { get; init; }

    /// <summary>True if the register covers only a part of the same period a year earlier.</summary>
    public bool IsBeforePartial { get; init; }

    /// <summary>The change since the year before: "down 32". Null if the two years cannot be compared.</summary>
    public Text? Change => IsBeforePartial ? null : Now.ChangeSince(Before);

    /// <summary>The difference since locking: "entered after locking: +2". Null if there is none.</summary>
    public Text? Later =>
        Live is { N: { } live } && Now.N is { } locked && live != locked
            ? new(
                $"nhập sau khi chốt: {(live > locked ? "+" : "−")}{FigureNumber.FormatVietnamese(Math.Abs(live - locked))}",
                $"entered after locking: {(live > locked ? "+" : "−")}{Numbers.Format(Math.Abs(live - locked)).En}"
            )
            : null;
}

/// <summary>What is known of the figures of a unit in a period.</summary>
/// <param name="Live">the figures counted from the register and the cases today</param>
/// <param name="Locked">the figures as they were locked; null if the period is not locked</param>
public sealed record KnownFigures(
    FigurePeriod Period,
    IReadOnlyDictionary<string, FigureNumber> Live,
    IReadOnlyDictionary<string, FigureNumber>? Locked = null
)
{
    /// <summary>
    /// Returns the number that applies: the locked one, else one entered by hand for exactly this period, else the counted one. Numbers are
    /// entered by hand when nothing counts them or the register began too late.
    /// </summary>
    /// <param name="entries">the unit's current entries</param>
    public (FigureNumber Number, string? Source) Resolve(string figure, ImmutableArray<FigureEntry> entries)
    {
        if (Locked?.TryGetValue(figure, out var locked) == true)
            return (locked, null);
        var live = Live.GetValueOrDefault(figure);
        if (Find(FigureEntry.Typed, figure, Period, entries) is not { } typed)
            return (live, null);
        var villages = figure is Figure.VillageHeads or Figure.VillageSecretaries
            ? Find(FigureEntry.Typed, Figure.Villages, Period, entries)?.Number
            : null;
        return (new(typed.Number, villages ?? live.Of), typed.Source);
    }

    /// <summary>The lines of the board.</summary>
    /// <param name="before">the figures of the same days a year earlier</param>
    public ImmutableArray<FigureLine> Lines(
        IEnumerable<Figure> figures,
        KnownFigures before,
        ImmutableArray<FigureEntry> entries
    ) =>
        [
            .. from figure in figures
            let found = Resolve(figure.Id, entries)
            let target = figure.HasTarget ? Find(FigureEntry.Target, figure.Id, Period.TargetYear, entries) : null
            let live = Locked is null ? FigureNumber.Unknown : Live.GetValueOrDefault(figure.Id)
            select new FigureLine(
                figure,
                target is null ? found.Number : found.Number with { Of = target.Number },
                before.Resolve(figure.Id, entries).Number
            )
            {
                Live = live.IsKnown ? live : null,
                Source = found.Source,
                TargetSource = target?.Source,
            },
        ];

    private static FigureEntry? Find(
        string kind,
        string figure,
        FigurePeriod period,
        ImmutableArray<FigureEntry> entries
    ) => entries.FirstOrDefault(entry => entry.Kind == kind && entry.Figure == figure && entry.Period == period);
}
