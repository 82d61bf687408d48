namespace Procedures.Running;

/// <summary>
/// Passes a disturbance (such as a suspension, a move or a calendar change) on to every kind of thing that waits in a case.
/// </summary>
internal sealed class Disturbances(Run run) : RunPart(run)
{
    /// <summary>Plain work comes last, because a round or a confirmation that ends must give its work item back first.</summary>
    private IWaiting[] KindsOfWork =>
        field ??= [Run.WrittenRounds, Run.Confirmations, Run.Agendas, Run.Campaigns, Run.Systems, Run.WorkItems];

    internal IWaiting[] Kinds => field ??= [Run.Timers, .. KindsOfWork];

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

    /// <summary>Timers come last here, because they depend on the migrated work item.</summary>
    internal void MoveToVersion(int workItem, StepChange change)
    {
        foreach (var kind in KindsOfWork.Append(Run.Timers))
            kind.OnMoveToVersion(State.WorkItems[workItem], change);
    }

    internal Refusal? RefusalToHandOver(WorkItem item) =>
        Kinds.Select(kind => kind.RefusalToHandOver(item)).FirstOrDefault(refusal => refusal is not null);

    internal void FollowCalendar(string reason)
    {
        foreach (var kind in Kinds)
            kind.OnCalendarChange(reason);
    }

    /// <summary>Every kind gets the work item as it was before, because one kind's handler may end the item.</summary>
    internal void FollowPeople(string reason)
    {
        foreach (var item in State.WorkItems.Values.Where(open => State.IsWorkItemOpen(open.Id)))
        foreach (var kind in Kinds)
            kind.OnPeopleChange(item, reason);
    }
}
