using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Open work follows the posts, the absences and the tree.</summary>
internal sealed class WorkRerouting(Run run) : RunPart(run)
{
    /// <summary>
    /// Posts changed hands, somebody is away or back, the tree changed: open work finds its people again. What somebody has taken stays with him while
    /// he holds the right by which he took it, away or not; what a leader gave to a colleague by name stays with the colleague.
    /// </summary>
    internal Decision RerouteWork(RerouteWork reroute)
    {
        if (Run.Moves.FollowMerger(reroute.Reason))
            return Accept(Nothing);
        if (reroute.Moved && Run.Moves.MovedAway() is { } cell && Run.Moves.FollowsTo(cell, reroute.Reason))
            return Accept(Nothing);
        Run.Disturbances.FollowPeople(reroute.Reason);
        Run.TakingBack.KeepTakeBack();
        return Accept(Nothing);
    }

    internal void FollowHolders(WorkItem item, string reason)
    {
        var step = Definition.Step(item.Step);
        foreach (var @event in step.FollowRoll(new StepContext(Run, step, item)))
            Emit(@event);
        var assignees = item.ClaimedBy is null
            ? Run.Routing.HoldersAndColleagues(item)
            : Run.Routing.HoldersToday(item);
        if (item.ClaimedBy is { } taker && StillMay(taker, item, assignees))
            DropLeavers(item, assignees, reason);
        else if (item.ClaimedBy is not null || !assignees.SequenceEqual(item.Assignees))
        {
            Emit(Assignment.Assigned(item.Id, "rerouted", assignees, null, null, reason));
            Run.SharedSheets.FollowSheet(item);
        }
    }

    /// <summary>Taken work stays with its taker. Of those beside him, it drops whoever has lost both his post and his account.</summary>
    private void DropLeavers(WorkItem item, ImmutableArray<Assignee> holdersToday, string reason)
    {
        var staying = item.Assignees.RemoveAll(HasLeft);
        if (staying.Length < item.Assignees.Length)
            Emit(Assignment.Assigned(item.Id, "rerouted", staying, item.ClaimedBy, item.DelegatedBy, reason));

        bool HasLeft(Assignee assignee) =>
            assignee.Person != item.ClaimedBy
            && holdersToday.All(holder => holder.Person != assignee.Person)
            && !Facts.HasAccount(assignee.Person);
    }

    /// <summary>Whether who has taken a work item still holds the right by which he took it. A substitute's ends with the absence.</summary>
    private bool StillMay(PersonId taker, WorkItem item, ImmutableArray<Assignee> assignees)
    {
        if (assignees.Any(assignee => assignee.Person == taker))
            return true;
        if (item.DelegatedBy is { } lender)
            return Facts.HasAccount(taker) && StillMay(lender, item with { DelegatedBy = null }, assignees);
        return item.Assignees.FirstOrDefault(assignee => assignee.Person == taker) switch
        {
            { How: Holder.Colleague } => Facts.HasAccount(taker),
            { How: Holder.AsSubstitute } => false,
            // a person of the case who is away is named by it all the same
            { How: Routing.AsPerson } => Facts.Organisations.IsAbsent(taker, Today) && Facts.HasAccount(taker),
            { } through => Facts
                .Organisations.PostsOf(taker, Today)
                .Any(post => post.Role == through.Role && post.Organisation == through.Organisation),
            // an officer enters it on behalf of people without an account
            null => Run.Routing.PlaceOf("grassroots") is { } grassroots
                && Facts.Organisations.PostsOf(taker, Today).Any(post => post.Organisation == grassroots),
        };
    }
}
