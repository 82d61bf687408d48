using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>A line of the board, formatted for display.</summary>
/// <param name="Counts">what exactly is counted</param>
/// <param name="Number">"787/1.800", "147.994", "chưa có"</param>
/// <param name="Percent">truncated after two decimals; null if the number is not a share</param>
/// <param name="Before">the same days a year earlier; null if unknown</param>
/// <param name="Change">"giảm 32"</param>
/// <param name="Later">"nhập sau khi chốt: +2"</param>
/// <param name="Source">the source of a typed number, or the resolution that set a target</param>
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

    /// <summary>The unit does not use the procedure that feeds this figure, so it has no number.</summary>
    public bool NotInUse { get; init; }
}

/// <param name="Unit">the id of the organisation, if this part has its own board</param>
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
)
{
    /// <summary>Nobody was admitted here, and the procedure of admission is not in use.</summary>
    public bool AdmissionNotInUse { get; init; }
}

/// <summary>How many had been admitted by the end of a month, this year and the year before.</summary>
/// <param name="Admitted">null for a future month</param>
public sealed record FigureMonthView(DateOnly Until, int? Admitted, int? Before);

/// <summary>The figures of an organisation and all below it.</summary>
/// <param name="Period">"6 tháng đầu năm 2027"</param>
/// <param name="On">the day to which the current totals refer</param>
/// <param name="LockedAt">when the organisation locked the figures; null if they can still change</param>
/// <param name="LockedBelow">how many of the reporting units directly below have locked their figures</param>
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

/// <summary>A person, organisation, village or case that a figure counts.</summary>
/// <param name="Person">null if the row is not a person</param>
/// <param name="On">when it happened or is due; null for a figure that counts a current state</param>
public sealed record FigureRowView(
    int? Person,
    string Name,
    OrganisationReference Organisation,
    string Place,
    DateOnly? On
)
{
    /// <summary>Null if the row is not a case.</summary>
    public string? Case { get; init; }

    /// <summary>A further detail: the number of the case, the head of the village, or the number of vacant seats.</summary>
    public string? Said { get; init; }

    /// <summary>Its page.</summary>
    public required string Address { get; init; }
}

/// <summary>The column headers of such a list; null for a column that it does not have.</summary>
public sealed record FigureHeadView(string Name, string Place, string? Said = null, string? On = null);

/// <param name="Count">how many lines the figure counts</param>
/// <param name="Missing">how many could be counted but are not; null if this does not apply</param>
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

    /// <summary>The number that was locked; null if it equals the current count, or if the period is not locked.</summary>
    public int? Locked { get; init; }

    /// <summary>The sum of the lines, if each has its own number: "18.420/18.911".</summary>
    public string? Sum { get; init; }
}
