namespace Procedures.Deadlines;

/// <summary>Why a deadline falls on its day: "30 ngày làm việc kể từ 13/04/2026, bỏ 27/4, 30/4, 1/5".</summary>
/// <param name="DaysOff">weekdays that were skipped because a calendar row makes them days off, in order of date</param>
/// <param name="MakeUpDays">weekend days that were counted because a calendar row makes them working, in order of date</param>
/// <param name="Provisional">whether the count depends on a calendar that is not official yet</param>
public sealed record DeadlineExplanation(
    DateOnly Due,
    string Vi,
    string En,
    ImmutableArray<DateOnly> DaysOff,
    ImmutableArray<DateOnly> MakeUpDays,
    bool Provisional
)
{
    internal static DeadlineExplanation Describe(DateOnly start, Duration duration, WorkingCalendar calendar)
    {
        var due = DeadlineArithmetic.Due(start, duration, calendar);
        var countsBack = duration.Amount < 0;
        var vi = $"{duration.Vi} {(countsBack ? "trước" : "kể từ")} {start.Print()}";
        var en = string.Create(
            CultureInfo.InvariantCulture,
            $"{duration.En} {(countsBack ? "before" : "from")} {start:d MMMM yyyy}"
        );
        if (duration.Unit != DeadlineUnit.WorkingDays)
        {
            if (duration.Unit is DeadlineUnit.Months or DeadlineUnit.Years && due.Day != start.Day)
            {
                vi += string.Create(
                    CultureInfo.InvariantCulture,
                    $" (tháng {due:M/yyyy} không có ngày {start.Day}, lấy ngày cuối tháng)"
                );
                en += string.Create(
                    CultureInfo.InvariantCulture,
                    $" ({due:MMMM yyyy} has no day {start.Day}, so the last day of the month applies)"
                );
            }
            return new(due, vi, en, [], [], false);
        }

        // In both directions the start is not counted and the due date is. So the range runs from the day next to the
        // start to the due date.
        var (first, last) = countsBack ? (due, start.AddDays(-1)) : (start.AddDays(1), due);
        var rows = calendar.RowsBetween(first, last).ToList();
        ImmutableArray<DateOnly> off =
        [
            .. rows.Where(row => row.Kind == DayKind.Off && WorkingCalendar.IsWeekday(row.Day)).Select(row => row.Day),
        ];
        ImmutableArray<DateOnly> makeUp =
        [
            .. rows.Where(row => row.Kind == DayKind.Working && !WorkingCalendar.IsWeekday(row.Day))
                .Select(row => row.Day),
        ];
        var provisional = calendar.IsProvisional(start, due);

        if (off.Length > 0)
        {
            vi += ", bỏ " + FormatDays(off, start.Year, Language.Vietnamese);
            en += ", excluding " + FormatDays(off, start.Year, Language.English);
        }
        if (makeUp.Length > 0)
        {
            vi += (off.Length > 0 ? "; tính " : ", tính ") + FormatDays(makeUp, start.Year, Language.Vietnamese);
            en += (off.Length > 0 ? "; including " : ", including ") + FormatDays(makeUp, start.Year, Language.English);
        }
        if (provisional)
        {
            vi += " (lịch tạm tính)";
            en += " (provisional calendar)";
        }
        return new(due, vi, en, off, makeUp, provisional);
    }

    /// <summary>Lists days. Three or more in a row are written as a range. The year is shown if it differs from the start's.</summary>
    private static string FormatDays(ImmutableArray<DateOnly> days, int startYear, Language language)
    {
        var parts = new List<string>();
        for (var i = 0; i < days.Length; )
        {
            var end = i;
            while (end + 1 < days.Length && days[end + 1] == days[end].AddDays(1))
                end++;
            if (end - i >= 2)
            {
                parts.Add(FormatDay(days[i]) + "–" + FormatDay(days[end]));
                i = end + 1;
            }
            else
            {
                parts.Add(FormatDay(days[i]));
                i++;
            }
        }
        return string.Join(", ", parts);

        string FormatDay(DateOnly day) =>
            day.ToString(
                day.Year == startYear ? language.Say("d/M", "d MMMM") : language.Say("d/M/yyyy", "d MMMM yyyy"),
                CultureInfo.InvariantCulture
            );
    }
}
