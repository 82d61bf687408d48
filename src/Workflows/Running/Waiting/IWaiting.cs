using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// A kind of thing that waits in a case. It has one member for each disturbance, and no member has a default.
/// So a new kind must answer every disturbance, and a new disturbance needs an answer from every kind.
/// </summary>
/// <remarks>A member that takes a work item is asked about every work item, also about those of other kinds.</remarks>
internal interface IWaiting
{
    /// <summary>The case is about to be suspended.</summary>
    void OnSuspension(string reason);

    /// <summary>The case has been resumed.</summary>
    void OnResumption(DateOnly suspendedOn, string reason);

    /// <summary>The case has moved to another cell.</summary>
    void OnMoveToCell(CellMove move);

    /// <summary>The case has moved to another version, in which the work item goes on.</summary>
    void OnMoveToVersion(WorkItem item, StepChange change);

    /// <summary>Why the work item cannot be handed to somebody else; null: this kind has no objection.</summary>
    Refusal? RefusalToHandOver(WorkItem item);

    /// <summary>Days off or rule values may have changed.</summary>
    void OnCalendarChange(string reason);

    /// <summary>Somebody may have left, lost a post or an account, gone away or come back.</summary>
    void OnPeopleChange(WorkItem item, string reason);
}

/// <param name="IsByHand">a person moves the case; the move is refused when the rules name nobody in the new cell</param>
internal sealed record CellMove(string Reason, bool IsByHand);

/// <param name="Step">the step of the new version at which the work goes on</param>
/// <param name="IsUnchanged">the step is the same in the new version</param>
internal sealed record StepChange(HumanStep Step, bool IsUnchanged, string Reason);
