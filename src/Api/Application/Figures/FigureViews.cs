using Procedures.Api.Application.Viewing;

namespace Procedures.Api.Application.Figures;

/// <summary>A line of the board, in words.</summary>
/// <param name="Counts">what exactly is counted</param>
/// <param name="Number">"787/1.800", "147.994", "chưa có"</param>
/// <param name="Percent">cut off after two decimals; null: it is no part of anything</param>
/// <param name="Before">the same days a year earlier; null: nobody knows</param>
/// <param name="Change">"giảm 32"</param>
/// <param name="Later">"nhập sau khi chốt: +2"</param>
/// <param name="Source">who said it, where nobody counts it; the resolution of a target</param>
/// <param name="List">the list behind it; null: it has none, or none for this viewer</param>
public sealed record FigureLineView(
    string Id,
    string Name,
    string Counts,
    string Number,
    string? Percent,
    string? Before,
    string? Change,
    string? Later,
    string? Source,
    string? List
)
{
    public long? N { get; init; }
    public long? Of { get; init; }
}

/// <param name="Unit">it can be opened by itself</param>
/// <param name="Target">how many are to be admitted this year</param>
public sealed record FigurePartView(
    string Id,
    string Name,
    int? Unit,
    int Cells,
    int Members,
    int Admitted,
    int? AdmittedBefore,
    int StruckOff,
    long? Target,
    string? TargetShare
);

/// <summary>How many had been admitted by the end of a month, this year and the year before.</summary>
/// <param name="Admitted">null: it has not come yet</param>
public sealed record FigureMonthView(DateOnly Until, int? Admitted, int? Before);

/// <summary>The figures of an organisation and all below it.</summary>
/// <param name="Period">"6 tháng đầu năm 2027"</param>
/// <param name="On">of which day everything is that there is</param>
/// <param name="LockedAt">when the organisation locked them; null: they go on changing</param>
/// <param name="LockedBelow">how many of those directly below have, of all that report</param>
public sealed record FigureBoardView(
    OrganisationReference Unit,
    DateOnly First,
    DateOnly Last,
    string Period,
    DateOnly On,
    DateTimeOffset At,
    DateTimeOffset? LockedAt,
    int LockedBelow,
    int ReportBelow,
    bool MayKeep,
    IReadOnlyList<FigureLineView> Lines,
    IReadOnlyList<FigureLineView> Kinds,
    string By,
    IReadOnlyList<FigurePartView> Parts,
    IReadOnlyList<FigureMonthView> Months
);

/// <summary>Somebody, an organisation, a village or a case behind a number.</summary>
/// <param name="Person">null: it is no person</param>
/// <param name="On">when it happened, or is due; null of what there is</param>
public sealed record FigureRowView(
    int? Person,
    string Name,
    OrganisationReference Organisation,
    string Place,
    DateOnly? On
)
{
    /// <summary>Null: it is no case.</summary>
    public string? Case { get; init; }

    /// <summary>What else is said of it: the number of the case, who heads the village, how many seats are vacant.</summary>
    public string? Said { get; init; }

    /// <summary>Its page.</summary>
    public required string Address { get; init; }
}

/// <summary>What stands above the columns of such a list; null: it has no such column.</summary>
public sealed record FigureHeadView(string Name, string Place, string? Said = null, string? On = null);

/// <param name="Count">how many lines the figure counts</param>
/// <param name="Missing">how many are not in it and could be; null: that is no question here</param>
public sealed record FigureListView(
    string Figure,
    string Name,
    OrganisationReference Unit,
    string Period,
    int Count,
    int? Missing,
    bool ShowsMissing,
    IReadOnlyList<FigureRowView> Items,
    string? Next
)
{
    public required FigureHeadView Head { get; init; }

    /// <summary>How many were reported; null: as many as stand here, or nobody has locked the period.</summary>
    public int? Locked { get; init; }

    /// <summary>What the lines come to, where each has a number of its own: "18.420/18.911".</summary>
    public string? Sum { get; init; }
}
