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

    /// <param name="drawn">an outcome or event of the drawing says so; the time then counts in no limitation</param>
    internal void Halt(string reason, DateOnly on, DateOnly? until, bool drawn)
    {
        Run.Disturbances.Suspend(reason);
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
        Run.Disturbances.Resume(since, resume.Reason);
        Run.Settle();
        return Accept(Nothing);
    }
}
