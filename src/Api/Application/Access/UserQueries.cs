using Procedures.Api.Application.Closings;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Figures.Locks;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Seats;
using Procedures.Api.Application.Setup;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Signing;
using Procedures.Api.Application.Systems;
using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Users;
using Procedures.Definitions;
using Procedures.Guarding;

namespace Procedures.Api.Application.Access;

/// <summary>A person with account, posts and absences. <c>State</c>: enabled, one-time (has not chosen a password yet), disabled or none.</summary>
public sealed record UserView(
    int Person,
    string Name,
    string? UserName,
    string State,
    string StateWords,
    OrganisationReference Cell,
    string? Issuer,
    string? Sub,
    IReadOnlyList<UserPostView> Posts,
    IReadOnlyList<AbsenceView> Absences,
    bool Unconfirmed
);

/// <summary><c>State</c>: held, coming or over.</summary>
public sealed record UserPostView(
    int Id,
    string Role,
    string Name,
    OrganisationReference Organisation,
    string OrganisationWords,
    DateOnly From,
    DateOnly? To,
    string State
);

/// <summary><c>State</c>: away, coming or over.</summary>
public sealed record AbsenceView(DateOnly From, DateOnly To, int? Substitute, string? SubstituteName, string State);

/// <summary>An entry of the audit log as a sentence.</summary>
public sealed record AuditLogEntryView(
    int Number,
    DateTimeOffset At,
    string By,
    string Act,
    int Person,
    string Sentence,
    string? Reason
);

/// <summary>The filter of a search. It is sent in the request body, so that people's names stay out of URLs and logs.</summary>
/// <param name="State">enabled or disabled; null: all</param>
public sealed record UserQuery(string? Q = null, string? State = null, string? Cursor = null);

/// <summary>Reads accounts, posts and absences. Administrators read everybody's, and other users read their own.</summary>
public sealed class UserQueries(UserStore users, ReferenceDataCache referenceData, Views views)
{
    /// <summary>
    /// How many people a search shows. The search returns a few more if it finds them, so that the page can say that there are more.
    /// </summary>
    public const int MostFound = 20;

    public async Task<Page<UserView>> SearchAsync(Viewer viewer, UserQuery query, Language language)
    {
        var page = await users.AccountsAsync(
            new UserFilter(
                query.Q,
                query.State switch
                {
                    "enabled" => true,
                    "disabled" => false,
                    _ => null,
                },
                Cursor: query.Cursor
            )
        );
        var context = views.Context(viewer, language);
        return new([.. page.Items.Select(row => View(row, context))], page.Next);
    }

    public async Task<IReadOnlyList<UserView>> WithoutAccountAsync(Viewer viewer, string words, Language language)
    {
        var context = views.Context(viewer, language);
        return [.. (await users.WithoutAccountAsync(words, MostFound + 1)).Select(row => View(row, context))];
    }

    /// <summary>
    /// Finds possible substitutes: colleagues who can sign in and belong to the same organisation directly below the province. An
    /// administrator can choose from all organisations.
    /// </summary>
    public async Task<IReadOnlyList<UserView>> ColleaguesAsync(
        Viewer viewer,
        PersonId of,
        string words,
        Language language
    )
    {
        var context = views.Context(viewer, language);
        var units = viewer.Administrator ? null : await UnitsAsync(of, context);
        return
        [
            .. (await users.AccountsAsync(new UserFilter(words, Enabled: true, units, Size: MostFound + 2)))
                .Items.Where(row => row.Person != of)
                .Select(row => View(row, context)),
        ];
    }

    public async Task<UserView?> OneAsync(Viewer viewer, PersonId person, Language language) =>
        await users.FindAsync(person) is { } row ? View(row, views.Context(viewer, language)) : null;

    public async Task<Page<AuditLogEntryView>> ProtocolAsync(
        Viewer viewer,
        PersonId? person,
        string? cursor,
        Language language,
        string? act = null,
        int size = 50,
        AuditLogPart? part = null
    )
    {
        var (items, next) = await users.ProtocolAsync(person, cursor, size, act, part);
        var context = views.Context(viewer, language);
        return new(
            [
                .. items.Select(row => new AuditLogEntryView(
                    row.Number,
                    row.At.InVietnam,
                    row.By is null ? context.Say("Máy chủ", "The server") : row.ByName,
                    row.Act,
                    row.Person.Value,
                    Sentence(row, context),
                    row.Act is "subject-linked" ? null : row.Reason
                )),
            ],
            next
        );
    }

