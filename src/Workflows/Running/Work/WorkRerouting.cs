using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Reassigns open work when posts, absences or the tree change.</summary>
internal sealed class WorkRerouting(Run run) : RunPart(run)
{
    /// <summary>
    /// Finds the assignees of open work again after posts, absences or the tree have changed. Claimed work stays with
    /// its claimant, even during an absence, while the claimant holds the right by which it was claimed. Work that a
    /// leader gave to a colleague by name stays with that colleague.
    /// </summary>
    internal Decision RerouteWork(RerouteWork reroute)
    {
        if (Run.Moves.FollowMerger(reroute.Reason))
            return Accept(Nothing);
        if (reroute.Moved && Run.Moves.NewCellOfSubject() is { } cell && Run.Moves.TryFollowTo(cell, reroute.Reason))
            return Accept(Nothing);
        Run.Disturbances.FollowPeople(reroute.Reason);
        Run.TakingBack.PreserveUndo();
        return Accept(Nothing);
    }

    internal void UpdateAssignees(WorkItem item, string reason)
    {
        var step = Definition.Step(item.Step);
        foreach (var @event in step.FollowRoll(new StepContext(Run, step, item)))
            Emit(@event);
        var assignees = item.ClaimedBy is null
            ? Run.Routing.AssigneesWithColleagues(item)
            : Run.Routing.AssigneesToday(item);
        if (item.ClaimedBy is { } claimant && CanKeepClaim(claimant, item, assignees))
            KeepClaim(item, assignees, reason);
        else if (item.ClaimedBy is not null || !assignees.SequenceEqual(item.Assignees))
        {
            Emit(Assignment.Assigned(item.Id, "rerouted", assignees, null, null, reason));
            Run.SharedSheets.FollowSheet(item);
        }
    }

    /// <summary>
    /// Keeps claimed work with its claimant, and drops the other assignees who have lost both their post and their account.
    /// An assignee who has changed posts keeps the work under the new one.
    /// </summary>
    private void KeepClaim(WorkItem item, ImmutableArray<Assignee> holdersToday, string reason)
    {
        ImmutableArray<Assignee> staying = [.. item.Assignees.RemoveAll(HasLeft).Select(UnderCurrentPost)];
        if (!staying.SequenceEqual(item.Assignees))
            Emit(Assignment.Assigned(item.Id, "rerouted", staying, item.ClaimedBy, item.DelegatedBy, reason));

        Assignee UnderCurrentPost(Assignee assignee) =>
            Run.Routing.HasLostPost(assignee)
                ? holdersToday.FirstOrDefault(holder => holder.Person == assignee.Person, assignee)
                : assignee;

        bool HasLeft(Assignee assignee) =>
            assignee.Person != item.ClaimedBy
            && holdersToday.All(holder => holder.Person != assignee.Person)
            && !Facts.HasAccount(assignee.Person);
    }

    /// <summary>
    /// Whether the claimant still holds the right by which the work item was claimed. A substitute's right ends with the absence.
    /// </summary>
    private bool CanKeepClaim(PersonId claimant, WorkItem item, ImmutableArray<Assignee> assignees)
    {
        if (item.ClaimedBy == claimant && Facts.Organisations.WithoutAccount.Contains(claimant))
            return false;
        if (assignees.Any(assignee => assignee.Person == claimant))
            return true;
        var claimantAssignee = item.Assignees.FirstOrDefault(assignee => assignee.Person == claimant);
        if (claimantAssignee is not null && Run.Routing.HasLostPost(claimantAssignee))
            return false;
        if (item.DelegatedBy is { } delegator)
            return Facts.HasAccount(claimant) && CanKeepClaim(delegator, item with { DelegatedBy = null }, assignees);
        return claimantAssignee switch
        {
            { How: Holder.Colleague } => Facts.HasAccount(claimant),
            { How: Holder.AsSubstitute } => false,
            // a person whom the case names keeps the work while absent
            { How: Routing.AsPerson } => Facts.Organisations.IsAbsent(claimant, Today) && Facts.HasAccount(claimant),
            { } through => Facts
                .Organisations.PostsOf(claimant, Today)
                .Any(post => post.Role == through.Role && post.Organisation == through.Organisation),
            // an officer enters it on behalf of people without an account
            null => Run.Routing.PlaceOf("grassroots") is { } grassroots
                && Facts.Organisations.PostsOf(claimant, Today).Any(post => post.Organisation == grassroots),
        };
    }
}
