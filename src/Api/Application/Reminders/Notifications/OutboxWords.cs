using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>The display names of an email's states and kinds.</summary>
public static class OutboxWords
{
    public const string NoAddress = "no-address";

    public static readonly string[] States = ["queued", "accepted", "bounced", "given-up", NoAddress];

    public static string? KnownState(string? state) => QueryValues.OneOf("state", state, States);

    /// <summary>The kinds by which the outbox is searched.</summary>
    public static readonly string[] Kinds =
    [
        MailKinds.Morning,
        MailKinds.Brief,
        MailKinds.FollowUp,
        MailKinds.Question,
        MailKinds.MovedWork,
        MailKinds.Message,
        MailKinds.Invitation,
        MailKinds.Reminder,
        MailKinds.Notice,
        MailKinds.Campaign,
        MailKinds.CampaignWeek,
        MailKinds.AccessRequest,
        MailKinds.VoteBase,
        MailKinds.Password,
        MailKinds.Account,
        MailKinds.Health,
    ];

    public static string? KnownKind(string? kind) => QueryValues.OneOf("kind", kind, Kinds);

    public static bool HasFailed(string state) => state is "bounced" or "given-up";

    public static Text StateName(string state) =>
        state switch
        {
            "queued" => new("Chờ gửi", "Waiting"),
            "accepted" => new("Máy chủ đã nhận", "Accepted"),
            "bounced" => new("Bị trả lại", "Bounced"),
            "given-up" => new("Không gửi được", "Failed"),
            "not-configured" => new("Chưa có máy chủ thư", "No mail server"),
            "gathering" => new("Chờ thư sáng", "Waiting for the morning email"),
            "gathered" => new("Đã gộp vào thư sáng", "Included in a morning email"),
            "outdated" => new("Không còn đúng, không gửi", "No longer relevant, not sent"),
            NoAddress => new("Chưa có địa chỉ thư", "No address"),
            _ => new(state),
        };

    public static string Tone(string state) =>
        state switch
        {
            "accepted" or "gathered" => "done",
            "bounced" or "given-up" or NoAddress => "late",
            "not-configured" or "outdated" => "paused",
            _ => "soon",
        };

    public static Text KindName(string kind) =>
        kind switch
        {
            "reminder" => new("Nhắc việc", "Reminder"),
            "assigned" or "work-assigned" => new("Giao việc", "Assignment"),
            "overdue" => new("Quá hạn", "Overdue"),
            "notice" => new("Thông báo", "Notice"),
            "access-request" => new("Duyệt quyền", "Approval"),
            "vote-base" => new("Thay đổi người biểu quyết", "Change of voters"),
            "password" => new("Mật khẩu dùng một lần", "One-time password"),
            "account" => new("Bảo mật tài khoản", "Account security"),
            "health" => new("Tình trạng hệ thống", "System health"),
            "invitation" => new("Mời họp", "Invitation"),
            "brief" => new("Bản tin tuần", "Weekly brief"),
            "urging" => new("Đôn đốc", "Follow-up"),
            "question" => new("Hỏi đáp", "Question or answer"),
            "moved-work" => new("Chuyển việc", "Tasks handed over"),
            "message" => new("Tin nhắn", "Text message"),
            "campaign-week" => new("Đợt công tác, hằng tuần", "Weekly campaign update"),
            "campaign" => new("Đợt công tác", "Campaign"),
            "digest" => new("Thư tổng hợp", "Digest"),
            "morning" => new("Thư sáng", "Morning email"),
            "restricted" => new("Việc hạn chế", "Restricted tasks"),
            "returned" => new("Bị trả lại", "Returned"),
            _ => new(kind),
        };
}
