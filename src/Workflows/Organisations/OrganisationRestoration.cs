using Procedures.Running;

namespace Procedures.Organisations;

/// <summary>Undoes a merger or a dissolution: the organisation, what hung below it and its posts go on without a gap.</summary>
internal static class OrganisationRestoration
{
    public static OrganisationDecision Decide(
        RestoreOrganisation restore,
        Organisation ended,
        OrganisationDirectory directory
    )
    {
        if (ended.Dissolved is not { } lastDay)
            return OrganisationDecision.No(
                new("nothing-to-undo", "Tổ chức này đang hoạt động.", "This organisation has not ended.")
            );
        if (string.IsNullOrWhiteSpace(restore.Reason))
            return OrganisationDecision.No(Refusal.At("reason", "invalid", Refusal.ReasonMissing.Sentence));

        var children = directory
            .ChildrenAt(ended.Id, lastDay)
            .Select(directory.Get)
            .Select(child => child with { Parents = [.. child.Parents.Select(BackFromSuccessor)] });
        var posts = directory
            .AllPosts.Where(post => post.Organisation == ended.Id && post.To == lastDay)
            .Select(post => post with { To = null });
        return new(
            null,
            [ended with { Dissolved = null, Successor = null }, .. children],
            [.. posts],
            null,
            new(
                $"Bỏ việc ghi nhầm kết thúc hoạt động ngày {lastDay:dd/MM/yyyy}. Đảng viên và chức danh trở lại; hồ sơ đã chuyển đi không tự trở lại.",
                $"The end of {lastDay:dd/MM/yyyy} was noted by mistake. Members and posts come back; cases that went along do not."
            )
        );

        Dated<OrganisationId?> BackFromSuccessor(Dated<OrganisationId?> row) =>
            row.From == lastDay.AddDays(1) && row.Value == ended.Successor ? row with { Value = ended.Id } : row;
    }
}
