using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Starts, keeps, extends, recounts and ends the deadlines of a case.</summary>
internal sealed class StepDeadlines(Run run) : RunPart(run)
{
    internal void StartFor(int item, HumanStep step)
    {
        if (step.Deadline is not { } settings || TryContinue(item, step))
            return;
        if (step.Part(State.WorkItems[item].Part)?.Due is { } partDue)
            settings = settings with { Rule = null, From = null, Due = partDue };
        var values = Values();
        var start = settings.StartFor(values) ?? State.WorkItems[item].OpenedOn;
        var deadline = new Deadline
        {
            Id = Run.NextId(),
            Of = step.Id,
            WorkItem = item,
            Token = State.WorkItems[item].Token,
            Statutory = settings.Statutory,
            Rule = settings.Rule,
            Ladder = settings.Ladder,
            Remind = settings.Remind,
            Schedule = settings.Schedule,
            Start = start,
            Due = start,
            OriginalDue = start,
            Explanation = new(""),
        };
        if (settings.Due is { } fixedDay)
        {
            if (fixedDay.Evaluate(values).Day is not { } due)
                return;
            deadline = DeadlineCounting.WithFixedDate(deadline, due);
        }
        else
        {
            if (Run.Counting.LengthOf(settings, start, values) is not { } length)
                return;
            deadline = Run.Counting.ComputeDueDate(deadline with { Length = length });
            deadline = deadline with { OriginalDue = deadline.Due };
        }
        deadline = Run.Counting.ExtendIfOverdueOnArrival(Run.Counting.ExtendIfOverdueAtOpening(deadline));
        Emit(new DeadlineChanged(Run.Counting.RestartReminders(deadline), "started", null));
        Attach(item, deadline.Id);
    }

    /// <summary>Attaches a deadline that the step kept in a loop, or paused for a supplement. False: it has none.</summary>
    private bool TryContinue(int item, HumanStep step)
    {
        var token = State.WorkItems[item].Token;
        var deadlines = State.Deadlines.Values.Where(deadline => deadline.Of == step.Id).ToArray();
        var detached = deadlines.FirstOrDefault(deadline =>
            deadline is { IsSpan: false, Reminder: null, WorkItem: null, AwaitsSupplement: false }
            && deadline.Token == token
        );
        if (detached is not null)
        {
            var moved = Run.ComputedDates.MovedByStep(detached, step);
            var change = moved is null ? "kept" : "restarted";
            Emit(new DeadlineChanged((moved ?? detached) with { WorkItem = item }, change, null));
            Attach(item, detached.Id);
            return true;
        }
        if (deadlines.FirstOrDefault(deadline => deadline.AwaitsSupplement) is not { } paused)
            return false;
        var resumed = Run.Counting.Resume(paused, State.Visits.GetValueOrDefault(step.Id)?.At.Day);
        Emit(new DeadlineChanged(resumed with { WorkItem = item, Token = token }, "resumed", null));
        Attach(item, resumed.Id);
        return true;
    }

    private void Attach(int item, int deadline) => Emit(new DeadlineAttached(item, deadline));

    internal void EndFor(WorkItem item, DateOnly? on, string? reason)
    {
        if (item.Deadline is { } id && State.Deadlines.TryGetValue(id, out var deadline))
            End(deadline, on, reason);
    }

    /// <summary>Ends a deadline or timer that no longer applies. It counts as neither met nor missed.</summary>
    internal void Cancel(Deadline deadline) => End(deadline, on: null, reason: null);

    internal void End(Deadline deadline, DateOnly? on, string? reason) =>
        Emit(
            new DeadlineEnded(
                deadline.Id,
                deadline.Of,
                on,
                on is { } day && IsLate(deadline, day)
                    ? Math.Max(1, Calendar.WorkingDaysBetween(deadline.LateAfter, day))
                    : 0,
                reason
            )
            {
                IsExcused = on is not null && deadline.IsExcusedOn(on.Value),
            }
        );

