using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Who has a work item: claim, release, lend, reassign.</summary>
internal sealed partial class Run
{
    private static readonly Refusal RunsByItself = new(
        "runs-by-itself",
        "Bước này tự chạy và chỉ chờ các hồ sơ khác, nên không giao cho ai được.",
        "This step runs by itself and only waits for other cases, so nobody can be given it."
    );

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
        return item.Pending is null ? HoldersAndColleagues(withoutBorrower) : withoutBorrower.Assignees;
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
        RefuseUnless(!definition.Step(item.Step).IsUnattended, RunsByItself);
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
        var first = item.Assignees.FirstOrDefault();
        return new Assignee(
            to,
            facts.Organisations.NameOf(to) ?? facts.Member(to, Today)?.Name ?? "",
            first?.Role ?? Roles.OrganisationOfficer,
            first?.Organisation ?? State.Organisation,
            Holder.Colleague
        );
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
