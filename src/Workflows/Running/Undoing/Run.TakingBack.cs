namespace Procedures.Running;

/// <summary>Taking back one's own last completion, and what every return to an earlier state has to catch up with.</summary>
internal sealed partial class Run
{
    internal Decision TakeBack(TakeBack takeBack)
    {
        RefuseUnless(
            State.Last is { } last && last.By == by.Person && last.WorkItem == takeBack.WorkItem,
            Refusal.NothingToTakeBack
        );
        Emit(new TakenBack(State.Last!.Step, OnThisVersion(facts.StateBefore(State.Last.Event))));
        CatchUp("Bước được rút lại.");
        return Accept(Nothing);
    }

    /// <summary>Keeps the last completion open to its author, if this entry has only moved people, days or the version.</summary>
    private void KeepTakeBack()
    {
        var isRoutine = events.All(@event =>
            @event
                is WorkItemAssigned
                    or SheetRowMoved
                    or DeadlineChanged
                    or WorkItemRedrawn
                    or NoticeSent
                    or CaseMigrated
                    or MigrationUndone
        );
        if (events.Count > 0 && isRoutine && before?.Last is { } last)
            Emit(new TakeBackKept(last));
    }

    /// <summary>An earlier state does not undo a move to another version that came after it.</summary>
    private CaseState OnThisVersion(CaseState earlier) =>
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
        RecountRunning(reason);
        FollowPeople(reason);
    }
}
