namespace Procedures.Running;

/// <summary>Suspends a case and resumes it.</summary>
internal sealed class Suspensions(Run run) : RunPart(run)
{
    internal Decision Suspend(Suspend suspend)
    {
        RefuseUnless(Run.Rights.IsHandler(), Refusal.NotAllowed);
        RequireReason(suspend.Reason);
        RequirePast(suspend.On);
        Run.Timers.KeepStatutoryDays(suspend.Reason);
        Halt(suspend.Reason, suspend.On, null, byWorkflow: false);
        return Accept(Nothing);
    }

    /// <param name="byWorkflow">
    /// whether an outcome or event of the workflow suspends the case; the time then counts towards no limitation period
    /// </param>
    internal void Halt(string reason, DateOnly on, DateOnly? until, bool byWorkflow)
    {
        Run.Disturbances.Suspend(reason);
        Emit(
            new CaseSuspended(
                new Suspension(Now, on, reason, By.Person ?? default) { Until = until, Drawn = byWorkflow }
            )
        );
        // the review reminder goes out on a working day
        if (until is { } day)
            Run.Reminders.Schedule(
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
