using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Figures.Forms;

/// <summary>The ids of periods in URLs: 2026, 2026-H1, 2026-01-01..2026-11-20.</summary>
public static class FormPeriods
{
    public const string Examples = "2026, 2026-H1, 2026-01-01..2026-03-31";

    /// <summary>A period stays the current one for this many days after its end.</summary>
    private const int ReportingDays = 45;

    public static string IdOf(FigurePeriod period) =>
        period.IsYear ? $"{period.First.Year}"
        : period == FigurePeriod.HalfYear(period.First.Year, 1) ? $"{period.First.Year}-H1"
        : period == FigurePeriod.HalfYear(period.First.Year, 2) ? $"{period.First.Year}-H2"
        : string.Create(CultureInfo.InvariantCulture, $"{period.First:yyyy-MM-dd}..{period.Last:yyyy-MM-dd}");

    /// <summary>Returns null if the id is not a period.</summary>
    public static FigurePeriod? Parse(string id)
    {
        if (Array.ConvertAll(id.Split(".."), Dates.ParseIsoOrNull) is [{ } from, { } to])
            return FigurePeriod.Create(from, to);
        if (
            id.Length < 4
            || !int.TryParse(id.AsSpan(0, 4), NumberStyles.None, CultureInfo.InvariantCulture, out var year)
        )
            return null;
        if (year is <= 1900 or >= 9999)
            return null;
        return id[4..] switch
        {
            "" => FigurePeriod.Year(year),
            "-H1" => FigurePeriod.HalfYear(year, 1),
            "-H2" => FigurePeriod.HalfYear(year, 2),
            _ => null,
        };
    }

    /// <summary>Returns the period that is reported next or has just ended: the first half of a year, then the whole year.</summary>
    public static FigurePeriod Current(DateOnly today) =>
        today.AddDays(-ReportingDays) is { Month: <= 6, Year: var year }
            ? FigurePeriod.HalfYear(year, 1)
            : FigurePeriod.Year(today.AddDays(-ReportingDays).Year);

    /// <summary>The period that has just ended; null between two reports.</summary>
    public static FigurePeriod? Due(DateOnly today) =>
        Current(today) is var period && period.Last < today ? period : null;

    /// <summary>Returns the periods offered for choice: this year, last year and their halves, the latest first.</summary>
    public static IEnumerable<FigurePeriod> Recent(DateOnly today) =>
        new[] { today.Year, today.Year - 1 }
            .SelectMany(year =>
                new[] { FigurePeriod.Year(year), FigurePeriod.HalfYear(year, 2), FigurePeriod.HalfYear(year, 1) }
            )
            .Where(period => period.First <= today);
}
