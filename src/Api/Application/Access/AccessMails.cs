using Microsoft.Extensions.Options;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Mail.Smtp;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Sends mails that must not be stored in the outbox, because a one-time password may be kept only by the mail server. They are sent while
/// the user who asked for them waits. That user sees which mails failed.
/// </summary>
public sealed class AccessMails(
    IMailTransport transport,
    MailAddresses addresses,
    IOptions<SmtpOptions> smtp,
    TimeProvider time,
    IServiceProvider services,
    ILoggerFactory loggers
)
{
    private const string Footer = "Thư tự động của hệ thống Quy trình công tác Đảng.";

    /// <summary>Mails each person a password. The user name is delivered separately. A password that was sent is not shown again.</summary>
    public async Task<ImmutableArray<HandedOut>> SendAsync(
        ImmutableArray<HandedOut> people,
        DateOnly lastDay,
        CancellationToken cancel = default
    )
    {
        var faults = await SendAsync(
            [.. people.Select(handedOut => new Mailbox(handedOut.Email!, handedOut.Name))],
            people.Select(handedOut => new MailContent
            {
                Language = Language.Vietnamese,
                Subject = "Mật khẩu dùng một lần của đồng chí",
                Greeting = $"Kính gửi đồng chí {handedOut.Name},",
                Lead = "Đồng chí đã có tài khoản để xử lý hồ sơ của chi bộ, cấp ủy. Tên đăng nhập được báo riêng.",
                Lines =
                [
                    new("Mật khẩu dùng một lần", handedOut.Password!),
                    new("Dùng được đến hết ngày", Written.Date(lastDay)),
                ],
                Paragraphs = ["Lần đầu đăng nhập, đồng chí đặt mật khẩu của mình."],
                Button = new("Đăng nhập", addresses.SignIn),
                Footer = Footer,
            }),
            cancel
        );
        return
        [
            .. people.Zip(faults, (handedOut, fault) =>
                handedOut with
                {
                    Password = fault is null ? null : handedOut.Password,
                    Fault = fault?.Text,
                }
            ),
        ];
    }

    /// <summary>Sends one test mail.</summary>
    /// <returns>what the server answered</returns>
    public async Task<RecipientResult> TryAsync(
        string address,
        string name,
        Language language,
        CancellationToken cancel = default
    )
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var content = new MailContent
        {
            Language = language,
            Subject = Say("Thư thử", "A trial mail"),
            Greeting = Say($"Kính gửi đồng chí {name},", $"Dear {name},"),
            Lead = Say(
                "Thư này đến nơi nghĩa là hệ thống gửi được thư nhắc việc.",
                "That this arrives means that reminders will too."
            ),
            Footer = Footer,
        };
        RecipientResult? answer = null;
        await foreach (
            var result in transport.SendAsync([await MessageAsync(new Mailbox(address, name), content)], cancel)
        )
            answer = result.Recipients[0];
        return answer!;
    }

    /// <returns>for each mail why it did not go out; null when it did</returns>
    private async Task<List<RecipientResult?>> SendAsync(
        IReadOnlyList<Mailbox> to,
        IEnumerable<MailContent> contents,
        CancellationToken cancel
    )
    {
        var messages = new List<MailMessage>();
        await using (var scope = services.CreateAsyncScope())
        await using (var renderer = new MailRenderer(scope.ServiceProvider, loggers))
            foreach (var (mailbox, content) in to.Zip(contents))
                messages.Add(Message(mailbox, content, await renderer.HtmlAsync(content)));
        var faults = new List<RecipientResult?>();
        await foreach (var result in transport.SendAsync(messages, cancel))
            faults.Add(result.IsAccepted ? null : result.Recipients[0]);
        return faults;
    }

    private async Task<MailMessage> MessageAsync(Mailbox to, MailContent content)
    {
        await using var scope = services.CreateAsyncScope();
        await using var renderer = new MailRenderer(scope.ServiceProvider, loggers);
        return Message(to, content, await renderer.HtmlAsync(content));
    }

    private MailMessage Message(Mailbox to, MailContent content, string html) =>
        new()
        {
            MessageId = addresses.MessageId($"access.{Guid.NewGuid():N}"),
            Date = Instant.From(time.GetUtcNow()),
            From = transport.IsConfigured ? smtp.Value.Sender : to,
            To = [to],
            Subject = content.Subject,
            TextBody = content.ToPlainText(),
            HtmlBody = html,
        };
}
