using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Counts the deadlines of a case again when it moves to another version.</summary>
internal sealed class DeadlineMigration(Run run) : RunPart(run)
{
    /// <summary>Ends the reminders that the new step does not have, and counts the deadline of the work item.</summary>
    internal void MigrateTimers(WorkItem item, StepChange change)
    {
        var step = change.Step;
        var obsolete = State.Deadlines.Values.Where(timer =>
            timer.WorkItem == item.Id
            && timer.Reminder is { } purpose
            && purpose != Deadline.Review
            && purpose != WrittenRound.Closing
            && !(change.IsUnchanged && purpose == Deadline.ByItself)
            && step.Reminders.All(rowReminder => rowReminder.Id != purpose.Split(':')[0])
        );
        foreach (var reminder in obsolete)
            Run.Deadlines.Cancel(reminder);
        if (item.Deadline is { } id && State.Deadlines.TryGetValue(id, out var itemDeadline))
            MigrateDeadline(itemDeadline, step, change.Reason);
        else
            Run.Deadlines.StartFor(item.Id, step);
    }

    /// <summary>
    /// Migrates a step's deadline. If it is configured as before, it stays with its pauses and extensions. Otherwise it is
    /// recounted from the same start.
    /// </summary>
    internal void MigrateDeadline(Deadline deadline, HumanStep step, string reason)
    {
        if (step.Deadline is not { } settings)
        {
            Run.Deadlines.Cancel(deadline);
            return;
        }
        var values = Values();
        if (step.Part(State.WorkItemOf(deadline)?.Part)?.Due is { } partDue)
            settings = settings with { Rule = null, From = null, Due = partDue };
        var start = settings.StartFor(values) ?? deadline.Start;
        var length = settings is { Rule: null, Due: null } ? settings.LengthFor(values) : null;
        if (settings is { Rule: null, Due: null } && length is null)
            Run.Deadlines.Cancel(deadline);
        else
            RecountForVersion(
                deadline with
                {
                    Of = step.Id,
                    Statutory = settings.Statutory,
                    Ladder = settings.Ladder,
                    Remind = settings.Remind,
                    Schedule = settings.Schedule,
                },
                deadline,
                settings.Rule,
                settings.Due?.Evaluate(values).Day,
                start,
                reason,
                length
            );
    }

    internal void MigrateSpans(string reason)
    {
        foreach (var running in State.Deadlines.Values.Where(deadline => deadline is { IsSpan: true, Reminder: null }))
        {
            if (Definition.Spans.FirstOrDefault(span => span.Id == running.Of) is { } newSpan)
                RecountForVersion(
                    running with
                    {
                        Statutory = newSpan.Statutory,
                        Ladder = newSpan.Ladder,
                        Schedule = newSpan.Schedule,
                    },
                    running,
                    newSpan.Rule,
                    newSpan.Due?.Evaluate(Values()).Day,
                    newSpan.From?.Evaluate(Values()).Day ?? running.Start,
                    reason
                );
            else
                Run.Deadlines.Cancel(running);
        }
        // a span that is new in this version starts if it would have begun by now
        foreach (var span in Definition.Spans)
            if (State.DeadlineOfSpan(span.Id) is null && WouldBeRunning(span))
                Run.Spans.Start(span, Values());
    }

    private bool WouldBeRunning(Span span)
    {
        if (span.StartsAt is null)
            return !span.Until.IsEmpty && !span.Until.Any(Run.IsDone);
        if (State.Visits.GetValueOrDefault(span.StartsAt) is not { Lapsed: false } start)
            return false;
        return span.Until.All(step => !State.Visits.TryGetValue(step, out var end) || end.Number < start.Number);
    }

    /// <param name="workflowLength">the length that the workflow gives in place of a rule</param>
    private void RecountForVersion(
        Deadline next,
        Deadline previous,
        string? rule,
        DateOnly? fixedDay,
        DateOnly start,
        string reason,
        Duration? workflowLength = null
    )
    {
        if (fixedDay is { } day)
        {
            // if the configured day is unchanged, any extension that was granted since is kept
            if (previous.Length is not null || previous.OriginalDue != day)
                next = next with
                {
                    Rule = null,
                    Length = null,
                    Start = start,
                    Due = day,
                    OriginalDue = day,
                    ExtendedBy = 0,
                    RestedFor = 0,
                    Explanation = new($"Hạn cố định {day.Print()}", $"Fixed date: {day.Print()}"),
                };
        }
        else if (workflowLength is not null || rule is not null)
        {
            var length = workflowLength ?? Run.Counting.RuleOn(rule!, start).Duration.Duration;
            var previousRuleLength = previous.Rule is { } before
                ? Run.Counting.RuleOn(before, previous.Start).Duration.Duration
                : previous.Length;
            next = next with { Rule = rule };
            if (previous.Length == previousRuleLength)
                next = Run.Counting.ComputeDueDate(next with { Start = start, Length = length });
            // A stored length may already be shortened by pauses, so only the difference between the old and new rule is added.
            else if (
                previous.Length is { } storedLength
                && previousRuleLength is { Unit: DeadlineUnit.WorkingDays }
                && length.Unit == DeadlineUnit.WorkingDays
            )
                next = Run.Counting.ComputeDueDate(
                    next with
                    {
                        Length = storedLength with
                        {
                            Amount = Math.Max(1, storedLength.Amount + length.Amount - previousRuleLength.Amount),
                        },
                    }
                );
            if (next.Due != previous.Due)
                next = next with { OriginalDue = next.Due };
        }
        if (previous.RestingWith is { } left)
            next = next with { RestingWith = left + Calendar.WorkingDaysBetween(previous.Due, next.Due) };
        if (AreSame(next, previous))
            return;
        next = next with
        {
            Passed = previous.Passed && (next.RestingWith is { } daysLeft ? daysLeft < 0 : next.Due < Today),
        };
        var keepsSent = next.Plan.IsSameAs(previous.Plan) && (next.Due == previous.Due || next.RestingWith is not null);
        Emit(
            new DeadlineChanged(
                keepsSent ? Run.Counting.ScheduleNextTimer(next) : Run.Counting.RestartReminders(next),
                "migrated",
                reason
            )
        );
    }

