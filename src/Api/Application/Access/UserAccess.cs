using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Decides which acts on accounts and posts need a second person. A restricted case may name anybody, so every act that gives access to an
/// account needs one. If some people were exempt, that would reveal that they have access to no restricted case.
/// </summary>
internal static class UserAccess
{
    private static readonly Text PasswordToApprover = new(
        "Mật khẩu dùng một lần chỉ hiện cho người duyệt; người duyệt chuyển tận tay cho chủ tài khoản.",
        "Only the approver sees the one-time password. They give it to the account owner in person."
    );

    private static readonly Text MayPassToRequester = new(
        "Người đề nghị giữ chức danh có thể nhận thay việc của đồng chí này.",
        "The requester holds a post that could receive this person's tasks."
    );

    public static bool IsOwnGrant(UserAct act, AccessGuard guard) =>
        act switch
        {
            GivePost post => guard.IsOwnGrant(post.Person, post.Role),
            NoteAbsence { Substitute: { } substitute } => substitute == guard.By.Person,
            _ => false,
        };

    /// <summary>Returns null if the act widens nobody's access.</summary>
    /// <param name="cell">used as the place of a person who holds no post</param>
    public static AccessChange? ChangeOf(UserAct act, string name, OrganisationId cell, AccessGuard guard)
    {
        var isOwn = act.Person == guard.By.Person;
        var place = guard.CommonAncestor(guard.PlacesOf(act.Person).DefaultIfEmpty(cell));
        return act switch
        {
            GivePost given when isOwn || guard.Posts.Contains(given.Role) => Change(
                $"Giao chức danh cho đồng chí {name}",
                $"Assign a post to {name}",
                guard.NameOfPost(given.Role, given.Organisation),
                RequestLines.From(given.From)
            ) with
            {
                Place = given.Organisation,
            },
            EndPost ended => ChangeOfEnd(ended),
            _ when isOwn => null,
            CreateAccount => Change(
                $"Tạo tài khoản cho đồng chí {name}",
                $"Create an account for {name}",
                PostOrCell(),
                PasswordToApprover
            ),
            GiveOneTimePassword => Change(
                $"Cấp lại mật khẩu cho đồng chí {name}",
                $"Reset the password for {name}",
                PostOrCell(),
                PasswordToApprover
            ),
            EnableAccount enabled => Change(
                $"Mở lại tài khoản của đồng chí {name}",
                $"Enable {name}'s account",
                PostOrCell(),
                RequestLines.Because(enabled.Reason)
            ),
            LinkSubject { Sub: not null } link => Change(
                $"Gắn tài khoản của đồng chí {name} với tài khoản cơ quan",
                $"Link {name}'s account to an office account",
                PostOrCell(),
                new($"{link.Sub} ({link.Issuer})")
            ),
            DisableAccount disabled when MayInheritTasks(guard, place) => Change(
                $"Khóa tài khoản của đồng chí {name}",
                $"Disable {name}'s account",
                PostOrCell(),
                RequestLines.Because(disabled.Reason),
                MayPassToRequester
            ),
            NoteAbsence absence when MayInheritTasks(guard, place) => Change(
                $"Ghi đồng chí {name} vắng mặt",
                $"Record an absence for {name}",
                PostOrCell(),
                RequestLines.From(absence.From),
                RequestLines.Until(absence.To),
                MayPassToRequester
            ),
            _ => null,
        };

        AccessChange Change(string vi, string en, params Text[] lines) =>
            new(new(vi, en), [.. lines], place, [act.Person]);

        Text PostOrCell() =>
            guard.Directory.PostsOf(act.Person, guard.Today).FirstOrDefault() is { } post
                ? guard.NameOfPost(post.Role, post.Organisation)
                : guard.Directory.LabelOf(cell);

        AccessChange? ChangeOfEnd(EndPost ended)
        {
            var post = guard.Directory.AllPostsOf(act.Person).FirstOrDefault(held => held.Id == ended.Position);
            if (post is null || !guard.Posts.Contains(post.Role))
                return null;
            var lastDay = RequestLines.Changed(
                new("Ngày cuối giữ chức danh", "Last day in the post"),
                post.To is { } former ? new(former.Print()) : null,
                new(ended.To.Print())
            );
            Text[] lines = [guard.NameOfPost(post.Role, post.Organisation), lastDay];
            if (ended.To > post.To)
                return Change($"Kéo dài chức danh của đồng chí {name}", $"Extend a post held by {name}", lines);
            return !isOwn && MayInheritTasks(guard, post.Organisation)
                ? Change(
                    $"Kết thúc chức danh của đồng chí {name}",
                    $"End a post held by {name}",
                    [.. lines, MayPassToRequester]
                )
                : null;
        }
    }

