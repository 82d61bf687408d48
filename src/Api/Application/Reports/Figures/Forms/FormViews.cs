using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>A line of a form.</summary>
/// <param name="Figure">null: the line is a heading for the lines below it</param>
/// <param name="Now">null if unknown</param>
/// <param name="Percent">the number as a percentage of the same period a year earlier; "–" if that was zero</param>
/// <param name="Later">how much was entered since it was locked</param>
/// <param name="Source">the source of a typed number</param>
public sealed record FormLineView(
    string? Figure,
    string Mark,
    string Name,
    int Level,
    decimal? Now,
    decimal? Before,
    string? Percent,
    long? Later,
    string? Source
)
{
    /// <summary>Whether the number may be typed in, because the register does not have it.</summary>
    public bool MayType { get; init; }
    public bool MayTypeBefore { get; init; }

    /// <summary>The number is an average, with one decimal place.</summary>
    public bool IsMean { get; init; }
}

/// <param name="Code">"Biểu số 1-BTCTW"</param>
public sealed record ReportFormView(int Number, string Code, string Name, IReadOnlyList<FormLineView> Lines);

/// <summary>A reporting unit below the organisation.</summary>
public sealed record ReportingUnitView(OrganisationReference Unit, bool IsLocked, DateTimeOffset? LockedAt);

/// <summary>The forms of an organisation for a period.</summary>
/// <param name="Period">as written in URLs: 2026-H1</param>
/// <param name="LockBy">the last day on which it is to be locked</param>
/// <param name="LockedAt">null: its numbers still follow the register</param>
/// <param name="Below">the units that report to it; those that have not locked come first</param>
/// <param name="Balance">a sentence that reconciles the period's member counts</param>
/// <param name="MayKeep">whether the viewer may lock the period and type numbers</param>
public sealed record FormsView(
    OrganisationReference Unit,
    string Period,
    string Name,
    DateOnly First,
    DateOnly Last,
    DateTimeOffset At,
    DateOnly LockBy,
    DateTimeOffset? LockedAt,
    string? LockedBy,
    IReadOnlyList<ReportingUnitView> Below,
    string Balance,
    bool AddsUp,
    bool MayKeep,
    IReadOnlyList<ReportFormView> Forms
)
{
    public bool IsOver => DateOnly.FromDateTime(At.DateTime) > Last;
    public int LockedBelow => Below.Count(unit => unit.IsLocked);
}
