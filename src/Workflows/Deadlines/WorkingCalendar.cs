using System.Collections.Frozen;
using System.Security.Cryptography;
using System.Text;

namespace Procedures.Deadlines;

/// <summary>
/// The working days of one province or organisation: Monday to Friday, except where a row says otherwise. Immutable: a what-if creates a
/// new instance. The event's day is not counted, and the due date is (rule value <c>deadline.count</c>).
/// </summary>
public sealed class WorkingCalendar
{
    private readonly FrozenDictionary<DateOnly, CalendarRow> byDay;
    private readonly FrozenSet<int> settledYears;

    // the days that differ from the Monday-to-Friday week, and the running total of the working days that they add or remove
    private readonly int[] exceptionDays,
        cumulativeChange;

    private WorkingCalendar(IEnumerable<CalendarRow> rows, IEnumerable<int> settledYears)
    {
        Rows = [.. rows.OrderBy(row => row.Day)];
        byDay = Rows.ToFrozenDictionary(row => row.Day);
        var exceptions = Rows.Where(row => row.Kind == DayKind.Working != IsWeekday(row.Day)).ToArray();
        exceptionDays = [.. exceptions.Select(row => row.Day.DayNumber)];
        cumulativeChange = new int[exceptions.Length];
        var change = 0;
        for (var i = 0; i < exceptions.Length; i++)
            cumulativeChange[i] = change += exceptions[i].Kind == DayKind.Working ? 1 : -1;
        this.settledYears = settledYears.ToFrozenSet();
    }

    /// <summary>Every row, by day.</summary>
    public ImmutableArray<CalendarRow> Rows { get; }

    /// <summary>A hash of each row's date, kind and provisional flag, and of the confirmed years. Names and sources are not in it.</summary>
    public string Version => field ??= ComputeHash();

    /// <summary>Reads calendar files, one year each: <c>{year, provisional, rows: [{day, kind, vi, en, source, state, provisional?}]}</c>.</summary>
    /// <remarks>A file <c>{holidays: […]}</c> gives provisional rows to every year without a notice.</remarks>
    /// <exception cref="FormatException">A year given twice, two rows for a day, a row outside its year, an unknown property.</exception>
    public static WorkingCalendar Load(IEnumerable<string> jsonTexts) => CalendarFiles.Read(jsonTexts);

    /// <summary>Creates a calendar from rows.</summary>
    /// <param name="settledYears">years whose official notice is out; a day of any other year is provisional</param>
    /// <exception cref="FormatException">Two rows for a day.</exception>
    public static WorkingCalendar Create(IEnumerable<CalendarRow> rows, IEnumerable<int> settledYears)
    {
        var list = rows.ToList();
        if (list.GroupBy(row => row.Day).FirstOrDefault(day => day.Count() > 1) is { } duplicate)
            throw new FormatException(
                string.Create(CultureInfo.InvariantCulture, $"the calendar has two rows for {duplicate.Key:yyyy-MM-dd}")
            );
        return new(list, settledYears);
    }

    public bool IsWorkingDay(DateOnly day) =>
        byDay.TryGetValue(day, out var row) ? row.Kind == DayKind.Working : IsWeekday(day);

    /// <summary>Whether the day is one of Monday to Friday.</summary>
    public static bool IsWeekday(DateOnly day) => day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday);

    /// <summary>The row of a day, when it has one.</summary>
    public CalendarRow? RowOf(DateOnly day) => byDay.GetValueOrDefault(day);

    /// <summary>
    /// The date that is this many working days after <paramref name="from"/> (before it when negative). The start day
    /// is not counted. For
    /// zero it is returned as it is, even if it is a day off.
    /// </summary>
    public DateOnly AddWorkingDays(DateOnly from, int days)
    {
        var step = Math.Sign(days);
        var day = from;
        for (var left = Math.Abs(days); left > 0; )
        {
            day = day.AddDays(step);
            if (IsWorkingDay(day))
                left--;
        }
        return day;
    }

    /// <summary>
    /// Working days after <paramref name="from"/> up to and including <paramref name="to"/>; if the dates are in
    /// reverse order, the count is negative.
    /// </summary>
    public int WorkingDaysBetween(DateOnly from, DateOnly to) =>
        WorkingDaysUntil(to.DayNumber) - WorkingDaysUntil(from.DayNumber);

    /// <summary>
    /// Counts all working days up to and including this day; day 0 is a Monday. It does not loop over days, because
    /// lists of overdue tasks call it for every line.
    /// </summary>
    private int WorkingDaysUntil(int day)
    {
        var at = Array.BinarySearch(exceptionDays, day);
        var lastException = at >= 0 ? at : ~at - 1;
        return (day / 7 * 5) + Math.Min((day % 7) + 1, 5) + (lastException < 0 ? 0 : cumulativeChange[lastException]);
    }

    public DateOnly LastWorkingDayOnOrBefore(DateOnly day)
    {
        while (!IsWorkingDay(day))
            day = day.AddDays(-1);
        return day;
    }

    public DateOnly FirstWorkingDayOnOrAfter(DateOnly day)
    {
        while (!IsWorkingDay(day))
            day = day.AddDays(1);
        return day;
    }

    /// <summary>
    /// Whether a count between the two days depends on a year without official notice or on a provisional row. The days
    /// may be in either order.
    /// </summary>
    public bool IsProvisional(DateOnly from, DateOnly to)
    {
        if (to < from)
            (from, to) = (to, from);
        for (var year = from.Year; year <= to.Year; year++)
            if (!settledYears.Contains(year))
                return true;
        return RowsBetween(from, to).Any(row => row.Provisional);
    }

    /// <summary>The rows from the first day to the last, both included.</summary>
    public IEnumerable<CalendarRow> RowsBetween(DateOnly first, DateOnly last) =>
        Rows.SkipWhile(row => row.Day < first).TakeWhile(row => row.Day <= last);

    /// <summary>
    /// Returns a copy in which these years count as officially confirmed. Their provisional rows are removed.
    /// </summary>
    public WorkingCalendar WithConfirmedYears(IReadOnlyCollection<int> years) =>
        years.Count == 0
            ? this
            : new(Rows.Where(row => !row.Provisional || !years.Contains(row.Day.Year)), settledYears.Union(years));

    /// <summary>Returns a copy with these edits, each for a different day.</summary>
    internal WorkingCalendar WithEdits(ImmutableArray<CalendarEdit> edits)
    {
        if (edits.IsEmpty)
            return this;
        var untouched = Rows.ExceptBy(edits.Select(edit => edit.Day), row => row.Day);
        return new(untouched.Concat(edits.Select(edit => edit.Row).OfType<CalendarRow>()), settledYears);
    }

    /// <summary>Returns a copy with this row, which replaces any row of the same day.</summary>
    public WorkingCalendar With(CalendarRow row) =>
        new([.. Rows.Where(other => other.Day != row.Day), row], settledYears);

    /// <summary>Returns a copy without the row of this day, if there is one.</summary>
    public WorkingCalendar Without(DateOnly day) => new(Rows.Where(row => row.Day != day), settledYears);

    private string ComputeHash()
    {
        var text = new StringBuilder();
        foreach (var year in settledYears.Order())
            text.Append(CultureInfo.InvariantCulture, $"{year};");
        foreach (var row in Rows)
            text.Append(
                CultureInfo.InvariantCulture,
                $"{row.Day:yyyyMMdd}{(row.Kind == DayKind.Off ? '-' : '+')}{(row.Provisional ? "?" : "")};"
            );
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())))[..12];
    }
}
