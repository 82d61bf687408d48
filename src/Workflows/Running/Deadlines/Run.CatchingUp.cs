using Procedures.Deadlines;

namespace Procedures.Running;

/// <summary>Where the calendar opens the cases, nobody is late with work whose day came before its case existed.</summary>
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
}
