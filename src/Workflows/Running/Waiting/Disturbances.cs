namespace Procedures.Running;

/// <summary>Asks every kind of waiting thing about a disturbance.</summary>
internal sealed class Disturbances(Run run) : RunPart(run)
{
    /// <summary>Plain work is the last: a round or a confirmation that ends gives its work item back first.</summary>
    private IWaiting[] Work =>
        field ??= [Run.WrittenRounds, Run.Confirmations, Run.Agendas, Run.Campaigns, Run.Systems, Run.WorkItems];

    internal IWaiting[] Kinds => field ??= [Run.Timers, .. Work];

    internal void Suspend(string reason)
    {
        foreach (var kind in Kinds)
            kind.OnSuspension(reason);
    }

    internal void Resume(DateOnly suspendedOn, string reason)
    {
        foreach (var kind in Kinds)
            kind.OnResumption(suspendedOn, reason);
    }

    internal void MoveToCell(CellMove move)
    {
        foreach (var kind in Kinds)
            kind.OnMoveToCell(move);
    }

    /// <summary>The timers answer last here: they follow the work item as it is redrawn.</summary>
    internal void MoveToVersion(int workItem, StepChange change)
    {
        foreach (var kind in Work.Append(Run.Timers))
            kind.OnMoveToVersion(State.WorkItems[workItem], change);
    }

    internal Refusal? RefusalToHandOver(WorkItem item) =>
        Kinds.Select(kind => kind.RefusalToHandOver(item)).FirstOrDefault(refusal => refusal is not null);

    internal void FollowCalendar(string reason)
    {
        foreach (var kind in Kinds)
            kind.OnCalendarChange(reason);
    }

    /// <summary>All kinds see the work item as it was: the answer of one may end the item.</summary>
    internal void FollowPeople(string reason)
    {
        foreach (var item in State.WorkItems.Values.Where(open => State.Waits(open.Id)))
        foreach (var kind in Kinds)
            kind.OnPeopleChange(item, reason);
    }
}
