using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>An open task that an entry gives to other people.</summary>
internal sealed record MovedTask(WorkItem Before, WorkItem After)
{
    public IEnumerable<PersonId> GainedBy => PeopleOf(After).Except(PeopleOf(Before));

    /// <summary>Somebody who only shared the task in a queue does not lose it when a colleague takes it.</summary>
    public IEnumerable<PersonId> LostBy =>
        PeopleOf(Before)
            .Except(PeopleOf(After))
            .Where(person => person == Before.ClaimedBy || After.Assignees.All(other => other.Person != person));

    public static IEnumerable<MovedTask> List(CaseEntry entry, CaseState before, CaseState after) =>
        from id in entry.Events.OfKind<WorkItemAssigned>().Select(assigned => assigned.WorkItem).Distinct()
        where before.WorkItems.ContainsKey(id) && after.WorkItems.ContainsKey(id)
        let task = new MovedTask(before.WorkItems[id], after.WorkItems[id])
        where task.GainedBy.Any() || task.LostBy.Any()
        select task;

    private static IEnumerable<PersonId> PeopleOf(WorkItem item) =>
        item.ClaimedBy is { } claimant ? [claimant] : item.Assignees.Select(assignee => assignee.Person);
}
