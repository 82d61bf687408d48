using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Definitions;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Upwards;

/// <summary>The period of a report to the level above: a month, a quarter, or a period of the report forms.</summary>
/// <param name="Id">2027-01, 2027-Q1, 2027-H1, 2027 or 2027-01-01..2027-11-20</param>
public sealed record UpwardPeriod(string Id, FigurePeriod Days, Text Name)
{
    private static readonly Recurrence Months = new(Recurrence.Month),
        Quarters = new(Recurrence.Quarter);

    /// <summary>Set for a month or a quarter.</summary>
    private Recurrence? Every { get; init; }

    /// <summary>A month or a quarter is compared with the one before it. A longer period is compared with a year earlier.</summary>
    public bool IsShort => Every is not null;

    public UpwardPeriod Before() => Every is null ? From(Days.YearBefore) : From(Every, Days.First.AddDays(-1));

    /// <summary>The name of the time for which the report sets tasks.</summary>
    public Text NextName() =>
        Every is not null ? From(Every, Days.Last.AddDays(1)).Name
        : Days.IsYear ? FigurePeriod.Year(Days.Last.Year + 1).Name
        : new("thời gian tới", "the time ahead");

    public static UpwardPeriod MonthOf(DateOnly day) => From(Months, day);

    public static UpwardPeriod From(FigurePeriod days) => new(FormPeriods.IdOf(days), days, days.Name);

    /// <summary>Returns null if the id is not a period.</summary>
    public static UpwardPeriod? Parse(string id)
    {
        if (FormPeriods.Parse(id) is { } days)
            return From(days);
        if (id.Length < 4 || FormPeriods.Parse(id[..4]) is not { } year)
            return null;
        var firstDays = Enumerable.Range(0, 12).Select(year.First.AddMonths);
        return firstDays
            .SelectMany(day => new[] { From(Months, day), From(Quarters, day) })
            .FirstOrDefault(period => period.Id == id);
    }

    /// <summary>The month, the quarter and the year that have just ended or are running, and the latest first half-year.</summary>
    public static UpwardPeriod[] CommonPeriods(DateOnly today)
    {
        var month = MonthOf(today);
        var quarter = From(Quarters, today);
        var year = From(FigurePeriod.Year(today.Year));
        UpwardPeriod[] half = today.Month >= 6 ? [From(FigurePeriod.HalfYear(today.Year, 1))] : [];
        return [month.Before(), month, quarter.Before(), quarter, .. half, year.Before(), year];
    }

    private static UpwardPeriod From(Recurrence every, DateOnly day)
    {
        var period = every.CalendarPeriodOn(day)!;
        return new(period.Id, new(period.Start, period.End), period.Name) { Every = every };
    }
}
