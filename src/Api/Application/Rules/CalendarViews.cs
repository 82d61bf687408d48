using System.ComponentModel.DataAnnotations;

namespace Procedures.Api.Application.Rules;

/// <summary>A change of one day of the calendar. Dates are written as 2026-01-02.</summary>
/// <param name="Organisation">applies to this organisation and below; null for the whole province</param>
/// <param name="Kind">off or working</param>
/// <param name="State">confirmed, reported or assumed</param>
public sealed record CalendarRequest(
    int? Organisation,
    [Required] string? Day,
    [Required] string? Kind,
    [Required] string? Name,
    string? NameEn,
    string? DocumentType,
    string? Issuer,
    string? Number,
    string? DocumentDate,
    [Required] string? State,
    [Required] string? Reason
)
{
    /// <summary>The current date of the entry. If it differs from <c>day</c>, the entry moves.</summary>
    public string? Replaces { get; init; }
}

/// <param name="Provisional">the yearly notice has not been issued yet</param>
public sealed record CalendarView(
    int Year,
    int? Organisation,
    string OrganisationName,
    bool Provisional,
    bool MayChange,
    IReadOnlyList<CalendarRowView> Rows,
    IReadOnlyList<CalendarChangeView> Changes
);

/// <param name="Kind">off, working, or removed (the day inherited from above does not apply)</param>
/// <param name="From">where it comes from: "file", or the name of the organisation for which it was entered</param>
/// <param name="Own">entered for this organisation itself; withdrawing it restores the inherited day</param>
public sealed record CalendarRowView(
    DateOnly Day,
    string Kind,
    string Name,
    string Source,
    string State,
    bool Provisional,
    string From,
    bool Own
);

public sealed record CalendarChangeView(
    string Id,
    string Words,
    string Reason,
    string By,
    DateTimeOffset At,
    int Total,
    int Recounted,
    bool Done
);

/// <param name="Count">deadlines that move</param>
/// <param name="Cases">how many cases these deadlines belong to</param>
/// <param name="Overdue">how many of these deadlines become overdue</param>
/// <param name="Items">the first of them</param>
public sealed record CalendarPreview(
    string Words,
    int Count,
    int Cases,
    int Overdue,
    IReadOnlyList<DeadlineMoveView> Items
);

public sealed record DeadlineMoveView(
    string Case,
    string CaseNumber,
    string Subject,
    string Organisation,
    string Deadline,
    bool Statutory,
    DateOnly From,
    DateOnly To,
    bool BecomesOverdue
);
