using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Claims, releases, delegates and reassigns tasks. It also adds comments to the case.</summary>
internal sealed class Assignment(Run run) : RunPart(run)
{
    internal Decision Claim(Claim claim)
    {
        var item = Run.WorkItems.Require(claim.WorkItem);
        Run.Rights.RequireRightTo(item, Definition.Step(item.Step));
        if (item.ClaimedBy != By.Person)
            Emit(Assigned(item.Id, "claimed", item.Assignees, By.Person, item.DelegatedBy, null));
        return Accept(Nothing);
    }

    internal Decision Release(Release release)
    {
        var item = Run.WorkItems.Require(release.WorkItem);
        RefuseUnless(
            item.ClaimedBy is not null && (item.ClaimedBy == By.Person || item.DelegatedBy == By.Person),
            Refusal.NotYours
        );
        var assignees = AssigneesAfterRelease(item);
        var delegator = item.ClaimedBy == By.Person ? item.DelegatedBy : By.Person;
        var isStillAssigned = assignees.Any(assignee => assignee.Person == delegator);
        Emit(Assigned(item.Id, "released", assignees, isStillAssigned ? delegator : null, null, null));
        return Accept(Nothing);
    }

    /// <summary>
    /// Finds the assignees again, because posts may have changed since the work was claimed. Work given to somebody by
    /// name stays with that person.
    /// </summary>
    private ImmutableArray<Assignee> AssigneesAfterRelease(WorkItem item)
    {
        var isDelegated = item.DelegatedBy is { } delegator && delegator != item.ClaimedBy;
        var withoutDelegate = item with
        {
            Assignees = item.Assignees.RemoveAll(assignee => isDelegated && assignee.Person == item.ClaimedBy),
        };
        return item.Pending is null ? Run.Routing.AssigneesWithColleagues(withoutDelegate) : withoutDelegate.Assignees;
    }

    internal static WorkItemAssigned Assigned(
        int item,
        string act,
        ImmutableArray<Assignee> assignees,
        PersonId? claimedBy,
        PersonId? delegatedBy,
        string? reason
    ) => new(item, act, assignees, claimedBy, delegatedBy, reason) { KeepsForm = true };

    internal Decision DelegateTask(Delegate delegation)
    {
        var item = Run.WorkItems.Require(delegation.WorkItem);
        Run.Rights.RequireRightTo(item, Definition.Step(item.Step));
        RequireReason(delegation.Reason);
        Emit(
            Assigned(
                item.Id,
                "delegated",
                [
                    .. item.Assignees.Where(assignee => assignee.Person != delegation.To),
                    RequireAssignable(item, delegation.To),
                ],
                delegation.To,
                By.Person,
                delegation.Reason
            )
        );
        return Accept(Nothing);
    }

    internal Decision Reassign(Reassign reassign)
    {
        var item = Run.WorkItems.Require(reassign.WorkItem);
        if (Run.Disturbances.RefusalToHandOver(item) is { } refusal)
            throw new RefusedException(refusal);
        var hasWork = item.Assignees.Any(assignee => assignee.Person == By.Person);
        var isLeader = reassign.AsLeader && CanReassignAsLeader(item, reassign.To);
        RefuseUnless(By.Administrator || hasWork || isLeader, Refusal.NotAllowed);
        RefuseUnless(
            hasWork || reassign.To != By.Person,
            Refusal.ForField("to", Refusal.OwnGrant.Code, Refusal.OwnGrant.Sentence)
        );
        RequireReason(reassign.Reason);
        Emit(Assigned(item.Id, "reassigned", [RequireAssignable(item, reassign.To)], null, null, reassign.Reason));
        return Accept(Nothing);
    }

    private bool CanReassignAsLeader(WorkItem item, PersonId receiver)
    {
        if (
            By.Person is not { } leader
            || State.Class.IsNeedToKnow()
            || Definition.Step(item.Step).Class.IsNeedToKnow()
        )
            return false;
        var tree = Facts.Organisations;
        return tree.PostsOf(leader, Today)
            .Any(post => tree.Roles.May(post.Role, PostRight.Lead) && Covers(post.Organisation));

        bool Covers(OrganisationId led) =>
            item.Assignees.All(assignee => tree.IsWithin(assignee.Organisation, led, Today))
            && tree.PostsOf(receiver, Today).Any(post => tree.IsWithin(post.Organisation, led, Today));
    }

    internal Assignee RequireAssignable(WorkItem item, PersonId to)
    {
        if (State.Circle is not null && Run.Involvement.Excluded.Contains(to))
            throw new RefusedException(
                Refusal.ForField("to", "involved", Refusal.Involved(Run.Names.NameOf(to)).Sentence)
            );
        RefuseUnless(to != Concerned, Refusal.PersonConcerned);
        RefuseUnless(
            to != item.Pending?.EnteredBy,
            Refusal.ForField(
                "to",
                Confirmations.CannotConfirmOwnCount.Code,
                Confirmations.CannotConfirmOwnCount.Sentence
            )
        );
        RefuseUnless(
            Facts.HasAccount(to),
            Refusal.ForField(
                "to",
                "no-account",
                new(
                    "Người này chưa có tài khoản. Đề nghị chọn người khác.",
                    "This person has no account. Choose somebody else."
                )
            )
        );
        var first = item.Assignees.FirstOrDefault();
        return Run.Routing.NewAssignee(
            to,
            Facts.Organisations.NameOf(to) ?? Facts.Member(to, Today)?.Name ?? "",
            Roles.PostOf(first?.Role ?? Roles.OrganisationOfficer),
            first?.Organisation ?? State.Organisation,
            Holder.Colleague
        );
    }

    internal Decision Comment(AddComment comment)
    {
        RefuseUnless(
            !string.IsNullOrWhiteSpace(comment.Text),
            Refusal.Invalid("text", "Đề nghị viết ý kiến.", "Enter a comment.")
        );
        Emit(new CommentAdded(comment.Text.Trim()));
        return Accept(Nothing);
    }
}
