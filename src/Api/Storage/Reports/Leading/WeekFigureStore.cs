using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reports.Leading;

public sealed record WeekFigures(DateOnly Day, IReadOnlyDictionary<string, long> Numbers);

/// <summary>Keeps a unit's figures from one weekly brief to the next.</summary>
[Singleton]
public sealed class WeekFigureStore(IDatabase database)
{
    private static readonly Statement ReadBefore = new(
        "select day, numbers from week_figures where organisation = $1:int and day < $2:day order by day desc limit 1"
    );

    private static readonly Statement ReadSince = new(
        "select day, numbers from week_figures where organisation = $1:int and day >= $2:day order by day desc"
    );

    private static readonly Statement Insert = new(
        "insert into week_figures (organisation, day, numbers) values ($1:int, $2:day, $3:text) on conflict (organisation, day) do nothing"
    );

    /// <summary>Returns the latest figures that were stored before a day.</summary>
    public async Task<WeekFigures?> BeforeAsync(OrganisationId unit, DateOnly day) =>
        (await database.ListAsync(ReadBefore.With(unit, day), Read)).SingleOrDefault();

    /// <summary>Returns the last figures of each month from a date on, the latest first.</summary>
    public async Task<IReadOnlyList<WeekFigures>> MonthEndsAsync(OrganisationId unit, DateOnly first)
    {
        var monthEnds = new List<WeekFigures>();
        await database.ReadAsync(default, new Query(ReadSince.With(unit, first), AddIfLastOfMonth));
        return monthEnds;

        void AddIfLastOfMonth(Row row)
        {
            var day = row.Day(0);
            if (!monthEnds.Exists(figures => figures.Day.Year == day.Year && figures.Day.Month == day.Month))
                monthEnds.Add(Read(row));
        }
    }

    public Task SaveAsync(IEnumerable<(OrganisationId Unit, WeekFigures Week)> units) =>
        database.WriteAsync([
            .. units.Select(figures =>
                Insert.With(figures.Unit, figures.Week.Day, JsonSerializer.Serialize(figures.Week.Numbers))
            ),
        ]);

    private static WeekFigures Read(Row row) =>
        new(row.Day(0), JsonSerializer.Deserialize<Dictionary<string, long>>(row.Text(1))!);
}
