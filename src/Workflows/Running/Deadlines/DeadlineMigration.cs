using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Counts the deadlines of a case again when it moves to another version.</summary>
internal sealed class DeadlineMigration(Run run) : RunPart(run)
{
    /// <summary>Ends the reminders that the new step does not draw, and counts the deadline of the work item.</summary>
    internal void CarryTimersOver(WorkItem item, StepChange change)
    {
        var step = change.Step;
        var obsolete = State.Deadlines.Values.Where(timer =>
            timer.WorkItem == item.Id
            && timer.Reminder is { } named
            && named != Deadline.Review
            && named != WrittenRound.Closing
            && !(change.IsUnchanged && named == Deadline.ByItself)
            && step.Reminders.All(drawn => drawn.Id != named.Split(':')[0])
        );
        foreach (var reminder in obsolete)
            Run.Deadlines.End(reminder, null, null);
        if (item.Deadline is { } id && State.Deadlines.TryGetValue(id, out var own))
            CarryDeadlineOver(own, step, change.Reason);
        else
            Run.Deadlines.StartFor(item.Id, step);
    }

    /// <summary>
    /// Migrates a step's deadline. If it is drawn as before, it stays with its pauses and extensions. Otherwise it is
    /// recounted from the same start.
    /// </summary>
    internal void CarryDeadlineOver(Deadline own, HumanStep step, string reason)
    {
        if (step.Deadline is not { } drawn)
        {
            Run.Deadlines.End(own, null, null);
            return;
        }
        var values = Values();
        if (step.Part(own.WorkItem is { } id ? State.WorkItems.GetValueOrDefault(id)?.Part : null)?.Due is { } ofPart)
            drawn = drawn with { Rule = null, From = null, Due = ofPart };
        var start = (drawn.When.FirstOrDefault(start => start.When.Holds(values))?.From ?? drawn.From)?.Of(values).Day
            ?? own.Start;
        var length = drawn is { Rule: null, Due: null } ? drawn.LengthFor(values) : null;
        if (drawn is { Rule: null, Due: null } && length is null)
            Run.Deadlines.End(own, null, null);
        else
            Change(
                own with
                {
                    Of = step.Id,
                    Statutory = drawn.Statutory,
                    Ladder = drawn.Ladder,
                    Remind = drawn.Remind,
                    Schedule = drawn.Schedule,
                },
                own,
                drawn.Rule,
                drawn.Due?.Of(values).Day,
                start,
                reason,
                length
            );
    }

