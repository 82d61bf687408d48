using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>
/// Reads workflows/calendars. Each year with an official holiday notice has its own file. The other years are computed
/// from the file of holidays.
/// </summary>
internal static class CalendarFiles
{
    public static WorkingCalendar Read(IEnumerable<string> jsonTexts)
    {
        var filesByIsHolidayList = jsonTexts.ToLookup(ListsHolidays);
        var years = filesByIsHolidayList[false].Select(Parse<YearFile>).ToList();
        if (years.GroupBy(year => year.Year).FirstOrDefault(same => same.Count() > 1) is { } duplicate)
            throw new FormatException(
                string.Create(CultureInfo.InvariantCulture, $"two calendar files for the year {duplicate.Key}")
            );
        var holidays = filesByIsHolidayList[true].SelectMany(json => Parse<HolidayFile>(json).Holidays).ToList();
        if (holidays.Find(holiday => !holiday.HasValidDate()) is { } invalid)
            throw new FormatException($"the holiday '{invalid.En}' has no valid date");

        var settledYears = years.Where(year => !year.Provisional).Select(year => year.Year).ToHashSet();
        var rowsOfFiles = years.SelectMany(RowsOf).ToList();
        var computed = Holiday
            .RowsUntil(Steps.TypedDay.LastYear, holidays)
            .Where(row => !settledYears.Contains(row.Day.Year))
            .ExceptBy(rowsOfFiles.Select(row => row.Day), row => row.Day);
        return WorkingCalendar.Create(rowsOfFiles.Concat(computed), settledYears);
    }

    private static bool ListsHolidays(string json) => Parse<JsonObject>(json).ContainsKey("holidays");

    private static T Parse<T>(string json)
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, RuleJson.Strict)
                ?? throw new FormatException("a calendar file is empty");
        }
        catch (JsonException exception)
        {
            throw new FormatException($"a calendar file cannot be read: {exception.Message}", exception);
        }
    }

    private static IEnumerable<CalendarRow> RowsOf(YearFile file)
    {
        foreach (var row in file.Rows)
        {
            if (row.Day.Year != file.Year)
                throw new FormatException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"the calendar of {file.Year} has a row for {row.Day:yyyy-MM-dd}"
                    )
                );
            yield return new(
                row.Day,
                row.Kind,
                row.Vi,
                row.En,
                row.Source,
                row.State,
                row.Provisional ?? file.Provisional
            );
        }
    }

    private sealed record HolidayFile(IReadOnlyList<Holiday> Holidays);

    private sealed record YearFile(int Year, bool Provisional, IReadOnlyList<Row> Rows);

    private sealed record Row(
        DateOnly Day,
        DayKind Kind,
        string Vi,
        string En,
        string Source,
        Confidence State,
        bool? Provisional = null
    );
}
