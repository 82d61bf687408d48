using Procedures.Running;

namespace Procedures.Api.Storage.Reports;

/// <summary>Follows the entries of a case, to find when each task arrived and when it was done.</summary>
internal sealed class StepTimes
{
    /// <summary>By the id of the task.</summary>
    private readonly SortedDictionary<int, DoneTask> done = [];
    private readonly Dictionary<string, DateOnly> takenOn = [];

    /// <summary>A step that is done in parts lasts from the first opening to the last completion.</summary>
    private readonly Dictionary<string, DateOnly> firstOpenedOn = [];

    /// <summary>By task: the day of the entry that opened it.</summary>
    private readonly Dictionary<int, DateOnly> arrivedOn = [];
    private Dictionary<int, WorkItem> open = [];

    /// <param name="Entry">the number of the entry that completed it</param>
    private sealed record DoneTask(StepTime Time, int Entry);

    /// <summary>The tasks of a suspended case wait for nobody, so they are left out.</summary>
    public static IEnumerable<StepTime> List(CaseState state, IEnumerable<CaseEntry> entries)
    {
        var times = new StepTimes();
        foreach (var entry in entries)
            times.Follow(entry);
        var waiting = state.Status == CaseStatus.Running ? state.WorkItems.Values : [];
        return times.done.Values.Select(task => task.Time).Concat(waiting.Select(item => times.FromOpen(item, state)));
    }

    private StepTime FromOpen(WorkItem item, CaseState state)
    {
        var deadline = item.Deadline is { } id ? state.Deadlines.GetValueOrDefault(id) : null;
        var canBeLate = deadline is { IsWait: false, Reminder: null, RestingWith: null };
        return new(item.Step, open.GetValueOrDefault(item.Id, item).OpenedOn, DoneOn: null)
        {
            Due = canBeLate ? StatutoryDeadlines.LastDayOf(deadline!) : null,
        };
    }

    private void Follow(CaseEntry entry)
    {
        // a question or a remark, such as the answer to a follow-up, does not count as work on the step
        if (entry.Events is not [CommentAdded or ColleagueEvent])
            foreach (var item in open.Values)
                if (item.Assignees.Any(assignee => assignee.Person == entry.Person))
                    takenOn.TryAdd(item.Step, entry.On);
        foreach (var @event in entry.Events)
            Follow(@event, entry);
    }

    private void Follow(CaseEvent @event, CaseEntry entry)
    {
        switch (@event)
        {
            case WorkItemOpened { Item: var item }:
                arrivedOn[item.Id] = entry.On;
                open[item.Id] = item with { OpenedOn = firstOpenedOn.GetValueOrDefault(item.Step, item.OpenedOn) };
                break;
            case WorkItemRedrawn redrawn:
                open[redrawn.Item.Id] = redrawn.Item;
                break;
            case WorkItemClosed closed:
                open.Remove(closed.WorkItem);
                firstOpenedOn.Remove(closed.Step);
                takenOn.Remove(closed.Step);
                break;
            case PartVoided voided:
                open.Remove(voided.WorkItem);
                break;
            case WorkItemCompleted { Next: not null } part when open.Remove(part.WorkItem, out var item):
                firstOpenedOn[part.Step] = item.OpenedOn;
                break;
            case WorkItemCompleted completed when open.Remove(completed.WorkItem, out var item):
                Complete(item, completed, entry);
                break;
            case StepCorrected { On: { } day } corrected:
                MoveCompletion(corrected.Entry, day);
                break;
            case TakenBack takenBack:
                Restore(takenBack.Before);
                foreach (var id in open.Keys)
                    done.Remove(id);
                break;
            case CaseRewound rewound:
                Restore(rewound.Before);
                break;
            case CaseReopened reopened:
                Restore(reopened.Before);
                break;
            case MigrationUndone undone:
                Restore(undone.Before);
                break;
        }
    }

    private void Restore(CaseState before) => open = before.WorkItems.ToDictionary();

    private void Complete(WorkItem item, WorkItemCompleted completed, CaseEntry entry)
    {
        firstOpenedOn.Remove(completed.Step);
        var arrival = arrivedOn.GetValueOrDefault(item.Id, item.OpenedOn);
        // both steps were entered after the fact, so only their event dates show how long this step took
        var openedOn = completed.On < item.OpenedOn && arrival <= completed.On ? arrival : item.OpenedOn;
        var returned = entry
            .Events.OfType<WorkItemOpened>()
            .Select(opened => opened.Item.Returned)
            .FirstOrDefault(candidate => candidate?.At == entry.At && candidate.From == completed.Step);
        var time = new StepTime(completed.Step, openedOn, Later(completed.On, openedOn))
        {
            TakenOn = takenOn.Remove(completed.Step, out var day) ? day : null,
            WasDoneLate = entry
                .Events.OfType<DeadlineEnded>()
                .Any(ended => ended.Of == completed.Step && ended.LateDays > 0),
            Return = returned is null ? null : new(completed.Outcome, returned.Reason),
        };
        done[item.Id] = new(time, entry.Number);
    }

    private void MoveCompletion(int entry, DateOnly day)
    {
        foreach (var (id, task) in done.Where(pair => pair.Value.Entry == entry).ToArray())
            done[id] = task with { Time = task.Time with { DoneOn = Later(day, task.Time.OpenedOn) } };
    }

    private static DateOnly Later(DateOnly first, DateOnly second) => first > second ? first : second;
}
