using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Who has a work item: claim, release, lend, reassign, route again.</summary>
internal sealed partial class Run
{
    private WorkItem Open(int id)
    {
        RefuseUnless(State.WorkItems.TryGetValue(id, out var item), Refusal.AlreadyDone);
        return item!;
    }

    internal Decision Claim(Claim claim)
    {
        var item = Open(claim.WorkItem);
        RightTo(item, definition.Step(item.Step));
        if (item.ClaimedBy != by.Person)
            Emit(Assigned(item.Id, "claimed", item.Assignees, by.Person, item.DelegatedBy, null));
        return Accept(Nothing);
    }

    internal Decision Release(Release release)
    {
        var item = Open(release.WorkItem);
        RefuseUnless(
            item.ClaimedBy is not null && (item.ClaimedBy == by.Person || item.DelegatedBy == by.Person),
            Refusal.NotYours
        );
        var assignees = AssigneesAfterRelease(item);
        var lender = item.ClaimedBy == by.Person ? item.DelegatedBy : by.Person;
        var isStillHis = assignees.Any(assignee => assignee.Person == lender);
        Emit(Assigned(item.Id, "released", assignees, isStillHis ? lender : null, null, null));
        return Accept(Nothing);
    }

    /// <summary>Posts may have changed hands since it was taken. Work that somebody has by name stays his.</summary>
    private ImmutableArray<Assignee> AssigneesAfterRelease(WorkItem item)
    {
        var isLent = item.DelegatedBy is { } lender && lender != item.ClaimedBy;
        var withoutBorrower = item with
        {
            Assignees = item.Assignees.RemoveAll(holder => isLent && holder.Person == item.ClaimedBy),
        };
        return item.Pending is not null || IsPlaced(withoutBorrower)
            ? withoutBorrower.Assignees
            : Assignees(definition.Step(item.Step), State.Tokens[item.Token]);
    }

    private static WorkItemAssigned Assigned(
        int item,
        string act,
        ImmutableArray<Assignee> assignees,
        PersonId? claimedBy,
        PersonId? delegatedBy,
        string? reason
    ) => new(item, act, assignees, claimedBy, delegatedBy, reason) { KeepsForm = true };

    internal Decision Lend(Delegate lend)
    {
        var item = Open(lend.WorkItem);
        RightTo(item, definition.Step(item.Step));
        RequireReason(lend.Reason);
        Emit(
            Assigned(
                item.Id,
                "delegated",
                [.. item.Assignees.Where(one => one.Person != lend.To), Colleague(item, lend.To)],
                lend.To,
                by.Person,
                lend.Reason
            )
        );
        return Accept(Nothing);
    }

    internal Decision Reassign(Reassign reassign)
    {
        var item = Open(reassign.WorkItem);
        RefuseUnless(item.InWriting is null, BeingAsked);
        var hasWork = item.Assignees.Any(one => one.Person == by.Person);
        var leads = reassign.AsLeader && LeadsHandOver(item, reassign.To);
        RefuseUnless(by.Administrator || hasWork || leads, Refusal.NotAllowed);
        RefuseUnless(
            hasWork || reassign.To != by.Person,
            Refusal.At("to", Refusal.OwnGrant.Code, Refusal.OwnGrant.Sentence)
        );
        RequireReason(reassign.Reason);
        Emit(Assigned(item.Id, "reassigned", [Colleague(item, reassign.To)], null, null, reassign.Reason));
        return Accept(Nothing);
    }

    private bool LeadsHandOver(WorkItem item, PersonId receiver)
    {
        if (
            by.Person is not { } leader
            || State.Class.IsNeedToKnow()
            || definition.Step(item.Step).Class.IsNeedToKnow()
        )
            return false;
        var tree = facts.Organisations;
        return tree.PostsOf(leader, Today)
            .Any(post => tree.Roles.May(post.Role, PostRight.Lead) && Covers(post.Organisation));

        bool Covers(OrganisationId led) =>
            item.Assignees.All(holder => tree.IsWithin(holder.Organisation, led, Today))
            && tree.PostsOf(receiver, Today).Any(post => tree.IsWithin(post.Organisation, led, Today));
    }

    private Assignee Colleague(WorkItem item, PersonId to)
    {
        if (State.Circle is not null && Excluded.Contains(to))
            RefuseUnless(false, Refusal.At("to", "involved", Refusal.Involved(NameOf(to)).Sentence));
        RefuseUnless(to != Concerned, Refusal.PersonConcerned);
        RefuseUnless(to != item.Pending?.EnteredBy, Refusal.At("to", OwnCount.Code, OwnCount.Sentence));
        RefuseUnless(
            facts.HasAccount(to),
            Refusal.At(
                "to",
                "no-account",
                new(
                    "Người này chưa có tài khoản. Đề nghị chọn người khác.",
                    "This person has no account. Choose somebody else."
                )
            )
        );
        var first = item.Assignees[0];
        return new Assignee(
            to,
            facts.Organisations.NameOf(to) ?? facts.Member(to, Today)?.Name ?? "",
            first.Role,
            first.Organisation,
            Holder.Colleague
        );
    }

    /// <summary>
    /// Posts changed hands, somebody is away or back, the tree changed: open work finds its people again. What somebody has taken stays with him while
    /// he holds the right by which he took it, away or not; what a leader gave to a colleague by name stays with the colleague.
    /// </summary>
    internal Decision RerouteWork(RerouteWork reroute)
    {
        // whose cell has ended goes on where its members went
        if (facts.Organisations.SuccessorAt(State.Organisation, Today) is { } successor)
        {
            if (EndedWithItsOrganisation())
                Finish(PeriodEnds.OutOfScope, withdrawn: false);
            else if (IsOwedToCampaign)
                return LeaveScope(new LeaveScope(reroute.Reason) { By = by });
            else
                Relocate(successor, reroute.Reason, Today);
            return Accept(Nothing);
        }
        if (reroute.Moved && MovedAway() is { } cell && FollowsTo(cell, reroute.Reason))
            return Accept(Nothing);
        FollowPeople(reroute.Reason);
        KeepTakeBack();
        return Accept(Nothing);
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
        if (item.ClaimedBy is null && IsPlaced(item))
            return;
        var assignees = Assignees(step, State.Tokens[item.Token]);
        if (item.ClaimedBy is { } taker ? StillMay(taker, item, assignees) : assignees.SequenceEqual(item.Assignees))
            return;
        Emit(Assigned(item.Id, "rerouted", assignees, null, null, reason));
        FollowSheet(item);
    }

    /// <summary>A campaign still waits for this organisation. After a merger it waits for the successor's own case alone.</summary>
    private bool IsOwedToCampaign =>
        State is { Subject.Kind: Subject.OrganisationKind, Parent: { Progress.Done: null } or { Progress: null } };

    /// <summary>Given to a colleague by name who can still sign in, not routed by post.</summary>
    private bool IsPlaced(WorkItem item) =>
        item.Assignees.Any(one => one.How == Holder.Colleague && facts.HasAccount(one.Person));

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

    internal Decision Comment(AddComment comment)
    {
        RefuseUnless(
            !string.IsNullOrWhiteSpace(comment.Text),
            Refusal.At("text", "invalid", new("Đề nghị viết ý kiến.", "Write the comment."))
        );
        Emit(new CommentAdded(comment.Text.Trim()));
        return Accept(Nothing);
    }
}
