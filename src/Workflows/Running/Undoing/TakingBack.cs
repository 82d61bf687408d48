namespace Procedures.Running;

/// <summary>Undoes the actor's own last completion, and brings a restored state up to date.</summary>
internal sealed class TakingBack(Run run) : RunPart(run)
{
    internal Decision TakeBack(TakeBack takeBack)
    {
        if (State.WorkItems.GetValueOrDefault(takeBack.WorkItem) is { Pending: not null } unconfirmed)
            return Run.Confirmations.TakeBack(unconfirmed);
        RefuseUnless(
            State.Last is { } last && last.By == By.Person && last.WorkItem == takeBack.WorkItem,
            Refusal.NothingToTakeBack
        );
        var earlier = OnThisVersion(Facts.StateBefore(State.Last!.Event));
        // what the register has corrected since stays corrected
        Emit(new TakenBack(State.Last.Step, earlier with { Subject = State.Subject }));
        CatchUp("Bước được rút lại.");
        return Accept(Nothing);
    }

    /// <summary>
    /// Lets the author still undo the last completion, if this entry has changed only names, assignees, due dates or
    /// the version.
    /// </summary>
    internal void PreserveUndo()
    {
        var isRoutine = Run.Events.All(@event =>
            @event
                is WorkItemAssigned
                    or SheetRowMoved
                    or DeadlineChanged
                    or WorkItemRedrawn
                    or NoticeSent
                    or SubjectLookedUp
                    or CaseNamed
                    or CaseMigrated
                    or MigrationUndone
        );
        if (Run.Events.Count > 0 && isRoutine && Run.Before?.Last is { } last)
            Emit(new TakeBackKept(last));
    }

    /// <summary>Adapts an earlier state to the current version, so that restoring it does not undo a later migration.</summary>
    internal CaseState OnThisVersion(CaseState earlier) =>
        earlier.DefinitionVersion == State.DefinitionVersion
            ? earlier
            : earlier with
            {
                DefinitionVersion = State.DefinitionVersion,
                RanOn = State.RanOn,
                Migration = null,
                Class = State.Class > earlier.Class ? State.Class : earlier.Class,
            };

    /// <summary>
    /// Updates the assignees and due dates of a restored state, because posts, calendars and rules may have changed since.
    /// </summary>
    private void CatchUp(string reason)
    {
        Run.DeadlineMigration.UpdateReminderSchedules();
        Run.Disturbances.FollowCalendar(reason);
        Run.Disturbances.FollowPeople(reason);
    }
}
