using Procedures.Api.Application.Reports.Figures.Known;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>A period that is counted from the day on which a request is sent, so that each repetition gets its own.</summary>
/// <param name="Back">0: the period of that day; 1: the one before it</param>
public sealed record RelativePeriod(string Id, Text Name, int Months, int Back)
{
    public static readonly ImmutableArray<RelativePeriod> All =
    [
        new("month", new("tháng này", "this month"), Months: 1, Back: 0),
        new("last-month", new("tháng trước", "last month"), Months: 1, Back: 1),
        new("quarter", new("quý này", "this quarter"), Months: 3, Back: 0),
        new("last-quarter", new("quý trước", "last quarter"), Months: 3, Back: 1),
        new("year", new("năm nay", "this year"), Months: 12, Back: 0),
        new("last-year", new("năm trước", "last year"), Months: 12, Back: 1),
    ];

    public FigurePeriod From(DateOnly day)
    {
        var first = new DateOnly(day.Year, (day.Month - 1) / Months * Months + 1, 1).AddMonths(-Back * Months);
        return new(first, first.AddMonths(Months).AddDays(-1));
    }
}

/// <summary>A known figure with one of the periods for which it is available.</summary>
public sealed record OfferedFigure(KnownFigure Figure, RelativePeriod? Period)
{
    public string Key => Period is null ? Figure.Id : $"{Figure.Id}/{Period.Id}";

    public Text Name =>
        Period is null
            ? Figure.Name
            : new($"{Figure.Name.Vi}, {Period.Name.Vi}", $"{Figure.Name.En}, {Period.Name.En}");

    internal static IEnumerable<OfferedFigure> List(KnownFigure figure) =>
        figure is { IsFlow: false, IsOfRatings: false }
            ? [new(figure, null)]
            : RelativePeriod
                .All.Where(period => figure.IsFlow || period.Months == 12)
                .Select(period => new OfferedFigure(figure, period));
}

/// <summary>A known figure in a request. Its question stores a <see cref="OfferedFigure.Key"/>: "members.women", "admitted/last-month".</summary>
/// <param name="Period">null for a figure that counts a state</param>
internal sealed record AskedFigure(string Id, RelativePeriod? Period)
{
    public static AskedFigure Parse(string key) =>
        key.Split('/') is [var id, var periodId]
        && RelativePeriod.All.FirstOrDefault(period => period.Id == periodId) is { } found
            ? new(id, found)
            : new(key, null);

    /// <summary>
    /// Returns the days that are counted. A figure without a period is counted as of today, or as of the request's due
    /// date once that has passed.
    /// </summary>
    public FigurePeriod PeriodFor(DateOnly sentOn, DateOnly due, DateOnly today) =>
        Period?.From(sentOn) ?? (today <= due ? FigurePeriod.Year(today.Year) : FigurePeriod.YearTo(due));
}
