using System.Globalization;
using Procedures.Deadlines;
using Procedures.Steps;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Deadlines;

public sealed class HolidayTests
{
    [Theory]
    [InlineData("29-01-1968", 1)]
    [InlineData("21-01-1985", 30)]
    [InlineData("17-02-2007", 1)]
    [InlineData("29-01-2025", 0)]
    [InlineData("17-02-2026", 0)]
    [InlineData("02-02-2030", 1)]
    [InlineData("18-02-2053", 1)]
    public void Tet_is_computed_for_the_time_zone_of_Vietnam(string day, int daysBeforeChina)
    {
        var tet = Day(day);
        var inChina = DateOnly.FromDateTime(new ChineseLunisolarCalendar().ToDateTime(tet.Year, 1, 1, 0, 0, 0, 0));

        LunarCalendar.DayOf(tet.Year, 1, 1).ShouldBe(tet);
        inChina.ShouldBe(tet.AddDays(daysBeforeChina));
    }

    [Fact]
    public void Lunar_holidays_agree_with_an_independent_ephemeris_until_2100()
    {
        var expected = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Examples", "lunar-holidays.tsv")).Skip(1);

        Enumerable
            .Range(2021, 80)
            .Select(year => $"{LunarCalendar.DayOf(year, 1, 1):O}\t{LunarCalendar.DayOf(year, 3, 10):O}")
            .ShouldBe(expected);
    }

    [Fact]
    public void A_holiday_on_a_weekend_gives_the_next_free_weekday() =>
        Written(RowsOf(ShippedRules.Calendar, 2030).Select(row => row.Day))
            .ShouldBe("1/1 1/2 4/2 5/2 6/2 7/2 12/4 30/4 1/5 29/7 2/9 3/9 25/11");

    [Fact]
    public void Every_year_without_a_notice_has_all_its_holidays_as_provisional()
    {
        for (var year = 2028; year <= TypedDay.LastYear; year++)
            RowsOf(ShippedRules.Calendar, year).Count(row => row.Provisional).ShouldBe(13, $"in {year}");
    }

    [Fact]
    public void A_year_with_a_notice_has_no_computed_day()
    {
        var confirmed = ShippedRules.Calendar.WithConfirmedYears([2030]);

        RowsOf(confirmed, 2027).ShouldAllBe(row => !row.Provisional);
        RowsOf(confirmed, 2030).ShouldBeEmpty();
        confirmed.IsProvisional(Day("01-01-2030"), Day("31-12-2030")).ShouldBeFalse();
        confirmed.IsProvisional(Day("01-01-2030"), Day("01-01-2031")).ShouldBeTrue();
    }

    [Fact]
    public void A_holiday_without_a_valid_date_is_refused()
    {
        const string Json =
            """{"holidays":[{"month":2,"day":30,"from":2030,"vi":"x","en":"x","source":"x","state":"assumed"}]}""";

        Should.Throw<FormatException>(() => WorkingCalendar.Load([Json])).Message.ShouldContain("no valid date");
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("30/4, 1/5 và 02.05.2028.", "30/4 1/5 2/5")]
    [InlineData("1-2/9", "1/9 2/9")]
    [InlineData("31-1 - 1-2", "31/1 1/2")]
    [InlineData("31/01–01/02", "31/1 1/2")]
    [InlineData("Từ thứ Hai, ngày 31/1 đến hết thứ Tư ngày 02/02/2028", "31/1 1/2 2/2")]
    [InlineData("2/9 - 1/9", null)]
    [InlineData("25/1 - 31/10", null)]
    [InlineData("30/2", null)]
    [InlineData("29 Tết", null)]
    public void Dates_are_parsed_in_the_formats_of_a_holiday_notice(string typed, string? expected) =>
        (TypedDays.Read(typed, 2028) is { } days ? Written(days) : null).ShouldBe(expected);

    private static IEnumerable<CalendarRow> RowsOf(WorkingCalendar calendar, int year) =>
        calendar.RowsBetween(new(year, 1, 1), new(year, 12, 31));

    private static string Written(IEnumerable<DateOnly> days) =>
        string.Join(' ', days.Select(day => $"{day.Day}/{day.Month}"));
}