    internal void CarrySpansOver(string reason)
    {
        foreach (var running in State.Deadlines.Values.Where(deadline => deadline is { IsSpan: true, Reminder: null }))
        {
            if (Definition.Spans.FirstOrDefault(span => span.Id == running.Of) is { } drawn)
                Change(
                    running with
                    {
                        Statutory = drawn.Statutory,
                        Ladder = drawn.Ladder,
                        Schedule = drawn.Schedule,
                    },
                    running,
                    drawn.Rule,
                    drawn.Due?.Of(Values()).Day,
                    drawn.From?.Of(Values()).Day ?? running.Start,
                    reason
                );
            else
                Run.Deadlines.End(running, null, null);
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

    /// <param name="drawnLength">the length that the drawing gives in place of a rule</param>
    private void Change(
        Deadline next,
        Deadline was,
        string? rule,
        DateOnly? fixedDay,
        DateOnly start,
        string reason,
        Duration? drawnLength = null
    )
    {
        if (fixedDay is { } day)
        {
            // if the drawn day is unchanged, any extension that was granted since is kept
            if (was.Length is not null || was.OriginalDue != day)
                next = next with
                {
                    Rule = null,
                    Length = null,
                    Start = start,
                    Due = day,
                    OriginalDue = day,
                    ExtendedBy = 0,
                    RestedFor = 0,
                    Explanation = new($"Hạn cố định {day.Print()}", $"Fixed day {day.Print()}"),
                };
        }
        else if (drawnLength is not null || rule is not null)
        {
            var length = drawnLength ?? Run.Counting.RuleOn(rule!, start).Duration.Duration;
            var usual = was.Rule is { } before ? Run.Counting.RuleOn(before, was.Start).Duration.Duration : was.Length;
            next = next with { Rule = rule };
            if (was.Length == usual)
                next = Run.Counting.Count(next with { Start = start, Length = length });
            // A stored length may already be shortened by pauses, so only the difference between the old and new rule is added.
            else if (
                was.Length is { } own
                && usual is { Unit: DeadlineUnit.WorkingDays }
                && length.Unit == DeadlineUnit.WorkingDays
            )
                next = Run.Counting.Count(
                    next with
                    {
                        Length = own with { Amount = Math.Max(1, own.Amount + length.Amount - usual.Amount) },
                    }
                );
            if (next.Due != was.Due)
                next = next with { OriginalDue = next.Due };
        }
        if (was.RestingWith is { } left)
            next = next with { RestingWith = left + Calendar.WorkingDaysBetween(was.Due, next.Due) };
        if (Same(next, was))
            return;
        next = next with { Passed = was.Passed && (next.RestingWith is { } rest ? rest < 0 : next.Due < Today) };
        var keepsSent = next.Plan.IsSameAs(was.Plan) && (next.Due == was.Due || next.RestingWith is not null);
        Emit(
            new DeadlineChanged(keepsSent ? Run.Counting.Schedule(next) : Run.Counting.Afresh(next), "migrated", reason)
        );
    }

    /// <summary>
    /// Gives restored deadlines the reminders of the version on which the case now runs. Where the rows have changed,
    /// the record of sent rows no longer fits them, so the schedule goes on from today.
    /// </summary>
    internal void FollowDrawnReminders()
    {
        foreach (var deadline in State.Deadlines.Values.Where(timer => timer is { Reminder: null, IsWait: false }))
        {
            var step = Definition.Nodes.GetValueOrDefault(deadline.Of) as HumanStep;
            if ((Run.Spans.Drawn(deadline)?.Plan ?? step?.Deadline?.Plan) is not { } drawn)
                continue;
            var replaced = Run.Before!.Deadlines.GetValueOrDefault(deadline.Id) ?? deadline;
            if (drawn.IsSameAs(deadline.Plan) && drawn.IsSameAs(replaced.Plan))
                continue;
            var redrawn = deadline with { Schedule = drawn.Schedule, Remind = drawn.Days, Ladder = drawn.Preset };
            Emit(new DeadlineChanged(Run.Counting.Afresh(redrawn), "kept", null));
        }
    }

    private static bool Same(Deadline a, Deadline b) =>
        (a.Of, a.Due, a.Start, a.Length, a.Rule, a.Statutory, a.RestingWith)
            == (b.Of, b.Due, b.Start, b.Length, b.Rule, b.Statutory, b.RestingWith)
        && a.Plan.IsSameAs(b.Plan);

    internal static bool IsRunning(Deadline deadline) =>
        deadline is { Reminder: null, IsWait: false, RestingWith: null };

    /// <summary>Sends one mail to the handlers when the due day changed although nobody acted in the case.</summary>
    /// <param name="readers">set if the new version was undone; only these people have read about its due day</param>
    internal void NotifyHandlers(Deadline deadline, DateOnly was, ImmutableHashSet<PersonId>? readers = null)
    {
        var item = deadline.WorkItem is { } id ? State.WorkItems.GetValueOrDefault(id) : null;
        var handlers = item is not null
            ? item.Assignees.Where(assignee => item.ClaimedBy is null || assignee.Person == item.ClaimedBy)
            : Definition
                .Spans.FirstOrDefault(span => span.Id == deadline.Of)
                ?.Who.SelectMany(who => Run.Routing.Assignees(who, null))
                ?? [];
        var name = Definition.Spans.FirstOrDefault(span => span.Id == deadline.Of)?.Name
            ?? Definition.Nodes.GetValueOrDefault(deadline.Of)?.Label
            ?? new Text(deadline.Of);
        ImmutableArray<Recipient> to =
        [
            .. handlers
                .Where(assignee => readers?.Contains(assignee.Person) != false)
                .DistinctBy(assignee => assignee.Person)
                .Select(assignee => new Recipient(assignee.Person, assignee.Name, "handler")),
        ];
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
                        $"Quy trình có phiên bản {Definition.Version}. Hạn của “{name.Vi}” nay là {deadline.Due.Print()} thay vì {was.Print()} ({deadline.Explanation.Vi}).",
                        $"The procedure has version {Definition.Version}. “{name.En}” is now due on {deadline.Due.Print()} instead of {was.Print()} ({deadline.Explanation.En})."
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
                        $"Phiên bản mới của quy trình đã được thu hồi. Hạn của “{name.Vi}” vẫn là {deadline.Due.Print()}, không phải {was.Print()}.",
                        $"The new version of the procedure was taken back. “{name.En}” is still due on {deadline.Due.Print()}, not on {was.Print()}."
                    )
                )
            );
    }
}
