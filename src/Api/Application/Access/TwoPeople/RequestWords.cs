using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Access.TwoPeople;

/// <summary>The texts about a request on pages, in emails and in the audit log.</summary>
internal static class RequestWords
{
    internal static readonly AuditAct[] Acts = [.. Enum.GetValues<AccessRequestState>().Select(ActOf)];

    public static Text State(AccessRequestState state) =>
        state switch
        {
            AccessRequestState.Approved => new("Đã duyệt", "Approved"),
            AccessRequestState.Declined => new("Không được duyệt", "Declined"),
            AccessRequestState.Withdrawn => new("Đã rút lại", "Withdrawn"),
            AccessRequestState.Waiting => new("Chờ duyệt", "Awaiting approval"),
        };

    public static Text Headline(AccessRequest request)
    {
        var state = State(request.State);
        return new(
            $"{state.Vi}: đề nghị số {request.Number} của đồng chí {request.ByName}",
            $"{state.En}: request {request.Number} from {request.ByName}"
        );
    }

    public static AuditAct ActOf(AccessRequest request) => ActOf(request.State);

    public static AuditLogEntry EntryOf(AccessRequest request) =>
        new(
            Organisation: request.Change.Place,
            Other: $"{request.Number}",
            Reason: request.Reason,
            Detail: request.Change.Title.Vi
        );

    private static AuditAct ActOf(AccessRequestState state) =>
        new($"request-{state.ToId()}", (row, _) =>
            new(
                $"{State(state).Vi}: đề nghị số {row.OtherName}. {row.Detail}.",
                $"{State(state).En}: request {row.OtherName}. {row.Detail}."
            )
        );

    public static MailContent Mail(AccessRequestMail mail, string to, MailLinks links, Language language) =>
        new()
        {
            Language = language,
            Subject = mail.News.In(language),
            Greeting = language.Say($"Kính gửi đồng chí {to},", $"Dear {to},"),
            Lead = $"{mail.News.In(language)}.",
            Lines = [new(language.Say("Nội dung", "Subject"), mail.Title.In(language))],
            Button = new(language.Say("Xem đề nghị", "Open the request"), links.ToRequest(mail.Number)),
            Footer = language.Say(
                "Nếu thấy bất thường, đồng chí báo ngay cho bí thư hoặc chủ nhiệm ủy ban kiểm tra.",
                "If anything looks wrong, contact the secretary or the head of inspection immediately."
            ),
        };
}
