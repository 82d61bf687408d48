using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Computes a deadline's due date and its next timer. It emits no event.</summary>
internal sealed class DeadlineCounting(Run run) : RunPart(run)
{
    private const string CatchUpRule = "opening.catch-up";

    /// <summary>
    /// Gives an internal deadline a new date if it had passed before the case was opened.
    /// A statutory deadline keeps its day: a program cannot give more time than the law does.
    /// </summary>
    internal Deadline ExtendIfOverdueAtOpening(Deadline deadline)
    {
        var openedOn = State.OpenedAt.Day;
        var opensAutomatically = Definition.Start.OpensByItself && State.Parent is null;
        if (!opensAutomatically || deadline.Statutory || deadline.Due >= openedOn)
            return deadline;
        var length = Rule(CatchUpRule, Today).Duration.Duration;
        var counted = DeadlineArithmetic.Explain(Today, length, Calendar);
        return deadline with
        {
            Start = Today,
            Due = counted.Due,
            Length = null,
            Explanation = new(
                $"Hạn {deadline.Due.Print()} đã qua trước khi mở hồ sơ nên được tính lại: {counted.Vi}",
                $"The due date ({deadline.Due.Print()}) passed before the case was opened, so it was "
                    + $"recalculated: {counted.En}"
            ),
        };
    }

