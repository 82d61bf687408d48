namespace Procedures.Deadlines;

/// <summary>
/// Computes the due date from a start and a limit. The start day is not counted and may be any day, even a weekend. The
/// due date is included: lateness begins at 00:00 of the next day (rule value <c>deadline.count</c>). A limit in days,
/// months or years may end on a day off and is not moved.
/// </summary>
public static class DeadlineArithmetic
{
    /// <summary>Returns the last day that is still within the limit.</summary>
    public static DateOnly Due(DateOnly start, Duration duration, WorkingCalendar calendar) =>
        duration.Unit switch
        {
            DeadlineUnit.WorkingDays => calendar.AddWorkingDays(start, duration.Amount),
            DeadlineUnit.Days => start.AddDays(duration.Amount),
            DeadlineUnit.Months => AddMonths(start, duration.Amount),
            DeadlineUnit.Years => AddMonths(start, 12 * duration.Amount),
        };

    /// <summary>Returns the due date after a number of working days from the start, plus the working days of extensions.</summary>
    public static DateOnly Due(DateOnly start, int workingDays, int extendedBy, WorkingCalendar calendar) =>
        calendar.AddWorkingDays(calendar.AddWorkingDays(start, workingDays), extendedBy);

    /// <summary>
    /// The due date and a text that explains it. The text names the weekdays off that were skipped and the make-up days
    /// that were counted.
    /// </summary>
    public static DeadlineExplanation Explain(DateOnly start, Duration duration, WorkingCalendar calendar) =>
        DeadlineExplanation.Describe(start, duration, calendar);

    /// <summary>Calendar months: the same day of the month, or the last day of a shorter one (29-2 + 12 months is 28-2).</summary>
    public static DateOnly AddMonths(DateOnly day, int months) => day.AddMonths(months);

    /// <summary>
    /// Full months from one day to another, e.g. an age in months. A month is full on the day that
    /// <see cref="AddMonths"/> gives; the result is negative if <paramref name="to"/> is before
    /// <paramref name="from"/>.
    /// </summary>
    public static int CompletedMonths(DateOnly from, DateOnly to)
    {
        if (to < from)
            return -CompletedMonths(to, from);
        var months = 12 * (to.Year - from.Year) + to.Month - from.Month;
        return AddMonths(from, months) > to ? months - 1 : months;
    }
}
