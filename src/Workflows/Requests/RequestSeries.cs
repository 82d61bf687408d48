using Procedures.Deadlines;

namespace Procedures.Requests;

/// <summary>
/// The days of a request that repeats. They are counted from the first request, so a series that starts on the 31st
/// returns to the 31st after February.
/// </summary>
/// <param name="Officer">who sent the first request; null: the system did</param>
public sealed record RequestSeries(PersonId? Officer, DateOnly FirstSentOn, DateOnly FirstDue)
{
    /// <summary>The day on which the next request is sent; null: there is none.</summary>
    public DateOnly? NextOn { get; init; }

    /// <summary>Returns the first day after <paramref name="today"/> on which the request is sent again.</summary>
    public DateOnly? NextAfter(DateOnly today, RequestRhythm rhythm) =>
        rhythm == RequestRhythm.Once ? null : FirstSentOn.AddMonths(MonthsUntil(today, rhythm) + MonthsOf(rhythm));

    /// <summary>
    /// Returns the last day for the request that is sent today. It is a working day. If the request is sent too late for its usual day,
    /// the units get as many days as the first time.
    /// </summary>
    public DateOnly DueIfSentOn(DateOnly today, RequestRhythm rhythm, WorkingCalendar calendar)
    {
        var months = MonthsUntil(today, rhythm);
        var due = FirstDue.AddMonths(months);
        var isTooLate = due <= today && FirstSentOn.AddMonths(months) < today;
        if (isTooLate)
            due = today.AddDays(FirstDue.DayNumber - FirstSentOn.DayNumber);
        return calendar.AddWorkingDays(due.AddDays(-1), 1);
    }

    /// <summary>Returns the months from the first request to the latest one that is due by a day.</summary>
    private int MonthsUntil(DateOnly day, RequestRhythm rhythm)
    {
        var months = 0;
        while (FirstSentOn.AddMonths(months + MonthsOf(rhythm)) <= day)
            months += MonthsOf(rhythm);
        return months;
    }

    private static int MonthsOf(RequestRhythm rhythm) => rhythm == RequestRhythm.Quarterly ? 3 : 1;
}
