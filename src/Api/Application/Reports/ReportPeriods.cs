using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports;

/// <summary>The periods of a report. Some move with the calendar, so that a saved view stays current.</summary>
public static class ReportPeriods
{
    public const string Examples = $"{FormPeriods.Examples}, {ThisYear}, {ThisMonth}, {LastMonth}";

    private const string ThisYear = "this-year";
    private const string ThisMonth = "this-month";
    private const string LastMonth = "last-month";

    public static IEnumerable<string> Offered(DateOnly today) =>
        new[] { ThisYear, ThisMonth, LastMonth }.Concat(FormPeriods.Recent(today).Select(FormPeriods.IdOf));

    /// <summary>Returns null if the id is not a period.</summary>
    internal static FigurePeriod? DaysOf(string id, DateOnly today) =>
        id switch
        {
            ThisYear => FigurePeriod.Year(today.Year),
            ThisMonth => MonthOf(today),
            LastMonth => MonthOf(today.AddMonths(-1)),
            _ => FormPeriods.Parse(id),
        };

    public static Text NameOf(string id, DateOnly today)
    {
        var month = (id == LastMonth ? today.AddMonths(-1) : today).ToString("M/yyyy", CultureInfo.InvariantCulture);
        return id switch
        {
            ThisYear => new($"năm nay ({today.Year})", $"this year ({today.Year})"),
            ThisMonth => new($"tháng này ({month})", $"this month ({month})"),
            LastMonth => new($"tháng trước ({month})", $"last month ({month})"),
            _ => DaysOf(id, today)?.Name ?? new(id),
        };
    }

    private static FigurePeriod MonthOf(DateOnly day)
    {
        var first = new DateOnly(day.Year, day.Month, 1);
        return new(first, first.AddMonths(1).AddDays(-1));
    }
}
