using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>A holiday that the law gives every year.</summary>
/// <param name="From">the first year in which it is given</param>
/// <param name="Lunar">the month and the day are those of the lunar calendar</param>
/// <param name="Days">how many days are off</param>
/// <param name="Before">how many of them come before the date</param>
internal sealed record Holiday(
    int Month,
    int Day,
    int From,
    string Vi,
    string En,
    string Source,
    Confidence State,
    bool Lunar = false,
    int Days = 1,
    int Before = 0
)
{
    /// <summary>Computes provisional days off. A holiday on a weekend gives the next free weekday instead.</summary>
    public static IEnumerable<CalendarRow> RowsUntil(int lastYear, IEnumerable<Holiday> holidays)
    {
        var all = holidays.SelectMany(holiday => holiday.DaysUntil(lastYear));
        var weekdaysFirst = all.OrderBy(row => !WorkingCalendar.IsWeekday(row.Day)).ThenBy(row => row.Day);
        var daysOff = new HashSet<DateOnly>();
        foreach (var row in weekdaysFirst)
        {
            var day = row.Day;
            while (!WorkingCalendar.IsWeekday(day) || !daysOff.Add(day))
                day = day.AddDays(1);
            yield return day == row.Day ? row : row with { Day = day, State = Confidence.Assumed };
        }
    }

    /// <summary>Whether every year has this date.</summary>
    public bool HasValidDate()
    {
        const int CommonYear = 2001;
        const int ShortLunarMonth = 29;
        if (Month is < 1 or > 12 || From < Steps.TypedDay.FirstYear || Before < 0 || Before >= Days)
            return false;
        return Day >= 1 && Day <= (Lunar ? ShortLunarMonth : DateTime.DaysInMonth(CommonYear, Month));
    }

    private IEnumerable<CalendarRow> DaysUntil(int lastYear)
    {
        for (var year = From; year <= lastYear; year++)
        {
            var date = Lunar ? LunarCalendar.DayOf(year, Month, Day) : new DateOnly(year, Month, Day);
            foreach (var offset in Enumerable.Range(-Before, Days))
                yield return new(date.AddDays(offset), DayKind.Off, Vi, En, Source, State, Provisional: true);
        }
    }
}
