using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>The year of a cell or a committee.</summary>
/// <param name="Earlier">what was due before this month and is not finished</param>
/// <param name="Months">from this month on; for another year, all of its months</param>
/// <param name="Past">the months of this year that are over</param>
public sealed record YearView(
    OrganisationReference Unit,
    int Year,
    IReadOnlyList<YearRow> Earlier,
    IReadOnlyList<YearMonth> Months,
    IReadOnlyList<YearMonth> Past,
    IReadOnlyList<YearGap> Gaps
);

public sealed record YearMonth(DateOnly First, IReadOnlyList<YearRow> Rows)
{
    public string Id => string.Create(CultureInfo.InvariantCulture, $"{First:yyyy-MM}");

    public Text Name =>
        new($"Tháng {First.Month}/{First.Year}", string.Create(CultureInfo.InvariantCulture, $"{First:MMMM yyyy}"));
}

/// <summary>The units or members of one line of a committee's year.</summary>
public sealed record YearLineView(OrganisationReference Unit, string Title, IReadOnlyList<YearRow> Rows);

/// <summary>An entry, or a count of similar entries.</summary>
public sealed record YearRow(string Title)
{
    /// <summary>Null if no single day is known.</summary>
    public DateOnly? Day { get; init; }

    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Null for a count whose entries are not all alike.</summary>
    public YearState? State { get; init; }

    /// <summary>Its time is over, and it is not finished.</summary>
    public bool IsLate { get; init; }

    /// <summary>
    /// The link to its case, to its units, or to the page that starts it. Null if the viewer can do nothing yet.
    /// </summary>
    public string? Address { get; init; }

    /// <summary>The address starts a case.</summary>
    public bool Starts { get; init; }
}

/// <summary>A fact without which the year is incomplete.</summary>
/// <param name="Address">where it is entered; null if the viewer may not enter it</param>
public sealed record YearGap(string Words, string? Address);
