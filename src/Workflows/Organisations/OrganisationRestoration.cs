using Procedures.Running;

namespace Procedures.Organisations;

/// <summary>Undoes a merger or a dissolution. The organisation, its children and its posts continue without a gap.</summary>
internal static class OrganisationRestoration
{
    public static OrganisationDecision Decide(RestoreOrganisation restore, Organisation ended, OrganisationFacts facts)
    {
        if (ended.Dissolved is not { } lastDay)
            return OrganisationDecision.Refuse(
                new("nothing-to-undo", "Tổ chức này đang hoạt động.", "This organisation is still active.")
            );
        if (string.IsNullOrWhiteSpace(restore.Reason))
            return OrganisationDecision.Refuse(Refusal.ForField("reason", "invalid", Refusal.ReasonMissing.Sentence));

        var directory = facts.Directory;
        var children = directory
            .ChildrenAt(ended.Id, lastDay)
            .Select(directory.Get)
            .Select(child => child with { Parents = [.. child.Parents.Select(BackFromSuccessor)] });
        var endedPosts = directory
            .AllPosts.Where(post => post.Organisation == ended.Id && post.To == lastDay)
            .ToArray();
        var reopened = endedPosts.Select(post => MemberPosts.Reopen(post, RestoredHistoryOf(post.Person)));
        var cancelledAtSuccessor = directory
            .AllPosts.Where(WasKeptAtSuccessor)
            .Select(post => post.EndedBefore(post.From));
        return new(
            null,
            [ended with { Dissolved = null, Successor = null }, .. children],
            [.. reopened, .. cancelledAtSuccessor],
            null,
            new(
                $"Bỏ việc ghi nhầm kết thúc hoạt động ngày {lastDay.Print()}. Đảng viên và chức danh trở lại; hồ sơ đã chuyển đi không tự trở lại.",
                $"The closure on {lastDay.Print()} was recorded by mistake. Members and posts are restored, "
                    + "but transferred cases are not."
            )
        );

        bool WasKeptAtSuccessor(Position post) =>
            post.Organisation == ended.Successor
            && post.From == lastDay.AddDays(1)
            && endedPosts.Any(before => before.Person == post.Person && before.Role == post.Role);

        MemberTimeline RestoredHistoryOf(PersonId holder)
        {
            MemberRow[] rows = [.. facts.RowsOfHolders.Where(row => row.Person == holder)];
            var returning = MemberHistory.LeaveSuccessor(rows, ended, facts.Now, cause: "");
            return MemberTimeline.From([.. rows, .. returning], facts.Now);
        }

        Dated<OrganisationId?> BackFromSuccessor(Dated<OrganisationId?> row) =>
            row.From == lastDay.AddDays(1) && row.Value == ended.Successor ? row with { Value = ended.Id } : row;
    }
}