    /// <summary>The part of the audit log that a secretary or inspection head reads; null for anybody else.</summary>
    public async Task<Page<AuditLogEntryView>?> ConcerningAsync(
        Viewer viewer,
        string? act,
        string? cursor,
        Language language
    )
    {
        OrganisationId[] committees =
        [
            .. viewer.Posts.Where(post => GuardedPosts.Approves(post.Role)).Select(post => post.Organisation),
        ];
        string[] forAll =
        [
            VersionInForce.Published,
            VersionInForce.Undone,
            OverrideCommands.Entered,
            OverrideCommands.BackToShipped,
        ];
        return committees.Length == 0
            ? null
            : await ProtocolAsync(viewer, null, cursor, language, act, part: new(committees, forAll));
    }

    private async Task<string[]> UnitsAsync(PersonId of, ViewContext context)
    {
        var directory = context.Organisations;
        var places = directory.PostsOf(of, context.Today).Select(post => post.Organisation).ToHashSet();
        if (await users.FindAsync(of) is { } row)
            places.Add(row.Cell);
        return
        [
            .. places
                .Where(place => directory.Find(place) is not null)
                .Select(place =>
                    directory.AncestorsAt(place, context.Today) is { Count: > 1 } above ? above[^2] : place
                )
                .Distinct()
                .Select(place => directory.PathAt(place, context.Today)),
        ];
    }

    private static UserView View(UserRow row, ViewContext context)
    {
        var directory = context.Organisations;
        var today = context.Today;
        var state = row switch
        {
            { UserName: null } => "none",
            { Enabled: false } => "disabled",
            { OneTime: true } => "one-time",
            _ => "enabled",
        };
        return new UserView(
            row.Person.Value,
            row.Name,
            row.UserName,
            state,
            StateWords(state, context),
            context.Organisation(row.Cell),
            row.Issuer,
            row.Sub,
            [
                .. directory
                    .AllPostsOf(row.Person)
                    .Where(post => post.To is null || post.To >= post.From)
                    .OrderBy(post => post.To is { } to && to < today)
                    .ThenBy(post => post.From)
                    .Select(post => new UserPostView(
                        post.Id,
                        post.Role,
                        context.Role(post.Role),
                        context.Organisation(post.Organisation),
                        context.OrganisationWords(post.Organisation),
                        post.From,
                        post.To,
                        post.Covers(today) ? "held"
                            : post.From > today ? "coming"
                            : "over"
                    )),
            ],
            [
                .. directory
                    .AbsencesOf(row.Person)
                    .OrderByDescending(absence => absence.From)
                    .Select(absence => new AbsenceView(
                        absence.From,
                        absence.To,
                        absence.Substitute?.Value,
                        absence.Substitute is { } substitute
                            ? absence.SubstituteName ?? context.NameOf(substitute)
                            : null,
                        absence.Covers(today) ? "away"
                            : absence.From > today ? "coming"
                            : "over"
                    )),
            ],
            Unconfirmed: state == "enabled" && row.IsUnconfirmed
        );
    }

    private static string StateWords(string state, ViewContext context) =>
        state switch
        {
            "none" => context.Say("Chưa có tài khoản", "No account"),
            "disabled" => context.Say("Đã khóa", "Disabled"),
            "one-time" => context.Say("Chưa đặt mật khẩu", "Password not chosen yet"),
            _ => context.Say("Đang dùng", "Enabled"),
        };

    private static string WayWords(string? way, ViewContext context) =>
        way switch
        {
            Ways.Mail => context.Say("gửi thư", "by mail"),
            Ways.Provider => context.Say("đăng nhập của cơ quan", "office sign-in"),
            _ => context.Say("phiếu in", "on a slip"),
        };

