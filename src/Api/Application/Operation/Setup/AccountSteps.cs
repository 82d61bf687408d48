using Procedures.Api.Application.Access;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>The steps of the initial setup in which people get their posts, seats and accounts.</summary>
[Singleton]
public sealed class AccountSteps(
    PostQueries posts,
    TwoPersonRule twoPersonRule,
    ContactStore contacts,
    AccountStore accounts,
    GapQueries gaps
)
{
    /// <summary>
    /// The step for the two approvers. Once they have chosen a password, the two-person rule applies, and each new
    /// account needs one of them.
    /// </summary>
    internal async Task<SetupStepView> ApproversStepAsync(ViewContext context)
    {
        var approvers = await twoPersonRule.OfficeApproversAsync();
        string[] activeNames = [.. approvers.Where(approver => approver.IsAble).Select(approver => approver.Post.Name)];
        var isDone = activeNames.Length >= TwoPersonRule.ApproversNeeded;
        if (
            !isDone
            && await NamesWithoutPasswordAsync(approvers.Select(approver => approver.Post), activeNames.Length)
                is { } awaitedNames
        )
            return new(
                "approvers",
                context.Say("Hai người duyệt quyền", "The two approvers"),
                context.Say(
                    $"Đã cấp tài khoản; chờ {awaitedNames} đặt mật khẩu",
                    $"The accounts exist. Waiting for {awaitedNames} to set a password"
                ),
                Done: false,
                "/administration/approvers",
                context.Say("Xem hai tài khoản", "View both accounts"),
                "5"
            );
        return new(
            "approvers",
            context.Say("Hai người duyệt quyền", "The two approvers"),
            isDone
                ? string.Join(", ", activeNames)
                : context.Say(
                    "Bí thư và chủ nhiệm ủy ban kiểm tra: cấp tài khoản cho cả hai cùng lúc, rồi mỗi người đặt mật khẩu",
                    "Create accounts for the secretary and the head of inspection together, then "
                        + "ask each to set a password"
                ),
            isDone,
            "/administration/approvers",
            context.Say("Cấp tài khoản cho hai đồng chí", "Create both accounts"),
            "5"
        );
    }

    /// <summary>Names the approvers who still have a one-time password. Null if accounts are missing too.</summary>
    private async Task<string?> NamesWithoutPasswordAsync(IEnumerable<Position> posts, int activeCount)
    {
        var approverAccounts = await accounts.ListByPeopleAsync([.. posts.Select(post => post.Person)]);
        string[] names =
        [
            .. approverAccounts
                .Values.Where(account => account is { Enabled: true, OneTime: true })
                .Select(account => account.Name),
        ];
        return activeCount + names.Length >= TwoPersonRule.ApproversNeeded ? string.Join(", ", names) : null;
    }

    internal async Task<SetupStepView> PostsStepAsync(ViewContext context, bool hasMembers)
    {
        var page = await posts.ListAsync(context.Viewer, new PostQuery(), context.Language);
        var ready = context.Number(page.All - page.Open);
        var all = context.Number(page.All);
        return new(
            "posts",
            context.Say("Chức danh, tài khoản", "Posts and accounts"),
            !hasMembers
                ? context.Say(
                    "Ai là bí thư, cán bộ tổ chức của từng đơn vị",
                    "The secretary and organisation officer for each unit"
                )
                : context.Say(
                    $"{ready}/{all} chức danh đã có người và tài khoản",
                    $"{ready} of {all} posts are filled by someone with an account"
                ),
            hasMembers && HasCellSecretary(context),
            context.Organisations.StandaloneAt(context.Today) is { } committee
                ? $"/administration/posts/unit?organisation={committee}"
                : "/administration/posts/unit",
            context.Say("Giao chức danh, tài khoản", "Assign posts and accounts"),
            "8–60"
        );
    }

    /// <summary>An office may begin with one cell. The prerequisites list the posts that are still vacant.</summary>
    private static bool HasCellSecretary(ViewContext context) =>
        context.Organisations.AllPosts.Any(post =>
            post.Role == Roles.CellSecretary
            && post.Covers(context.Today)
            && !context.Organisations.WithoutAccount.Contains(post.Person)
        );

    internal async Task<SetupStepView> GapsStepAsync(ViewContext context, bool hasMembers)
    {
        var blocking = (await gaps.FindForTodayAsync()).Count(gap => gap.Kind.Blocks);
        return new(
            "gaps",
            context.Say("Cấp ủy viên, những gì còn thiếu", "Committee members and missing information"),
            blocking > 0
                ? context.Say(
                    $"{blocking} chỗ thiếu sẽ làm hồ sơ dừng lại",
                    $"{Plural.Format(blocking, "gap")} would block cases"
                )
                : context.Say("Những gì quy trình cần ở từng đơn vị", "What the procedures need in each unit"),
            Done: hasMembers && blocking == 0,
            "/administration/rollout#gaps",
            context.Say("Xem những gì còn thiếu", "See what is missing"),
            "5–30"
        );
    }

    /// <summary>What the accounts still lack. These steps are listed only while they are open.</summary>
    internal async Task<List<SetupStepView>> RemainingStepsAsync(ViewContext context)
    {
        var steps = new List<SetupStepView>();
        var withoutEmail = (await contacts.UsersWithoutEmailAsync()).Count;
        if (withoutEmail > 0)
            steps.Add(AddressStep(withoutEmail, context));
        var unconfirmed = (await accounts.UnconfirmedAsync()).Count(account => !account.OneTime);
        if (unconfirmed > 0)
            steps.Add(ConfirmationStep(unconfirmed, context));
        return steps;
    }

    private static SetupStepView AddressStep(int people, ViewContext context) =>
        new(
            "addresses",
            context.Say("Thư điện tử của cán bộ", "Officials' email addresses"),
            context.Say(
                $"{people} người dùng chưa có địa chỉ nhận thư nhắc việc",
                $"{Plural.Format(people, "user has", "users have")} no email address for reminders"
            ),
            Done: false,
            ContactQueries.MissingPage,
            context.Say("Ghi địa chỉ thư", "Enter the addresses"),
            "1–10"
        );

    private static SetupStepView ConfirmationStep(int people, ViewContext context) =>
        new(
            "confirmations",
            context.Say("Xác nhận tài khoản", "Account confirmation"),
            context.Say(
                $"{people} người chưa mở được hồ sơ hạn chế",
                $"{Plural.Format(people, "person", "people")} cannot open restricted cases yet"
            ),
            Done: false,
            $"/administration/posts?state={PostQueries.Unconfirmed}",
            context.Say("Xem ai chưa được xác nhận", "View unconfirmed accounts"),
            "5"
        );
}
