namespace Procedures.Running;

/// <summary>Suspends a case and resumes it.</summary>
internal sealed class Suspensions(Run run) : RunPart(run)
{
    internal Decision Suspend(Suspend suspend)
    {
        RefuseUnless(Run.Rights.IsHandler(), Refusal.NotAllowed);
        RequireReason(suspend.Reason);
        RequirePast(suspend.On);
        Halt(suspend.Reason, suspend.On, null, drawn: false);
        return Accept(Nothing);
    }

    /// <summary>Suspends: internal deadlines and statutory spans rest alike; a wait for a day runs on, and a fixed day stays fixed.</summary>
    /// <param name="drawn">an outcome or event of the drawing says so; the time then counts in no limitation</param>
    internal void Halt(string reason, DateOnly on, DateOnly? until, bool drawn)
    {
        foreach (
            var deadline in State.Deadlines.Values.Where(one =>
                one is { IsWait: false, RestingWith: null, Reminder: null }
            )
        )
            Emit(new DeadlineChanged(Run.Counting.Rested(deadline, Today), "rested", reason));
        Emit(new CaseSuspended(new Suspension(Now, on, reason, By.Person ?? default) { Until = until, Drawn = drawn }));
        // who has to look at it again is at work
        if (until is { } day)
            Run.Reminders.Remember(
                Calendar.FirstWorkingDayOnOrAfter(day),
                Deadline.Review,
                State.WorkItems.Values.LastOrDefault()
            );
    }

    internal Decision Resume(Resume resume)
    {
        RefuseUnless(
            State.Suspension is not null,
            new Refusal("not-suspended", "Hồ sơ này không tạm dừng.", "This case is not suspended.")
        );
        RefuseUnless(Run.Rights.IsHandler(), Refusal.NotAllowed);
        RequireReason(resume.Reason);
        RequirePast(resume.On);
        var since = State.Suspension!.At.Day;
        Emit(new CaseResumed(resume.On, resume.Reason));
        foreach (var review in State.Deadlines.Values.Where(one => one.Reminder == Deadline.Review))
            Run.Deadlines.End(review, null, null);
        foreach (
            var deadline in State.Deadlines.Values.Where(one =>
                one is { RestingWith: not null, AwaitsSupplement: false }
            )
        )
            Emit(new DeadlineChanged(Run.Counting.AfterRest(deadline, since), "resumed", resume.Reason));
        Run.WrittenRounds.ProlongRounds(since);
        // A wait whose day came meanwhile goes on at once.
        foreach (var wait in State.Deadlines.Values.Where(one => one.IsWait))
            Run.Timers.PassWait(wait);
        Run.Settle();
        return Accept(Nothing);
    }
}