    /// <summary>
    /// Keeps the deadline of a step that loops back to itself for the next work item, with its sent reminders and extensions.
    /// </summary>
    internal void KeepFor(WorkItem item)
    {
        if (item.Deadline is { } id && State.Deadlines.TryGetValue(id, out var deadline))
            Emit(new DeadlineChanged(deadline with { WorkItem = null }, "kept", null));
    }

    internal static bool IsLate(Deadline deadline, DateOnly on) => on > deadline.LateAfter;

    /// <summary>
    /// Pauses a deadline for a supplement. A statutory deadline instead starts again when the papers are complete,
    /// unless it was already late at the request.
    /// </summary>
    internal void PauseForSupplement(WorkItem item, DateOnly on)
    {
        if (item.Deadline is not { } id || !State.Deadlines.TryGetValue(id, out var deadline))
            return;
        if (deadline is { Statutory: true, Length: not null } && !IsLate(deadline, on))
            Cancel(deadline);
        else
            Emit(
                new DeadlineChanged(
                    Run.Counting.Pause(deadline, Today) with
                    {
                        AwaitsSupplement = true,
                        WorkItem = null,
                    },
                    "rested",
                    null
                )
            );
    }

    internal Decision Extend(ExtendDeadline extend)
    {
        RefuseUnless(
            State.Deadlines.TryGetValue(extend.Deadline, out var deadline),
            new Refusal("no-such-deadline", "Thời hạn này không còn.", "This deadline no longer applies.")
        );
        var span = Definition.Spans.FirstOrDefault(candidate => candidate.Id == deadline!.Of);
        RefuseUnless(
            span?.Extension is not null,
            new Refusal("not-extendable", "Thời hạn này không được gia hạn.", "This deadline cannot be extended.")
        );
        RefuseUnless(Run.Rights.IsActorAmong(span!.ExtendedBy), Refusal.NotAllowed);
        RequireReason(extend.Reason);
        var rule = Rule(span!.Extension!, deadline!.Start).Extension;
        RefuseUnless(
            deadline.Extensions < rule.Times,
            new Refusal(
                "extended-already",
                $"Thời hạn này chỉ được gia hạn {rule.Times} lần.",
                $"This deadline allows only {Plural.Format(rule.Times, "extension")}."
            )
        );
        RefuseUnless(
            extend.WorkingDays > 0 && extend.WorkingDays <= rule.AtMost.Amount,
            Refusal.ForField(
                "workingDays",
                "too-long",
                new(
                    $"Chỉ được gia hạn từ 1 đến {rule.AtMost.Amount} ngày làm việc.",
                    $"The extension must be between 1 and {Plural.Format(rule.AtMost.Amount, "working day")}."
                )
            )
        );
        RefuseUnless(
            Today <= deadline.Due,
            new Refusal(
                "expired",
                $"Đã quá hạn {deadline.Due.Print()}: chỉ gia hạn khi thời hạn còn.",
                $"The deadline passed on {deadline.Due.Print()} and can no longer be extended."
            )
        );
        var extended = deadline with
        {
            ExtendedBy = deadline.ExtendedBy + extend.WorkingDays,
            Extensions = deadline.Extensions + 1,
            Passed = false,
        };
        Emit(
            new DeadlineChanged(
                Run.Counting.RestartReminders(Run.Counting.ComputeDueDate(extended)),
                "extended",
                extend.Reason
            )
        );
        return Accept(Nothing);
    }

    /// <summary>
    /// Recounts every running deadline after a change of the calendar or a rule. Each deadline that moves is recorded in the case.
    /// </summary>
    internal Decision Recount(RecountDeadlines recount)
    {
        Run.Disturbances.FollowCalendar(recount.Reason);
        if (recount.IsCorrection)
            ExcuseNewDelays();
        Run.TakingBack.PreserveUndo();
        return Accept(Nothing);
    }

