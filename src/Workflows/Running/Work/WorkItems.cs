using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Opens and closes work items.</summary>
internal sealed class WorkItems(Run run) : RunPart(run)
{
    /// <summary>The work item of a step that has come back to itself. The next work item takes over its side roads.</summary>
    private int? replaced;

    /// <summary>What the opener has given for the first form; null once a work item has it.</summary>
    internal JsonElement? FirstForm { get; private set; }

    internal void StartFirstFormWith(JsonElement data) => FirstForm = data;

    /// <summary>The step goes back to itself: its deadline and its side roads go on with the next work item.</summary>
    internal void PassOn(WorkItem item)
    {
        replaced = item.Id;
        Run.Deadlines.KeepFor(item);
    }

    /// <param name="start">what the form starts with: a part that was voided is made anew from what it was</param>
    internal void Open(Token token, HumanStep step, Returned? returned, JsonElement? start = null)
    {
        var id = Run.NextId();
        Emit(
            new WorkItemOpened(
                new WorkItem
                {
                    Id = id,
                    Step = step.Id,
                    Token = token.Id,
                    Assignees = Run.Routing.Assignees(step, token),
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
        foreach (var side in State.Tokens.Values.Where(side => replaced is { } before && side.Host == before))
            Emit(new TokenPlaced(side with { Host = id }));
        replaced = null;
        Run.Deadlines.StartFor(id, step);
        Run.Reminders.RememberRows(id, step);
        if (step.DoneByItselfOn(new Look(Run, step, State.WorkItems[id])) is { } day)
            Run.Reminders.Remember(day, Deadline.ByItself, State.WorkItems[id]);
    }

    internal void Close(WorkItem item, string reason)
    {
        if (Definition.Nodes.GetValueOrDefault(item.Step) is SubCases asking && asking.EndsItsCases(answered: false))
            Emit(new AskingEnded(item.Step, Answered: false));
        if (Definition.Nodes.GetValueOrDefault(item.Step) is HumanStep step)
            foreach (var told in step.Abandon(new Look(Run, step, item), reason))
                Emit(told);
        Run.Reminders.EndReminders(item);
        Run.Deadlines.EndFor(item, null, null);
        Emit(new WorkItemClosed(item.Id, item.Step, reason));
        Run.CloseSideRoads(item.Id, reason);
    }

    internal WorkItem Require(int id)
    {
        RefuseUnless(State.WorkItems.TryGetValue(id, out var item), Refusal.AlreadyDone);
        return item!;
    }
}
