namespace Procedures.Running;

/// <summary>Taking back one's own last completion, and what every return to an earlier state has to catch up with.</summary>
internal sealed class TakingBack(Run run) : RunPart(run)
{
    internal Decision TakeBack(TakeBack takeBack)
    {
        RefuseUnless(
            State.Last is { } last && last.By == By.Person && last.WorkItem == takeBack.WorkItem,
            Refusal.NothingToTakeBack
        );
        Emit(new TakenBack(State.Last!.Step, OnThisVersion(Facts.StateBefore(State.Last.Event))));
        CatchUp("Bước được rút lại.");
        return Accept(Nothing);
    }

    /// <summary>Keeps the last completion open to its author, if this entry has only moved people, days or the version.</summary>
    internal void KeepTakeBack()
    {
        var isRoutine = Run.Events.All(@event =>
            @event
                is WorkItemAssigned
                    or SheetRowMoved
                    or DeadlineChanged
                    or WorkItemRedrawn
                    or NoticeSent
                    or CaseMigrated
                    or MigrationUndone
        );
        if (Run.Events.Count > 0 && isRoutine && Run.Before?.Last is { } last)
            Emit(new TakeBackKept(last));
    }

    /// <summary>An earlier state does not undo a move to another version that came after it.</summary>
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

    /// <summary>A restored state has the people and the days of its time. Posts, calendars and rules may have changed since.</summary>
    private void CatchUp(string reason)
    {
        Run.Disturbances.FollowCalendar(reason);
        Run.Disturbances.FollowPeople(reason);
    }
}