    /// <summary>Describes a hand-out to many people. Returns null if it widens nobody's access.</summary>
    public static AccessChange? ChangeOf(string method, HandOuts plan, AccessGuard guard)
    {
        var posts = plan
            .NewPosts.Where(given => given.Post.Person == guard.By.Person || guard.Posts.Contains(given.Post.Role))
            .ToArray();
        var accounts = plan
            .Accounts.Where(account => method != HandOutMethods.Paper || MayInheritTasks(guard, account.Organisation))
            .ToArray();
        var workplaces = posts
            .Concat(plan.NewAddresses)
            .Select(row => (row.Post.Person, row.Post.Organisation))
            .Concat(accounts.Select(account => (account.Person, account.Organisation)))
            .DistinctBy(row => row.Person)
            .ToArray();
        var people = Array.ConvertAll(workplaces, row => row.Person);
        if (people.Length == 0)
            return null;

        var places = people.SelectMany(guard.PlacesOf).Concat(plan.NewPosts.Select(given => given.Post.Organisation));
        return new(
            new(
                $"Giao chức danh, tài khoản cho {people.Length} đồng chí",
                $"Assign posts and accounts to {Plural.Format(people.Length, "person", "people")}"
            ),
            [
                .. posts.Select(given => PostLine(given.Post, given.Name)),
                .. accounts.Select(AccountLine),
                .. plan.NewAddresses.Select(row =>
                    ContactWords.NewAddress(row.Name, plan.StoredEmailOf(row.Post.Person), row.Post.Email)
                ),
            ],
            guard.CommonAncestor(places),
            [.. people]
        )
        {
            Workplaces = [.. workplaces.Select(row => row.Organisation)],
        };

        Text PostLine(PostHolder post, string name)
        {
            var line = RequestLines.NewPost(name, post.Role, post.Organisation, guard);
            var from = RequestLines.From(post.FirstDay(guard.Directory, guard.Today));
            return post.From is null ? line : new($"{line.Vi}. {from.Vi}", $"{line.En}. {from.En}");
        }

        Text AccountLine(HandedOut account)
        {
            var post = guard.NameOfPost(account.Role, account.Organisation);
            Text delivery = method switch
            {
                HandOutMethods.Mail => new(
                    $"gửi mật khẩu đến {account.Email}",
                    $"the password is sent to {account.Email}"
                ),
                HandOutMethods.Slip => new("người duyệt in phiếu mật khẩu", "the approver prints the password"),
                HandOutMethods.Paper => new("không dùng máy", "works on paper"),
                _ => new("đăng nhập của cơ quan", "office sign-in"),
            };
            return new($"{account.Name} ({post.Vi}): {delivery.Vi}", $"{account.Name} ({post.En}): {delivery.En}");
        }
    }

    /// <summary>
    /// When somebody is removed or absent, their restricted tasks pass to other posts. The acting user must not gain them like this.
    /// </summary>
    private static bool MayInheritTasks(AccessGuard guard, OrganisationId place) =>
        guard.OwnPosts.Any(post =>
            guard.Posts.Contains(post.Role) && guard.Directory.IsWithin(place, post.Organisation, guard.Today)
        );
}