    /// <summary>
    /// Marks the deadlines that this command has moved into the past. Their reminders still follow the former due date.
    /// </summary>
    internal void ExcuseNewDelays()
    {
        foreach (var deadline in State.Deadlines.Values.Where(timer => timer is { Reminder: null, IsWait: false }))
        {
            var isOverdue = deadline.RestingWith is { } daysLeft ? daysLeft < 0 : deadline.Due < Today;
            var former = Run.Before!.Deadlines.GetValueOrDefault(deadline.Id);
            if (
                !isOverdue
                || former is null
                || former.Due <= deadline.Due
                || Run.Spans.SpanOf(deadline) is { ComesByItself: true }
            )
                continue;
            var excused = deadline with { ExcusedUntil = former.LateAfter };
            // work that was overdue anyway needs no line in the history
            var change = former.LateAfter < Today && former.RestingWith is null ? "kept" : "excused";
            Emit(new DeadlineChanged(Run.Counting.RestartReminders(excused), change, null));
        }
    }

    internal void RecountRunning(string reason)
    {
        foreach (
            var deadline in State.Deadlines.Values.Where(deadline =>
                deadline.Length is not null && (!State.IsClosed || Run.Spans.OutlivesCase(deadline))
            )
        )
        {
            var length =
                deadline.Rule is { } rule && Facts.Rules.TryAt(rule, deadline.Start, out _, Facts.Province)
                    ? Run.Counting.RuleOn(rule, deadline.Start).Duration.Duration
                    : deadline.Length!;
            // only limits in working days depend on the calendar, and a paused one follows it when it resumes
            var followsCalendar = length.Unit == DeadlineUnit.WorkingDays && deadline.RestingWith is null;
            if (length == deadline.Length && !followsCalendar)
                continue;
            var counted = Run.Counting.ComputeDueDate(deadline with { Length = length });
            counted = counted with
            {
                RestingWith = deadline.RestingWith + Calendar.WorkingDaysBetween(deadline.Due, counted.Due),
            };
            if (counted.Due != deadline.Due)
                Emit(
                    new DeadlineChanged(
                        Run.Counting.RestartReminders(counted with { Passed = counted.Due < Today && deadline.Passed }),
                        "recounted",
                        reason
                    )
                );
            // the day stays, but its explanation names the length and says whether the calendar is provisional
            else if (length != deadline.Length || counted.Explanation.Vi != deadline.Explanation.Vi)
                Emit(new DeadlineChanged(counted, "kept", null));
        }
        Run.ComputedDates.RecomputeAfterCalendarChange(reason);
    }

    /// <summary>Treats work that somebody else has reopened as newly arrived, so that a passed internal deadline gets a new date.</summary>
    internal void GiveReopenedWorkTime(string reason)
    {
        foreach (
            var deadline in State.Deadlines.Values.Where(timer =>
                timer is { WorkItem: not null, Reminder: null, RestingWith: null }
            )
        )
        {
            if (Run.Counting.ExtendIfOverdueOnArrival(deadline) is var extended && extended.Due != deadline.Due)
                Emit(new DeadlineChanged(Run.Counting.RestartReminders(extended), "restarted", reason));
        }
    }

    /// <summary>Skips the reminders that fell due while the case was closed.</summary>
    internal void SkipMissedReminders()
    {
        // a restored deadline keeps the later timer of its sent reminders, so its day may have gone by without a timer
        var missed = State.Deadlines.Values.Where(deadline =>
            DeadlineMigration.IsRunning(deadline) && (deadline.Next < Now || !deadline.Passed && deadline.Due < Today)
        );
        foreach (var deadline in missed)
        {
            var passed = deadline with { Passed = deadline.Passed || deadline.Due < Today };
            Emit(new DeadlineChanged(Run.Counting.RestartReminders(passed), "kept", null));
        }
    }

    internal Deadline? OverdueStatutoryDeadline(WorkItem item, HumanStep step)
    {
        var stepDeadline = item.Deadline is { } id ? State.Deadlines.GetValueOrDefault(id) : null;
        var spans = Definition
            .Spans.Where(span => span.Until.Contains(step.Id) && !span.Watch)
            .Select(span => State.DeadlineOfSpan(span.Id));
        return spans
            .Prepend(stepDeadline)
            .OfType<Deadline>()
            .FirstOrDefault(deadline => deadline.Statutory && deadline.RestingWith is null && IsLate(deadline, Today));
    }
}
