using Procedures.Deadlines;

namespace Procedures.Running;

/// <summary>Nobody is late with work whose day came before he had it.</summary>
internal sealed partial class Run
{
    private const string CatchUpRule = "opening.catch-up";

    /// <summary>
    /// Gives an internal deadline a new day if it had passed before the case was opened.
    /// A statutory deadline keeps its day: a program cannot give more time than the law does.
    /// </summary>
    private Deadline CaughtUp(Deadline deadline)
    {
        var openedOn = State.OpenedAt.Day;
        var isOfCalendar = definition.Start.OpensByItself && State.Parent is null;
        if (!isOfCalendar || deadline.Statutory || deadline.Due >= openedOn)
            return deadline;
        var length = Rule(CatchUpRule, Today).Duration.Duration;
        var counted = DeadlineArithmetic.Explain(Today, length, Calendar);
        return deadline with
        {
            Start = Today,
            Due = counted.Due,
            Length = null,
            Explanation = new(
                $"Hạn {deadline.Due:dd/MM/yyyy} đã qua trước khi mở hồ sơ nên được tính lại: {counted.Vi}",
                $"The day {deadline.Due:dd/MM/yyyy} passed before the case was opened, so it is counted anew: {counted.En}"
            ),
        };
    }

    /// <summary>
    /// Gives an internal deadline a new day if it has passed when the work arrives: its whole length from today,
    /// or the next working day in place of a fixed day.
    /// </summary>
    private Deadline InTimeOnArrival(Deadline deadline)
    {
        if (deadline.Statutory || deadline.Due >= Today)
            return deadline;

        var nextWorkingDay = Calendar.AddWorkingDays(Today, 1);
        var counted = deadline.Length is { } length ? DeadlineArithmetic.Due(Today, length, Calendar) : nextWorkingDay;
        var due = counted > Today ? counted : nextWorkingDay;
        return deadline with
        {
            Start = Today,
            Due = due,
            Length = null,
            Passed = false,
            Explanation = new(
                $"Hạn {deadline.Due:dd/MM/yyyy} đã qua trước khi việc đến nên được tính lại từ {Today:dd/MM/yyyy}",
                $"The day {deadline.Due:dd/MM/yyyy} passed before the work came, so it is counted anew from {Today:dd/MM/yyyy}"
            ),
        };
    }

    /// <summary>Work that somebody else has reopened arrives anew.</summary>
    private void GiveReopenedWorkTime(string reason)
    {
        foreach (
            var deadline in State.Deadlines.Values.Where(own =>
                own is { WorkItem: not null, Reminder: null, RestingWith: null }
            )
        )
        {
            if (InTimeOnArrival(deadline) is var inTime && inTime.Due != deadline.Due)
                Emit(new DeadlineChanged(Afresh(inTime), "restarted", reason));
        }
    }
}
