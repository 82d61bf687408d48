using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Recomputes the due dates that come from a formula, when the data or the calendar that the formula reads changes.
/// </summary>
internal sealed class ComputedDates(Run run) : RunPart(run)
{
    /// <summary>
    /// Returns the kept deadline of a step with its new date, if a finished part or a loop has entered data that moves it.
    /// Null: the day stays, with its extensions.
    /// </summary>
    internal Deadline? MovedByStep(Deadline deadline, HumanStep step)
    {
        var isBetweenParts = State.Parts?.ContainsKey(step.Id) == true;
        if (step.Deadline?.Due is not { } formula)
            return isBetweenParts ? CountFromNewStart(deadline, step) : null;
        var hasLooped =
            State.Visits.GetValueOrDefault(step.Id) is { } visit
            && step.Outcome(visit.Outcome) is { ReturnsToItself: false };
        if (!isBetweenParts && !hasLooped)
            return null;

        var current = isBetweenParts ? deadline : deadline with { Start = Today };
        if (DayOf(formula, current) is not { } day || day == deadline.OriginalDue || day == deadline.Due)
            return null;
        return Run.Counting.RestartReminders(DeadlineCounting.WithFixedDate(current, day));
    }

    private Deadline? CountFromNewStart(Deadline deadline, HumanStep step)
    {
        if (deadline.Length is null || step.Deadline?.StartFor(Values()) is not { } start || start == deadline.Start)
            return null;
        var counted = Run.Counting.ComputeDueDate(deadline with { Start = start });
        var moved = Run.Counting.ExtendIfOverdueOnArrival(counted with { OriginalDue = counted.Due });
        return Run.Counting.RestartReminders(moved);
    }

    /// <param name="head">the first segment of the paths that have changed: an event's id, or "campaign"</param>
    internal void RecomputeAfterDataChange(string head, string reason)
    {
        var running = State.Deadlines.Values.Where(timer =>
            timer is { Reminder: null, RestingWith: null, Length: null }
        );
        foreach (var deadline in running)
        {
            if (FormulaOf(deadline) is not { } formula || !DayFormulas.ReadsPathUnder(Definition, formula, head))
                continue;
            if (formula.Evaluate(Values()).Day is { } day && day != deadline.Due)
                Emit(
                    new DeadlineChanged(
                        MoveTo(deadline, day) with
                        {
                            OriginalDue = deadline.OriginalDue,
                        },
                        "extended",
                        reason
                    )
                );
        }
    }

    /// <summary>Recomputes the timers in the order of their creation, because a formula may read an earlier one.</summary>
    internal void RecomputeAfterCalendarChange(string reason)
    {
        foreach (var timer in State.Deadlines.Values.Where(timer => timer.Length is null).OrderBy(timer => timer.Id))
        {
            if (State.IsClosed && !Run.Spans.OutlivesCase(timer))
                continue;
            if (timer.Reminder is null)
                Recount(timer, reason);
            else if (DayOfReminder(timer) is { } day)
                Run.Reminders.Move(timer, ClampToEarliestDay(timer, day));
        }
    }

    private void Recount(Deadline deadline, string reason)
    {
        var formula = FormulaOf(deadline);
        if (WasExtended(deadline) || !DayFormulas.ReadsCalendar(Definition, formula))
            return;
        if (DayOf(formula!, deadline) is not { } counted)
            return;
        var day = deadline.IsWait ? ClampToEarliestDay(deadline, counted) : counted;
        if (day == deadline.Due)
            return;
        var recounted = MoveTo(deadline, day) with
        {
            Passed = deadline.Passed && day < Today,
            RestingWith = deadline.RestingWith + Calendar.WorkingDaysBetween(deadline.Due, day),
        };
        Emit(new DeadlineChanged(Run.Counting.ScheduleNextTimer(recounted), "recounted", reason));
    }

    /// <summary>Whether the deadline was extended, by a person or because it had passed before the task was assigned.</summary>
    private static bool WasExtended(Deadline deadline) =>
        deadline.Extensions > 0 || deadline.Due != deadline.OriginalDue && deadline.Start > deadline.OriginalDue;

    /// <summary>A timer that completes work automatically is brought forward to tomorrow at most.</summary>
    private DateOnly ClampToEarliestDay(Deadline timer, DateOnly day)
    {
        var earliest = timer.Due > Today ? Today.AddDays(1) : timer.Due;
        return day < earliest ? earliest : day;
    }

    private DateOnly? DayOfReminder(Deadline timer)
    {
        if (Definition.Nodes.GetValueOrDefault(timer.Of) is not HumanStep step)
            return null;
        if (timer.Reminder != Deadline.ByItself)
            return Run.Reminders.DayOfRow(timer, step);
        var formulas = step.Outcomes.Select(outcome => outcome.ByItself).OfType<Term>().ToArray();
        var followsCalendar = formulas.Any(formula => DayFormulas.ReadsCalendar(Definition, formula));
        return followsCalendar ? formulas.Min(formula => DayOf(formula, timer)) : null;
    }

    private Deadline MoveTo(Deadline deadline, DateOnly day)
    {
        var moved = DeadlineCounting.WithFixedDate(deadline, day);
        if (deadline.IsWait)
            moved = moved with { Explanation = new($"Chờ đến ngày {day.Print()}", $"Waiting until {day.Print()}") };
        return Run.Counting.RestartReminders(moved);
    }

    /// <summary>Computes the formula as of the day on which its timer began, so that "today plus five" does not drift.</summary>
    private DateOnly? DayOf(Term formula, Deadline timer)
    {
        var values = new CaseValues(Run, null, null, State.EventDate, []) { AssumedStart = (timer.Of, BegunOn(timer)) };
        return StepContext.Try(() => formula.Evaluate(values), out _)?.Day;
    }

    private DateOnly BegunOn(Deadline timer)
    {
        if (!timer.IsSpan)
            return timer.Start;
        var visit = Run.Spans.SpanOf(timer)?.StartsAt is { } step ? State.Visits.GetValueOrDefault(step) : null;
        return (visit?.At ?? State.OpenedAt).Day;
    }

    private Term? FormulaOf(Deadline deadline)
    {
        if (deadline.IsSpan)
            return Run.Spans.SpanOf(deadline)?.Due;
        var node = Definition.Nodes.GetValueOrDefault(deadline.Of);
        if (node is not HumanStep step)
            return node?.WaitsUntil;
        var item = State.WorkItemOf(deadline);
        return step.Part(item?.Part)?.Due ?? step.Deadline?.Due;
    }
}