    /// <summary>
    /// Gives an internal deadline a new date if it has passed when the work arrives: its whole length from today,
    /// or the next working day in place of a fixed date.
    /// </summary>
    internal Deadline ExtendIfOverdueOnArrival(Deadline deadline)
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
                $"Hạn {deadline.Due.Print()} đã qua trước khi việc đến nên được tính lại từ {Today.Print()}",
                $"The due date ({deadline.Due.Print()}) passed before the task was assigned, so it was "
                    + $"recalculated from {Today.Print()}"
            ),
        };
    }

    /// <summary>The time of day at which reminders are sent.</summary>
    internal static readonly TimeSpan ReminderTimeOfDay = TimeSpan.FromHours(7.5);

    internal Duration? LengthOf(StepDeadline settings, DateOnly start, IValues values) =>
        settings.Rule is { } rule ? RuleOn(rule, start).Duration.Duration : settings.LengthFor(values);

    internal static Deadline WithFixedDate(Deadline deadline, DateOnly due) =>
        deadline with
        {
            Due = due,
            OriginalDue = due,
            Passed = false,
            Explanation = new($"Hạn cố định {due.Print()}", $"Fixed date: {due.Print()}"),
        };

    /// <summary>
    /// Returns the rule value in force on the relevant day: the date of the case that the rule names (such as the
    /// signing), or else the start.
    /// </summary>
    internal RuleValue RuleOn(string id, DateOnly start)
    {
        var rule = Facts.Rules.GetValue(id, start, Facts.Province);
        if (rule.Content is not DurationRule { ChosenBy: { } field })
            return Rule(id, start);
        return Rule(id, State.LatestDateOf(field) ?? start);
    }

    /// <summary>Computes the due date and its explanation from the start, length, extensions and pauses.</summary>
    internal Deadline ComputeDueDate(Deadline deadline)
    {
        if (deadline.Length is not { } length)
            return deadline;
        var explained = DeadlineArithmetic.Explain(deadline.Start, length, Calendar);
        var vi = explained.Vi;
        var en = explained.En;
        if (deadline.ExtendedBy != 0)
            (vi, en) = (
                $"{vi}; gia hạn thêm {deadline.ExtendedBy} ngày làm việc",
                $"{en}; extended by {Plural.Format(deadline.ExtendedBy, "working day")}"
            );
        if (deadline.RestedFor != 0)
            (vi, en) = (
                $"{vi}; không tính {deadline.RestedFor} ngày làm việc tạm dừng",
                $"{en}; excluding {Plural.Format(deadline.RestedFor, "working day")} while suspended"
            );
        return ScheduleNextTimer(
            deadline with
            {
                Due = Calendar.AddWorkingDays(explained.Due, deadline.ExtendedBy + deadline.RestedFor),
                Explanation = new(vi, en),
            }
        );
    }

    /// <summary>
    /// Marks the reminders that are already in the past as sent, so that they are not sent late. If a statutory
    /// deadline has already passed, its reminders after the due date are still sent, because nobody has been notified
    /// of the delay yet.
    /// </summary>
    private Deadline SkipPastReminders(Deadline deadline)
    {
        var mustEscalate =
            deadline is { Statutory: true, Passed: false } && Run.Spans.SpanOf(deadline) is not { ComesByItself: true };
        var skipped = RemindersOf(deadline)
            .Where(reminder => Now > Instant.StartOf(reminder.On) + ReminderTimeOfDay)
            .Where(reminder => !mustEscalate || reminder.On <= deadline.LateAfter);
        return deadline with { Sent = [.. skipped.Select(reminder => reminder.Index)] };
    }

    /// <summary>With a new due date the reminder schedule starts again.</summary>
    internal Deadline RestartReminders(Deadline deadline) => ScheduleNextTimer(SkipPastReminders(deadline));

    internal IEnumerable<(int Index, DateOnly On, ScheduledReminder Rung)> RemindersOf(Deadline deadline) =>
        ScheduleOf(deadline)
            ?.ListInOrder(deadline.LateAfter, Calendar)
            .Select((reminder, index) => (index, reminder.On, reminder.Rung))
        ?? [];

    private ReminderSchedule? ScheduleOf(Deadline deadline) =>
        deadline.Plan.Designed
        ?? (deadline.Ladder is { } preset ? Facts.Rules.GetValue(preset, deadline.Start, Facts.Province).Ladder : null);

    /// <summary>Sets the next timer: the next reminder, or the day after the due date. A paused deadline has no timer.</summary>
    internal Deadline ScheduleNextTimer(Deadline deadline)
    {
        if (deadline.RestingWith is not null)
            return deadline with { Next = null };
        if (deadline.IsWait)
            return deadline with { Next = Instant.StartOf(deadline.Due) };
        var moments = RemindersOf(deadline)
            .Where(reminder => !deadline.Sent.Contains(reminder.Index))
            .Select(reminder => Instant.StartOf(reminder.On) + ReminderTimeOfDay);
        if (!deadline.Passed)
            moments = moments.Append(Instant.StartOf(deadline.LateAfter.AddDays(1)));
        return deadline with { Next = moments.Order().Cast<Instant?>().FirstOrDefault() };
    }

    internal Deadline Pause(Deadline deadline, DateOnly since) =>
        deadline with
        {
            RestingWith = Calendar.WorkingDaysBetween(since, deadline.Due),
            Next = null,
        };

    /// <summary>
    /// Resumes a deadline with the same number of working days left, or overdue, as when it was paused. A fixed date
    /// does not move.
    /// </summary>
    /// <param name="since">the day on which the pause began; null: only the days left are known</param>
    internal Deadline Resume(Deadline deadline, DateOnly? since)
    {
        var resumed = deadline with { RestingWith = null, AwaitsSupplement = false, KeepsItsDay = false };
        if (deadline.Length is null)
            return ScheduleNextTimer(resumed);
        // days of the pause before the deadline's start are not added
        var from = since < deadline.Start ? deadline.Start : since;
        var pausedDays =
            deadline.KeepsItsDay ? 0
            : from is { } day ? Math.Max(0, Calendar.WorkingDaysBetween(day, Today))
            : deadline.RestingWith!.Value - Calendar.WorkingDaysBetween(Today, deadline.Due);
        var excusedUntil = deadline.ExcusedUntil is { } former
            ? Calendar.AddWorkingDays(former, pausedDays)
            : (DateOnly?)null;
        var counted = ComputeDueDate(
            resumed with
            {
                RestedFor = deadline.RestedFor + pausedDays,
                ExcusedUntil = excusedUntil,
            }
        );
        return counted.Due == deadline.Due ? counted : RestartReminders(counted);
    }
}
