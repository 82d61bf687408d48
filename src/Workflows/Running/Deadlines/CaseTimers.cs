using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>What happens when the day of a timer comes. The state decides whether anything is left to do.</summary>
internal sealed class CaseTimers(Run run) : RunPart(run), IWaiting
{
    internal Decision PassTime(TimePassed passed)
    {
        if (!State.Deadlines.TryGetValue(passed.Deadline, out var deadline) || deadline.RestingWith is not null)
            return Accept(Nothing);
        if (State.IsClosed && !Run.Spans.OutlivesCase(deadline))
            return Accept(Nothing);
        if (State.Status == CaseStatus.Suspended && !deadline.ComesInRest)
            return Accept(Nothing);
        if (deadline.Reminder is not null)
            Run.Reminders.Fire(deadline);
        else if (deadline.IsWait)
            EndWaitIfDue(deadline);
        else
        {
            Run.DeadlineReminders.SendDue(deadline);
            MarkOverdue(State.Deadlines[passed.Deadline]);
            Reschedule(deadline);
        }
        if (!State.IsClosed)
            Run.Settle();
        return Accept(Nothing);
    }

    /// <summary>
    /// A day off may have moved a reminder without moving the due date. The timer then found nothing to do, and is set again.
    /// </summary>
    private void Reschedule(Deadline deadline)
    {
        var scheduled = Run.Counting.ScheduleNextTimer(deadline);
        if (Run.Events.Count > 0 || scheduled.Next == deadline.Next)
            return;
        Emit(new DeadlineChanged(scheduled, "kept", null));
        Run.TakingBack.PreserveUndo();
    }

    /// <summary>Ends a deadline that needs a value which cannot be computed, and parks its token for an administrator.</summary>
    internal Decision CancelAndPark(TimePassed passed, EndlessValueException fault)
    {
        var deadline = State.Deadlines[passed.Deadline];
        var item = State.WorkItemOf(deadline);
        var tokenId = deadline.Token ?? item?.Token;
        // a span belongs to the whole case, so any token can be parked for it
        var token = State.Tokens.Values.FirstOrDefault(token => tokenId is null || token.Id == tokenId);
        Run.Deadlines.Cancel(deadline);
        if (token is not null && !State.IsClosed)
            Run.Park(token, fault.Sentence);
        return Accept(Nothing);
    }

    private void EndWaitIfDue(Deadline wait)
    {
        if (Now < Instant.StartOf(wait.Due))
            return;
        Emit(new DeadlineEnded(wait.Id, wait.Of, Today, 0, null));
        Run.Spans.EndAt(wait.Of, Today, null);
        Run.Spans.StartAt(wait.Of, Values());
        Run.Requests.RepeatAfter(wait.Of);
        var token = State.Tokens[wait.Token!.Value];
        Run.Leave(token, WaitStep.Due, token.From);
    }

    /// <summary>On the day after the due date, records the lateness and starts the overdue path. This happens once.</summary>
    private void MarkOverdue(Deadline deadline)
    {
        if (deadline.Passed || Now < Instant.StartOf(deadline.LateAfter.AddDays(1)))
            return;
        if (Run.Spans.SpanOf(deadline) is { ComesByItself: true } automaticSpan)
        {
            if (automaticSpan.Until.IsEmpty)
                Emit(new DeadlineEnded(deadline.Id, deadline.Of, deadline.Due, 0, null));
            else
                Emit(
                    new DeadlineChanged(
                        Run.Counting.ScheduleNextTimer(deadline with { Passed = true }),
                        "reached",
                        null
                    )
                );
            return;
        }
        if (
            deadline.WorkItem is { } itemId
            && Definition.Nodes.GetValueOrDefault(deadline.Of) is HumanStep { AsksSystem: true } step
        )
        {
            Run.Systems.EndWithoutAnswer(State.WorkItems[itemId], step);
            return;
        }
        Emit(new DeadlineChanged(Run.Counting.ScheduleNextTimer(deadline with { Passed = true }), "passed", null));
        if (deadline.WorkItem is not { } item || !State.WorkItems.TryGetValue(item, out var host))
            return;
        foreach (var line in Definition.Map.From(host.Step, HumanStep.Overdue))
            Run.Place(line.To, State.Tokens[host.Token].Scope, host.Step, host.Step, host.Id);
    }

    internal void StartWait(Token token, WaitStep wait)
    {
        if (wait.Until.Evaluate(Values()).Day is not { } day)
        {
            Run.Park(
                token,
                new(
                    $"Bước “{wait.Label.Vi}” chưa tính được ngày chờ.",
                    $"The date that “{wait.Label.En}” waits for could not be calculated."
                ),
                [wait.Until]
            );
            return;
        }
        if (day <= Today)
        {
            Run.Spans.EndAt(wait.Id, Today, null);
            Run.Spans.StartAt(wait.Id, Values());
            Run.Leave(token, WaitStep.Due, token.From);
            return;
        }
        Emit(
            new DeadlineChanged(
                new Deadline
                {
                    Id = Run.NextId(),
                    Of = wait.Id,
                    IsWait = true,
                    Token = token.Id,
                    Start = Today,
                    Due = day,
                    OriginalDue = day,
                    Next = Instant.StartOf(day),
                    Explanation = new($"Chờ đến ngày {day.Print()}", $"Waiting until {day.Print()}"),
                },
                "started",
                null
            )
        );
    }

    /// <summary>
    /// Pauses the statutory deadlines without moving their due dates, so that an assignee gains no time by suspending
    /// the case.
    /// </summary>
    internal void KeepStatutoryDays(string reason)
    {
        var statutory = State.Deadlines.Values.Where(timer => timer.Statutory && DeadlineMigration.IsRunning(timer));
        foreach (var deadline in statutory)
            Emit(
                new DeadlineChanged(Run.Counting.Pause(deadline, Today) with { KeepsItsDay = true }, "rested", reason)
            );
    }

    // Internal and statutory deadlines are both paused. Waits for a day and reminders keep running.
    void IWaiting.OnSuspension(string reason)
    {
        foreach (var deadline in State.Deadlines.Values.Where(DeadlineMigration.IsRunning))
            Emit(new DeadlineChanged(Run.Counting.Pause(deadline, Today), "rested", reason));
    }

    void IWaiting.OnResumption(DateOnly suspendedOn, string reason)
    {
        foreach (var review in State.Deadlines.Values.Where(timer => timer.Reminder == Deadline.Review))
            Run.Deadlines.Cancel(review);
        var paused = State.Deadlines.Values.Where(timer => timer is { RestingWith: not null, AwaitsSupplement: false });
        foreach (var deadline in paused)
            Emit(new DeadlineChanged(Run.Counting.Resume(deadline, suspendedOn), "resumed", reason));
        // a wait whose day came during the suspension ends at once
        foreach (var wait in State.Deadlines.Values.Where(timer => timer.IsWait))
            EndWaitIfDue(wait);
    }

    // The new cell may have other days off.
    void IWaiting.OnMoveToCell(CellMove move) => Run.Deadlines.RecountRunning(move.Reason);

    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change) =>
        Run.DeadlineMigration.MigrateTimers(item, change);

    // A deadline belongs to the work, whoever has it.
    Refusal? IWaiting.RefusalToHandOver(WorkItem item) => null;

    void IWaiting.OnCalendarChange(string reason) => Run.Deadlines.RecountRunning(reason);

    // A timer finds its recipients when it fires.
    void IWaiting.OnPeopleChange(WorkItem item, string reason) { }
}