    /// <summary>The log keeps the Vietnamese name that the procedure had then.</summary>
    private string? ProcedureInEnglish(AuditLogRow row) =>
        referenceData.Current.Definitions.Drawn.FirstOrDefault(drawn => drawn.Name.Vi == row.OtherName)?.Name.En
        ?? row.OtherName;

    private static string? GroupInEnglish(AuditLogRow row) =>
        Topic.All.FirstOrDefault(group => group.Name.Vi == row.OtherName)?.Name.En ?? row.OtherName;

    private string Sentence(AuditLogRow row, ViewContext context)
    {
        var name = row.PersonName;
        var post = row.Role is { } role
            ? $"{context.RoleWithin(role)}, {(row.Organisation is { } at ? context.OrganisationWords(at) : "")}"
            : "";
        string From() => row.FirstDay is { } day ? day.Print() : "";
        string To() => row.LastDay is { } day ? day.Print() : "";
        return row.Act switch
        {
            "account-created" => context.Say(
                $"Tạo tài khoản {row.UserName} cho đồng chí {name}.",
                $"Created the account {row.UserName} for {name}."
            ),
            "administrator-created" => context.Say(
                $"Tạo người quản trị đầu tiên {row.UserName}: đồng chí {name}.",
                $"Created the first administrator {row.UserName}: {name}."
            ),
            "first-day-set" when row.FirstDay is null => context.Say(
                $"Quy trình {row.OtherName} không tự mở hồ sơ nữa.",
                $"The procedure {ProcedureInEnglish(row)} opens nothing by itself any more."
            ),
            "first-day-set" when row.Detail is not null => context.Say(
                $"Áp dụng quy trình {row.OtherName} từ {From()}: {row.Detail}.",
                $"Applied the procedure {ProcedureInEnglish(row)} from {From()} on: {row.Detail}."
            ),
            "first-day-set" => context.Say(
                $"Áp dụng quy trình {row.OtherName} từ {From()}.",
                $"Applied the procedure {ProcedureInEnglish(row)} from {From()} on."
            ),
            RolloutCommands.Act when row.FirstDay is null => context.Say(
                $"Tắt nhóm quy trình {row.OtherName}: {row.Detail}.",
                $"Switched off the group {GroupInEnglish(row)}: {row.Detail}."
            ),
            RolloutCommands.Act => context.Say(
                $"Bật nhóm quy trình {row.OtherName} từ {From()}: {row.Detail}.",
                $"Switched on the group {GroupInEnglish(row)} from {From()}: {row.Detail}."
            ),
            "procedure-switched-on" => context.Say(
                $"Bật quy trình {row.OtherName} theo quyết định số {row.Detail} ngày {From()}.",
                $"Switched on the procedure {ProcedureInEnglish(row)} by decision {row.Detail} of {From()}."
            ),
            VersionInForce.Published => context.Say(
                $"Công bố phiên bản {row.Detail} của quy trình {row.OtherName}.",
                $"Published version {row.Detail} of the procedure {ProcedureInEnglish(row)}."
            ),
            VersionInForce.Undone => context.Say(
                $"Thu hồi phiên bản {row.Detail} của quy trình {row.OtherName}.",
                $"Took back version {row.Detail} of the procedure {ProcedureInEnglish(row)}."
            ),
            MemberReads.Act => context.Say(
                $"Xem thông tin của {row.Detail} đảng viên trên trang hoặc qua API.",
                $"Read about {row.Detail} members on pages or over the API."
            ),
            "procedure-stopped" => context.Say(
                $"Thôi dùng quy trình {row.OtherName}.",
                $"Stopped using the procedure {ProcedureInEnglish(row)}."
            ),
            "procedure-used-again" => context.Say(
                $"Dùng lại quy trình {row.OtherName}.",
                $"Took the procedure {ProcedureInEnglish(row)} back into use."
            ),
            SigningSwitch.SwitchedOn => context.Say(
                $"Bật duyệt, ký văn bản của {row.OtherName}.",
                $"Switched signing on for {row.OtherName}."
            ),
            SigningSwitch.SwitchedOff => context.Say(
                $"Tắt duyệt, ký văn bản của {row.OtherName}.",
                $"Switched signing off for {row.OtherName}."
            ),
            SigningSwitch.NationalOn => context.Say(
                $"Chuyển {row.OtherName} sang ban hành trên hệ thống Điều hành tác nghiệp.",
                $"Let {row.OtherName} issue its papers in the national system."
            ),
            SigningSwitch.NationalOff => context.Say(
                $"Chuyển {row.OtherName} về duyệt, cho số văn bản tại đây.",
                $"Let {row.OtherName} approve and number its papers here again."
            ),
            ServiceAccounts.Created => context.Say(
                $"Cấp tài khoản dịch vụ “{row.OtherName}” trong {context.OrganisationWords(row.Organisation!.Value)}, đến {To()}: {row.Detail}.",
                $"Created the service account “{row.OtherName}” within {context.OrganisationWords(row.Organisation.Value)}, until {To()}: {row.Detail}."
            ),
            ServiceAccounts.Revoked => context.Say(
                $"Thu hồi tài khoản dịch vụ “{row.OtherName}”.",
                $"Revoked the service account “{row.OtherName}”."
            ),
            WebhookCommands.SentAgain => context.Say(
                $"Cho gửi lại thông tin của hồ sơ {row.Detail} sang {row.OtherName}.",
                $"Had the message of case {row.Detail} sent to {row.OtherName} again."
            ),
            WebhookCommands.GivenUp => context.Say(
                $"Thôi gửi thông tin của hồ sơ {row.Detail} sang {row.OtherName}.",
                $"Gave up the message of case {row.Detail} to {row.OtherName}."
            ),
            "paper-books-set" => context.Say(
                $"Ghi số văn bản cuối đã dùng của {row.OtherName}: {row.Detail}.",
                $"Noted the last numbers of papers of {row.OtherName}: {row.Detail}."
            ),
            "figure-typed" => context.Say(
                $"Ghi số liệu của {row.OtherName}: {row.Detail}.",
                $"Wrote down a figure of {row.OtherName}: {row.Detail}."
            ),
            "accounts-handed-out" when row.OtherName is Ways.Paper => context.Say(
                $"Ghi đồng chí {name}, {post}, không dùng máy.",
                $"Noted that {name}, {post}, works on paper."
            ),
            "accounts-handed-out" => context.Say(
                $"Giao tài khoản {row.UserName} cho đồng chí {name}, {post}: {WayWords(row.OtherName, context)}.",
                $"Handed out the account {row.UserName} to {name}, {post}: {WayWords(row.OtherName, context)}."
            ),
            "account-disabled" => context.Say(
                $"Khóa tài khoản {row.UserName} của đồng chí {name}.",
                $"Disabled the account {row.UserName} of {name}."
            ),
            "account-enabled" => context.Say(
                $"Mở lại tài khoản {row.UserName} của đồng chí {name}.",
                $"Enabled the account {row.UserName} of {name} again."
            ),
            "one-time-password-given" => context.Say(
                $"Cấp mật khẩu một lần cho tài khoản {row.UserName} của đồng chí {name}.",
                $"Gave a one-time password to the account {row.UserName} of {name}."
            ),
            "subject-linked" => context.Say(
                $"Gắn tài khoản {row.UserName} của đồng chí {name} với {row.OtherName} ({row.Reason}).",
                $"Linked the account {row.UserName} of {name} to {row.OtherName} ({row.Reason})."
            ),
            "subject-unlinked" => context.Say(
                $"Bỏ gắn tài khoản {row.UserName} của đồng chí {name} với hệ thống đăng nhập.",
                $"Unlinked the account {row.UserName} of {name} from the identity provider."
            ),
            "post-given" => context.Say(
                $"Giao cho đồng chí {name} chức danh {post} từ {From()}.",
                $"Gave {name} the post of {post} from {From()}."
            ),
            "post-ended" when row.LastDay < row.FirstDay => context.Say(
                $"Hủy chức danh {post} chưa bắt đầu của đồng chí {name}.",
                $"Took back the post of {post} of {name} before it began."
            ),
            "post-ended" => context.Say(
                $"Kết thúc chức danh {post} của đồng chí {name}, ngày cuối {To()}.",
                $"Ended the post of {post} of {name}; its last day is {To()}."
            ),
            "absence-noted" => context.Say(
                $"Ghi đồng chí {name} vắng mặt từ {From()} đến {To()}{(row.OtherName is { } other ? $", đồng chí {other} làm thay" : ", không có người làm thay")}.",
                $"Noted that {name} is away from {From()} to {To()}{(row.OtherName is { } stand ? $"; {stand} stands in" : " without a substitute")}."
            ),
            "absence-ended" when row.LastDay < row.FirstDay => context.Say(
                $"Hủy lần vắng mặt từ {From()} của đồng chí {name}.",
                $"Took back the absence of {name} from {From()}."
            ),
            "absence-ended" => context.Say(
                $"Rút ngắn lần vắng mặt từ {From()} của đồng chí {name}, ngày cuối {To()}.",
                $"Shortened the absence of {name} from {From()} to {To()}."
            ),
            "password-changed" => context.Say($"Đồng chí {name} đổi mật khẩu.", $"{name} changed the password."),
            RecoverPassword.Recovered => context.Say(
                $"Đồng chí {name} đặt lại mật khẩu bằng mã gửi đến địa chỉ của mình.",
                $"{name} replaced a forgotten password with a code."
            ),
            SetRecoveryAddress.Set => context.Say(
                $"Đồng chí {name} ghi nơi nhận mã khi quên mật khẩu.",
                $"{name} said where the code for a forgotten password goes."
            ),
            SetRecoveryAddress.Removed => context.Say(
                $"Đồng chí {name} bỏ nơi nhận mã khi quên mật khẩu.",
                $"{name} removed the address for a forgotten password."
            ),
            ConfirmAccount.Confirmed => context.Say(
                $"Xác nhận tài khoản của đồng chí {name}.",
                $"Confirmed the account of {name}."
            ),
            "register-imported" => context.Say(
                $"Nhập vào sổ từ tệp, đợt {row.OtherName}.",
                $"Imported a file into the register, number {row.OtherName}."
            ),
            OverrideCommands.Entered => context.Say(
                $"{row.OtherName}, nội dung mới từ {From()}{(row.LastDay is null ? "" : $" đến {To()}")}: {row.Detail}",
                $"{row.OtherName}, new content from {From()}{(row.LastDay is null ? "" : $" to {To()}")}: {row.Detail}"
            ),
            OverrideCommands.BackToShipped => context.Say(
                $"{row.OtherName}, trở về bản kèm hệ thống từ {From()}: {row.Detail}",
                $"{row.OtherName}, back to what came with the program from {From()}: {row.Detail}"
            ),
            TakenLists.Act => context.Say(
                $"Tải về Excel {row.OtherName ?? "danh sách đảng viên"}: {row.Detail}.",
                $"Took as Excel {row.OtherName ?? "danh sách đảng viên"}: {row.Detail}."
            ),
            LockCommands.Locked => context.Say(
                $"Chốt số liệu {row.OtherName} của {name}{(row.Detail is null ? "" : $"; {row.Detail}")}.",
                $"Locked the figures of {row.OtherName} of {name}{(row.Detail is null ? "" : $"; {row.Detail}")}."
            ),
            LockCommands.Reopened => context.Say(
                $"Mở lại số liệu {row.OtherName} của {name}.",
                $"Opened the figures of {row.OtherName} of {name} again."
            ),
            "import-undone" => context.Say($"Hoàn tác đợt nhập {row.OtherName}.", $"Undid import {row.OtherName}."),
            "signed-out-everywhere" => context.Say(
                $"Đồng chí {name} đăng xuất ở mọi nơi.",
                $"{name} signed out everywhere."
            ),
            _ => RequestWords.Sentence(row, context)
                ?? RegisterWords.Sentence(row, context)
                ?? SeatWords.Sentence(row, context)
                ?? Procedures.Api.Application.Papers.Books.PaperWords.Sentence(row, context)
                ?? ClosingWords.Sentence(row, context)
                ?? ContactWords.Sentence(row, context)
                ?? SignInWords.Sentence(row, context)
                ?? row.Act,
        };
    }
}
