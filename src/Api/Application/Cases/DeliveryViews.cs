using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>The delivery result of a reminder or notice, with the recipients who have that result.</summary>
/// <param name="State">waiting, sent, failed, not-sent, or unknown if an earlier release handled it and recorded no
/// result</param>
/// <param name="Words">"Đã gửi trong thư ngày 06/01/2026"</param>
public sealed record DeliveryView(string State, string Words, IReadOnlyList<string> Names);

internal static class DeliveryViews
{
    private const string Waiting = "waiting",
        Sent = "sent",
        Failed = "failed",
        NotSent = "not-sent",
        Unknown = "unknown";

    /// <summary>Returns null for an event that is not a reminder or notice.</summary>
    public static IReadOnlyList<DeliveryView>? Build(
        CaseEntry entry,
        CaseEvent @event,
        CaseDeliveries deliveries,
        ViewContext context
    )
    {
        if (((@event as Reminded)?.To ?? (@event as NoticeSent)?.To) is not { } recipients)
            return null;
        return
        [
            .. recipients
                .DistinctBy(to => to.Person)
                .GroupBy(to => ResultOf(deliveries.Find(entry, @event, to.Person)), to => to.Name)
                .Select(alike => new DeliveryView(alike.Key.State, context.Say(alike.Key.Words), [.. alike])),
        ];
    }

    private static (string State, Text Words) ResultOf(MailDelivery? delivery)
    {
        var day = $"{delivery?.WrittenAt.Day.Print()}";
        return delivery?.State switch
        {
            "gathering" => (Waiting, WhyItWaits(delivery.Reason)),
            "queued" => (Waiting, new("Thư đã lập, chờ máy chủ thư nhận", "Queued for the mail server")),
            "accepted" => (Sent, new($"Đã gửi trong thư ngày {day}", $"Emailed on {day}")),
            "not-configured" => (
                NotSent,
                new(
                    $"Có trong thư ngày {day}, nhưng chưa có máy chủ thư để gửi",
                    $"Included in the email for {day}, but no mail server is set up"
                )
            ),
            "bounced" or "given-up" => (
                Failed,
                new("Gửi lỗi, người quản trị có thể gửi lại", "Failed; an administrator can resend it")
            ),
            "no-address" => (Failed, WhyNotSent(MailReasons.NoAddress)),
            "outdated" => (
                delivery.Reason is MailReasons.NoAddress or MailReasons.Unreachable ? Failed : NotSent,
                WhyNotSent(delivery.Reason)
            ),
            _ => (Unknown, new("Khi đó hệ thống chưa ghi kết quả gửi", "Delivery status was not recorded at the time")),
        };
    }

    private static Text WhyItWaits(string? reason) =>
        reason switch
        {
            MailReasons.Weekly => new(
                "Chờ đầu tuần, vì người nhận chọn mỗi tuần một thư",
                "Waiting: the recipient has chosen one email a week"
            ),
            MailReasons.Brief => new(
                "Chờ thư kế tiếp, muộn nhất là bản tin đầu tuần",
                "Waiting for the next email (the weekly brief at the latest)"
            ),
            _ => new("Chờ thư sáng của ngày làm việc tới", "Waiting for the next morning email"),
        };

    private static Text WhyNotSent(string? reason)
    {
        Text why = reason switch
        {
            MailReasons.UrgentOnly => new("người nhận chỉ chọn thư gấp", "the recipient has chosen urgent emails only"),
            MailReasons.Unreachable => new(
                "thiếu tài khoản dùng được hoặc địa chỉ thư",
                "the recipient has no active account or email address"
            ),
            MailReasons.NoAddress => new("khi đó chưa có địa chỉ thư", "there was no email address"),
            MailReasons.Restricted => new(
                "người nhận không được xem việc này",
                "the recipient has no access to this task"
            ),
            MailReasons.Ended => new("việc đã kết thúc", "the task is closed"),
            MailReasons.Moved => new("thời hạn đã đổi hoặc tạm dừng", "the deadline was moved or paused"),
            MailReasons.TakenBack => new("bước này đã được lấy lại", "the step was undone"),
            MailReasons.SwitchedOff => new("quy trình đang tắt ở đơn vị này", "the procedure is switched off here"),
            _ => new("nội dung không còn đúng", "it was no longer relevant"),
        };
        return new($"Không gửi vì {why.Vi}", $"Not sent because {why.En}");
    }
}
