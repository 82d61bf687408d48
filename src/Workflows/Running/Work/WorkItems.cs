using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Opens and closes work items.</summary>
internal sealed class WorkItems(Run run) : RunPart(run), IWaiting
{
    /// <summary>The work item of a step that has looped back to itself. The next work item takes over its side paths.</summary>
    private int? replacedItemId;

    /// <summary>What the opener has given for the first form; null once a work item has it.</summary>
    internal JsonElement? FirstForm { get; private set; }

    internal void StartFirstFormWith(JsonElement data) => FirstForm = data;

    /// <summary>Passes the deadline and side paths of a step that loops back to itself on to the next work item.</summary>
    internal void PassOn(WorkItem item)
    {
        replacedItemId = item.Id;
        Run.Deadlines.KeepFor(item);
    }

    /// <param name="start">the form's initial values; a voided part is prefilled with what it contained</param>
    internal void Open(Token token, HumanStep step, Returned? returned, JsonElement? start = null)
    {
        var id = Run.NextId();
        var assignees = FirstForm is null
            ? Run.Routing.Assignees(step, token)
            : Run.Routing.AssigneesOfFirstForm(step, token);
        Emit(
            new WorkItemOpened(
                new WorkItem
                {
                    Id = id,
                    Version = FirstVersionAt(step),
                    Step = step.Id,
                    Token = token.Id,
                    Assignees = assignees,
                    OpenedAt = Now,
                    OpenedOn = Today,
                    Returned = returned,
                    Bodies = Run.Routing.BodiesFor(step),
                    Part = Run.Routing.NextPartOf(step)?.Id,
                    Prefill = start ?? (State.Visits.IsEmpty ? FirstForm : null),
                    Together = Run.SharedSheets.RowOf(step, token),
                }
            )
        );
        FirstForm = null;
        foreach (var side in State.Tokens.Values.Where(side => replacedItemId is { } before && side.Host == before))
            Emit(new TokenPlaced(side with { Host = id }));
        replacedItemId = null;
        Run.Deadlines.StartFor(id, step);
        Run.Reminders.ScheduleRows(id, step);
        if (step.AutomaticCompletionDate(new StepContext(Run, step, State.WorkItems[id])) is { } day)
            Run.Reminders.Schedule(day, Deadline.ByItself, State.WorkItems[id]);
    }

    /// <summary>
    /// A draft from before a part was voided must be reviewed. So later tasks of the step begin with a version number
    /// that no such draft can have.
    /// </summary>
    private int FirstVersionAt(HumanStep step) =>
        State.PartsOf(step.Id).Any(part => part.Voided is not null) ? State.Version + 1 : 1;

    internal void Close(WorkItem item, string reason)
    {
        // a request is closed in this way, and its answers stay valid
        if (Definition.Nodes.GetValueOrDefault(item.Step) is { } node && node.EndsItsCases(answered: false))
            Emit(new AskingEnded(item.Step, Answered: node.Campaign is { CollectsAnswers: true }));
        if (Definition.Nodes.GetValueOrDefault(item.Step) is HumanStep step)
            foreach (var @event in step.Abandon(new StepContext(Run, step, item), reason))
                Emit(@event);
        Run.Reminders.EndReminders(item);
        Run.Deadlines.EndFor(item, null, null);
        Emit(new WorkItemClosed(item.Id, item.Step, reason));
        Run.CloseSidePaths(item.Id, reason);
    }

    /// <summary>Closes the token's task and cancels its deadlines. The token stays.</summary>
    internal void CloseAllOf(Token token, string reason)
    {
        foreach (var item in State.WorkItems.Values.Where(item => item.Token == token.Id))
            Close(item, reason);
        foreach (var deadline in State.Deadlines.Values.Where(deadline => deadline.Token == token.Id))
            Run.Deadlines.Cancel(deadline);
    }

    internal WorkItem Require(int id) =>
        State.WorkItems.GetValueOrDefault(id) ?? throw new RefusedException(Refusal.AlreadyDone);

    // Work stays with its assignees, and the engine refuses to complete it.
    void IWaiting.OnSuspension(string reason) { }

    // Work was already re-routed during the suspension.
    void IWaiting.OnResumption(DateOnly suspendedOn, string reason) { }

    void IWaiting.OnMoveToCell(CellMove move)
    {
        foreach (var item in State.WorkItems.Values.Where(IsPlain))
        {
            var holders = move.IsByHand ? Run.Routing.AssigneesByRules(item) : Run.Routing.AssigneesToday(item);
            Emit(new WorkItemAssigned(item.Id, "rerouted", holders, null, null, move.Reason));
            Run.SharedSheets.FollowSheet(item);
        }
    }

    // It is the same work, and what was saved stays. If the step has changed, the item's version grows, so an open form
    // is reported as stale.
    void IWaiting.OnMoveToVersion(WorkItem item, StepChange change)
    {
        var step = change.Step;
        var token = State.Tokens[item.Token];
        var isSameStep = step.Id == item.Step;
        var isSame = isSameStep && change.IsUnchanged;
        var isGivenByName = item.Assignees.Any(assignee =>
            assignee.How == Holder.Colleague && Run.Routing.HasAccess(assignee)
        );
        var keepsAssignees = !IsPlain(item) || isSameStep && isGivenByName;
        var assignees = keepsAssignees ? item.Assignees : Run.Routing.Assignees(step, token);
        // delegated work stays with the delegate while the person who delegated it is still an assignee
        var staysClaimed = assignees.Any(assignee => assignee.Person == (item.DelegatedBy ?? item.ClaimedBy));
        var migrated = item with
        {
            Step = step.Id,
            Version = isSame ? item.Version : item.Version + 1,
            Assignees = staysClaimed && item.DelegatedBy is not null ? item.Assignees : assignees,
            ClaimedBy = staysClaimed ? item.ClaimedBy : null,
            DelegatedBy = staysClaimed ? item.DelegatedBy : null,
            Bodies = isSame ? item.Bodies : Run.Routing.BodiesFor(step),
            Part = step.Part(item.Part)?.Id,
            Together = item.InWriting is null ? Run.SharedSheets.RowOf(step, token, item.Together) : null,
        };
        Emit(new WorkItemRedrawn(migrated, item.Step));
    }

    // Plain work may always change hands.
    Refusal? IWaiting.RefusalToHandOver(WorkItem item) => null;

    // The deadline of a work item is a timer.
    void IWaiting.OnCalendarChange(string reason) { }

    void IWaiting.OnPeopleChange(WorkItem item, string reason)
    {
        if (IsPlain(item))
            Run.Rerouting.UpdateAssignees(item, reason);
    }

    /// <summary>Whether the item waits for its assignees, and not for a second person or for written answers.</summary>
    private static bool IsPlain(WorkItem item) => item is { Pending: null, InWriting: null };
}
