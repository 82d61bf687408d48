using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Open work follows the posts, the absences and the tree.</summary>
internal sealed partial class Run
{
    /// <summary>
    /// Posts changed hands, somebody is away or back, the tree changed: open work finds its people again. What somebody has taken stays with him while
    /// he holds the right by which he took it, away or not; what a leader gave to a colleague by name stays with the colleague.
    /// </summary>
    internal Decision RerouteWork(RerouteWork reroute)
    {
        if (FollowMerger(reroute.Reason))
            return Accept(Nothing);
        if (reroute.Moved && MovedAway() is { } cell && FollowsTo(cell, reroute.Reason))
            return Accept(Nothing);
        FollowPeople(reroute.Reason);
        KeepTakeBack();
        return Accept(Nothing);
    }

    /// <summary>A case of a merged organisation goes on where the members went, or ends. False: there was no merger.</summary>
    private bool FollowMerger(string reason)
    {
        if (facts.Organisations.SuccessorAt(State.Organisation, Today) is not { } successor)
            return false;
        if (EndedWithItsOrganisation())
            Finish(PeriodEnds.OutOfScope, withdrawn: false);
        else if (IsOwedToCampaign)
            EndOutOfScope(reason);
        else
            Relocate(successor, reason, Today, HoldersToday);
        return true;
    }

    private void FollowPeople(string reason)
    {
        foreach (var item in State.WorkItems.Values.Where(open => State.Waits(open.Id)))
        {
            if (item.Pending is not null)
                FollowSecondPerson(item);
            else if (item.InWriting is not null)
                FollowAskedMembers(item);
            else
                FollowHolders(item, reason);
        }
    }

    private void FollowHolders(WorkItem item, string reason)
    {
        var step = definition.Step(item.Step);
        foreach (var told in step.FollowRoll(new Look(this, step, item)))
            Emit(told);
        var assignees = item.ClaimedBy is null ? HoldersAndColleagues(item) : HoldersToday(item);
        if (item.ClaimedBy is { } taker && StillMay(taker, item, assignees))
            DropLeavers(item, assignees, reason);
        else if (item.ClaimedBy is not null || !assignees.SequenceEqual(item.Assignees))
        {
            Emit(Assigned(item.Id, "rerouted", assignees, null, null, reason));
            FollowSheet(item);
        }
    }

    /// <summary>Taken work stays with its taker. Of those beside him, it drops whoever has lost both his post and his account.</summary>
    private void DropLeavers(WorkItem item, ImmutableArray<Assignee> holdersToday, string reason)
    {
        var staying = item.Assignees.RemoveAll(HasLeft);
        if (staying.Length < item.Assignees.Length)
            Emit(Assigned(item.Id, "rerouted", staying, item.ClaimedBy, item.DelegatedBy, reason));

        bool HasLeft(Assignee assignee) =>
            assignee.Person != item.ClaimedBy
            && holdersToday.All(holder => holder.Person != assignee.Person)
            && !facts.HasAccount(assignee.Person);
    }

    /// <summary>A campaign still waits for this organisation. After a merger it waits for the successor's own case alone.</summary>
    private bool IsOwedToCampaign =>
        State is { Subject.Kind: Subject.OrganisationKind, Parent: { Progress.Done: null } or { Progress: null } };

    /// <summary>A colleague who got the work by name keeps it while he can sign in. Those who have it beside him follow their posts.</summary>
    private ImmutableArray<Assignee> HoldersAndColleagues(WorkItem item)
    {
        var named = item.Assignees.RemoveAll(holder => holder.How != Holder.Colleague);
        var colleagues = named.RemoveAll(colleague => !facts.HasAccount(colleague.Person));
        var isTheirsAlone = !colleagues.IsEmpty && named.Length == item.Assignees.Length;
        if (isTheirsAlone)
            return colleagues;
        var holders = HoldersToday(item).ExceptBy(colleagues.Select(one => one.Person), holder => holder.Person);
        return [.. holders, .. colleagues];
    }

    /// <exception cref="RuleFaultException">the rules name nobody</exception>
    private ImmutableArray<Assignee> HoldersByRules(WorkItem item) =>
        Assignees(definition.Step(item.Step), State.Tokens[item.Token]);

    /// <summary>Where the rules name nobody, open work stays with those who have it.</summary>
    private ImmutableArray<Assignee> HoldersToday(WorkItem item)
    {
        try
        {
            return HoldersByRules(item);
        }
        catch (RuleFaultException)
        {
            var staying = item.Assignees.RemoveAll(holder => !facts.HasAccount(holder.Person));
            return staying.IsEmpty ? LastResort(definition.Step(item.Step)) : staying;
        }
    }

    /// <summary>Whether who has taken a work item still holds the right by which he took it. A substitute's ends with the absence.</summary>
    private bool StillMay(PersonId taker, WorkItem item, ImmutableArray<Assignee> assignees)
    {
        if (assignees.Any(one => one.Person == taker))
            return true;
        if (item.DelegatedBy is { } lender)
            return facts.HasAccount(taker) && StillMay(lender, item with { DelegatedBy = null }, assignees);
        return item.Assignees.FirstOrDefault(one => one.Person == taker) switch
        {
            { How: Holder.Colleague } => facts.HasAccount(taker),
            { How: Holder.AsSubstitute } => false,
            // a person of the case who is away is named by it all the same
            { How: AsPerson } => facts.Organisations.IsAbsent(taker, Today) && facts.HasAccount(taker),
            { } through => facts
                .Organisations.PostsOf(taker, Today)
                .Any(post => post.Role == through.Role && post.Organisation == through.Organisation),
            // an officer enters it on behalf of people without an account
            null => PlaceOf("grassroots") is { } grassroots
                && facts.Organisations.PostsOf(taker, Today).Any(post => post.Organisation == grassroots),
        };
    }
}