    /// <summary>
    /// Gives restored deadlines the reminders of the version on which the case now runs. Where the rows have changed,
    /// the record of sent rows no longer fits them, so the schedule goes on from today.
    /// </summary>
    internal void UpdateReminderSchedules()
    {
        foreach (var deadline in State.Deadlines.Values.Where(timer => timer is { Reminder: null, IsWait: false }))
        {
            var step = Definition.Nodes.GetValueOrDefault(deadline.Of) as HumanStep;
            if ((Run.Spans.SpanOf(deadline)?.Plan ?? step?.Deadline?.Plan) is not { } plan)
                continue;
            var replaced = Run.Before!.Deadlines.GetValueOrDefault(deadline.Id) ?? deadline;
            if (plan.IsSameAs(deadline.Plan) && plan.IsSameAs(replaced.Plan))
                continue;
            var updated = deadline with { Schedule = plan.Schedule, Remind = plan.Days, Ladder = plan.Preset };
            Emit(new DeadlineChanged(Run.Counting.RestartReminders(updated), "kept", null));
        }
    }

    private static bool AreSame(Deadline a, Deadline b) =>
        (a.Of, a.Due, a.Start, a.Length, a.Rule, a.Statutory, a.RestingWith)
            == (b.Of, b.Due, b.Start, b.Length, b.Rule, b.Statutory, b.RestingWith)
        && a.Plan.IsSameAs(b.Plan);

    internal static bool IsRunning(Deadline deadline) =>
        deadline is { Reminder: null, IsWait: false, RestingWith: null };

    /// <summary>Sends one email to the assignees when the due date changed although nobody acted in the case.</summary>
    /// <param name="readers">set if the new version was undone; only these people have read about its due date</param>
    internal void NotifyAssignees(Deadline deadline, DateOnly previousDue, ImmutableHashSet<PersonId>? readers = null)
    {
        var item = State.WorkItemOf(deadline);
        var span = Definition.Spans.FirstOrDefault(span => span.Id == deadline.Of);
        var handlers = item is null ? Run.Routing.Assignees(span?.Who ?? []) : DeadlineReminders.AssigneesOf(item);
        var name = span?.Name ?? Definition.Nodes.GetValueOrDefault(deadline.Of)?.Label ?? new Text(deadline.Of);
        var to = Recipient.FromAssigneesAsHandlers(
            handlers.Where(assignee => readers?.Contains(assignee.Person) != false)
        );
        if (to.IsEmpty)
            return;
        if (readers is null)
            Emit(
                new NoticeSent(
                    deadline.Of,
                    to,
                    new(
                        $"Hồ sơ {State.Number}: hạn mới {deadline.Due.Print()}",
                        $"Case {State.Number}: now due {deadline.Due.Print()}"
                    ),
                    new(
                        $"Quy trình có phiên bản {Definition.Version}. Hạn của “{name.Vi}” nay là {deadline.Due.Print()} thay vì {previousDue.Print()} ({deadline.Explanation.Vi}).",
                        $"The procedure was updated to version {Definition.Version}. “{name.En}” is now due "
                            + $"on {deadline.Due.Print()} instead of {previousDue.Print()} "
                            + $"({deadline.Explanation.En})."
                    )
                )
            );
        else
            Emit(
                new NoticeSent(
                    deadline.Of,
                    to,
                    new(
                        $"Hồ sơ {State.Number}: hạn vẫn là {deadline.Due.Print()}",
                        $"Case {State.Number}: still due {deadline.Due.Print()}"
                    ),
                    new(
                        $"Phiên bản mới của quy trình đã được thu hồi. Hạn của “{name.Vi}” vẫn là {deadline.Due.Print()}, không phải {previousDue.Print()}.",
                        $"The new version of the procedure was withdrawn. “{name.En}” is still due on "
                            + $"{deadline.Due.Print()}, not {previousDue.Print()}."
                    )
                )
            );
    }
}
