using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Smtp;

namespace Procedures.Api.Application.Access;

/// <summary>Sends the emails that do not wait in the outbox: the test email, and codes, which must not be stored.</summary>
[Singleton]
public sealed class AccessMails(
    IMailTransport transport,
    MailLinks links,
    IOptions<SmtpOptions> smtp,
    TimeProvider time,
    IServiceProvider services,
    ILoggerFactory loggers
)
{
    private const string Footer = "Thư tự động của hệ thống Quy trình công tác Đảng.";

    /// <returns>what the server answered</returns>
    internal Task<RecipientResult> SendCodeAsync(CodeMessage message, CancellationToken cancel)
    {
        var content = new MailContent
        {
            Language = Language.Vietnamese,
            Subject = message.IsForPassword ? "Mã đặt lại mật khẩu hoặc đăng nhập máy mới" : "Mã xác nhận địa chỉ thư",
            Greeting = $"Kính gửi đồng chí {message.Name},",
            Lead = $"Đồng chí nhập mã dưới đây vào trang đang mở. Mã dùng được trong {CodeMessage.ValidMinutes} phút.",
            Lines = [new("Mã", message.Code)],
            Paragraphs = ["Không đọc mã này cho ai. Nếu không phải đồng chí yêu cầu, đề nghị báo người quản trị."],
            Footer = Footer,
        };
        return SendAsync(new Mailbox(message.To, message.Name), content, cancel);
    }

    /// <returns>what the server answered</returns>
    public Task<RecipientResult> SendTestAsync(
        string address,
        string name,
        Language language,
        CancellationToken cancel = default
    )
    {
        var content = new MailContent
        {
            Language = language,
            Subject = language.Say("Thư thử", "Test email"),
            Greeting = language.Say($"Kính gửi đồng chí {name},", $"Dear {name},"),
            Lead = language.Say(
                "Thư này đến nơi nghĩa là hệ thống gửi được thư nhắc việc.",
                "This email confirms that the system can send reminders."
            ),
            Footer = Footer,
        };
        return SendAsync(new Mailbox(address, name), content, cancel);
    }

    private async Task<RecipientResult> SendAsync(Mailbox to, MailContent content, CancellationToken cancel)
    {
        RecipientResult? answer = null;
        await foreach (var result in transport.SendAsync([await BuildMessageAsync(to, content)], cancel))
            answer = result.Recipients[0];
        return answer!;
    }

    private async Task<MailMessage> BuildMessageAsync(Mailbox to, MailContent content)
    {
        await using var scope = services.CreateAsyncScope();
        await using var renderer = new MailRenderer(scope.ServiceProvider, loggers);
        var (text, html) = await renderer.BodiesAsync(content);
        return new()
        {
            MessageId = links.MessageId($"access.{Guid.NewGuid():N}"),
            Date = Instant.From(time.GetUtcNow()),
            From = transport.IsConfigured ? smtp.Value.Sender : to,
            To = [to],
            Subject = content.Subject,
            TextBody = text,
            HtmlBody = html,
        };
    }
}
