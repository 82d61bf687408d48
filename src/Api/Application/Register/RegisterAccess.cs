using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Register;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>Which changes of the register need a second person, whether they are typed or imported.</summary>
internal static class RegisterAccess
{
    /// <summary>Returns null if the change widens nobody's access.</summary>
    /// <param name="after">null: posts and tree stay as they are</param>
    /// <param name="addresses">new email addresses of people who have an account</param>
    public static AccessChange? ChangeOf(
        Text title,
        OrganisationDirectory before,
        OrganisationDirectory? after,
        AccessGuard guard,
        params AccountAddress[] addresses
    )
    {
        // Maintaining the tree within their own area is an organisation officer's job, and it gives them no new access.
        var mayGain =
            after is not null
            && (guard.By.Administrator || guard.OwnPosts.Any(post => guard.Posts.Oversees(post.Role)));
        Position[] posts = mayGain ? [.. guard.Posts.FindGainedPosts(before, after!, guard.Today)] : [];
        Text[] moves = mayGain ? [.. DescribeMoves(before, after!)] : [];
        // this decides who approves for the whole installation, so nobody changes it alone
        if (after is not null && after.OfficeAt(guard.Today) is var office && office != before.OfficeAt(guard.Today))
            moves = [.. moves, DescribeHighestOffice(after.LabelOf(office))];
        if (posts.Length + moves.Length + addresses.Length == 0)
            return null;

        var places = addresses
            .SelectMany(address => guard.PlacesOf(address.Person).DefaultIfEmpty(address.Cell))
            .Concat(posts.Select(post => post.Organisation));
        return new(
            title,
            [
                .. moves,
                .. posts.Select(post => RequestLines.NewPost(post.Name, post.Role, post.Organisation, guard)),
                .. addresses.Select(address =>
                    RequestLines.Changed(
                        new($"{address.Name}, thư điện tử", $"{address.Name}, email address"),
                        address.Former is null ? null : new(address.Former),
                        new(address.Email)
                    )
                ),
            ],
            moves.Length > 0 ? before.Root : guard.CommonAncestor(places),
            [.. posts.Select(post => post.Person).Union(addresses.Select(address => address.Person))]
        );
    }

    public static VoteImpact ImpactOf(
        MemberAct act,
        MemberRecord record,
        MemberFacts facts,
        MemberDecision decision,
        FirstLists firstLists,
        AccessGuard guard
    )
    {
        var cellChanges = VoteBaseChange.ListForMember(
            facts.History,
            decision.Added,
            facts.Directory,
            facts.Now,
            firstLists
        );
        var seatChanges = VoteBaseChange.ListForSeats(decision.Seats, facts.Directory);
        var title = TitleOf(act, new(record.Name));
        // an approver must not approve a change of their own record; other members are not notified
        var isApprover = facts
            .Directory.PostsOf(act.Person, guard.Today)
            .Any(post => GuardedPosts.CanApprove(post.Role));
        return new(title, VoteBaseChange.Earliest([.. cellChanges, .. seatChanges]))
        {
            Lines =
            [
                new($"{record.Name}. {decision.Detail.Vi}", $"{record.Name}. {decision.Detail.En}"),
                .. GroundsOf(act),
            ],
            Concerned = isApprover ? [act.Person] : [],
        };
    }

    public static VoteImpact ImpactOf(
        OrganisationAct act,
        Text detail,
        OrganisationDirectory before,
        OrganisationDirectory after
    )
    {
        var name = before.Find(act.Organisation) is { } found ? new Text(found.Name, found.NameEn) : detail;
        return new(TitleOf(act, name), VoteBaseChange.ListForTree(before, after))
        {
            Lines = [detail, .. GroundsOf(act)],
        };
    }

    /// <summary>Names only the kind of change, because the title also appears in emails.</summary>
    private static Text TitleOf(RegisterAct act, Text name)
    {
        Text change = act switch
        {
            AddMember or FoundOrganisation => new("Thêm vào sổ", "Add to the register"),
            MoveMember => new("Chuyển chi bộ", "Move to another cell"),
            RecogniseMember => new("Ghi công nhận chính thức", "Record full membership"),
            EndMember => new("Ghi thôi sinh hoạt", "Record the end of membership"),
            AmendMember => new("Đính chính quá trình sinh hoạt", "Correct the membership history"),
            RemoveMember => new("Xóa bản ghi nhầm", "Remove a mistaken record"),
            MoveOrganisation => new("Đổi cấp trên", "Change the parent organisation"),
            EndOrganisation => new("Giải thể, sáp nhập", "Dissolve or merge"),
            RestoreOrganisation => new("Khôi phục", "Restore"),
            _ => new("Sửa thông tin", "Change the details"),
        };
        return new($"{change.Vi}: {name.Vi}", $"{change.En}: {name.En}");
    }

    private static IEnumerable<Text> GroundsOf(RegisterAct act)
    {
        if (act.On is { } paper)
            yield return new($"Theo quyết định {paper}", $"By decision {paper}");
        if (act.Why is { } reason)
            yield return RequestLines.Because(reason);
    }

    /// <summary>The restricted cases of an organisation go to other people when its place in the tree changes.</summary>
    private static IEnumerable<Text> DescribeMoves(OrganisationDirectory before, OrganisationDirectory after)
    {
        foreach (var updated in after.All)
        {
            if (before.Find(updated.Id) is not { } old)
                continue;
            if (updated.Successor != old.Successor && updated.Successor is { } into)
                yield return new(
                    $"{updated.Name} sáp nhập vào {after.NameOf(into)}",
                    $"{updated.NameEn} merges into {after.LabelOf(into).En}"
                );
            var formerParent = old.Parents[^1].Value ?? before.Root;
            if (Differ(old.Parents, updated.Parents) && updated.Parents[^1].Value is { } parent)
                yield return new(
                    $"{updated.Name} trực thuộc {after.NameOf(parent)} (trước: {before.NameOf(formerParent)})",
                    $"{updated.NameEn} moves under {after.LabelOf(parent).En} (before: {before.LabelOf(formerParent).En})"
                );
            if (Differ(old.Types, updated.Types) && updated.Types[^1].Value is var type)
                yield return new(
                    $"{updated.Name} đổi loại: {OrganisationTypes.NameOf(old.Types[^1].Value)} → {OrganisationTypes.NameOf(type)}",
                    $"{updated.NameEn} changes type: {OrganisationTypes.LabelOf(old.Types[^1].Value).En} → {OrganisationTypes.LabelOf(type).En}"
                );
        }
    }

    private static Text DescribeHighestOffice(Text name) =>
        new(
            $"{name.Vi} là cấp cao nhất dùng hệ thống, và duyệt các đề nghị chung",
            $"{name.En} becomes the highest office in the system, and approves the requests that concern everybody"
        );

    private static bool Differ<T>(IEnumerable<Dated<T>> old, IEnumerable<Dated<T>> updated) =>
        !old.Select(period => period.Value).SequenceEqual(updated.Select(period => period.Value));
}
