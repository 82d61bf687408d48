using Procedures.Api.Storage.Reports;
using Procedures.Deadlines;

namespace Procedures.Api.Application.Reports;

/// <summary>The working days of one task.</summary>
/// <param name="Total">until it was done, or until today</param>
/// <param name="Working">the part of them after an assignee's first act; 0 while it is open</param>
internal readonly record struct TaskDays(int Total, int Working);

/// <summary>Counts the working days of many tasks. It asks the calendar only once for each recent day.</summary>
internal sealed class TaskCalendar(WorkingCalendar calendar, DateOnly today)
{
    private const int CachedDays = 2_048;

    private readonly int?[] untilToday = new int?[CachedDays];

    public TaskDays CountDays(in StepTime task)
    {
        var sinceEnd = task.DoneOn is { } done ? WorkingDaysUntilToday(done) : 0;
        var total = Math.Max(0, WorkingDaysUntilToday(task.OpenedOn) - sinceEnd);
        var working = task.TakenOn is { } taken ? Math.Clamp(WorkingDaysUntilToday(taken) - sinceEnd, 0, total) : 0;
        return new(total, working);
    }

    private int WorkingDaysUntilToday(DateOnly day)
    {
        var ago = today.DayNumber - day.DayNumber;
        return ago is >= 0 and < CachedDays
            ? untilToday[ago] ??= calendar.WorkingDaysBetween(day, today)
            : calendar.WorkingDaysBetween(day, today);
    }
}
