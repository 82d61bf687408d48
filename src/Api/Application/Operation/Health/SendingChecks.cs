using Procedures.Api.Application.Access;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Operation.Health;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Checks that emails, text messages and webhooks are being sent.</summary>
internal sealed class SendingChecks(
    HealthStore store,
    ContactStore contacts,
    MailServerStore mailServer,
    IMailTransport transport,
    GatewayClient gateway,
    WebhookOutbox webhooks,
    CaseClock clock
) : IHealthChecks
{
    private const string Mail = "mail";
    private const string Addresses = "addresses";
    private const string Gateway = "gateway";
    private const string Webhooks = "webhooks";
    private const string WaitingPage = "/administration/outbox?state=queued";

    /// <summary>A province's morning emails may take this long to send.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromHours(2);

    public async Task<HealthFinding[]> RunAsync()
    {
        var unaddressed = await store.CountUnaddressedAsync(clock.Now + TimeSpan.FromDays(-NewAddresses.RecentDays));
        return
        [
            await CheckEmailAsync(unaddressed.ToUsers),
            await CheckAddressesAsync(unaddressed.All),
            await CheckGatewayAsync(),
            await CheckWebhooksAsync(),
        ];
    }

    private static HealthFinding UnaddressedFinding(string id, long emails, string page) =>
        new(
            id,
            Urgency.ThisWeek,
            new(
                $"{emails} thư không gửi được vì người nhận chưa có địa chỉ",
                $"{Plural.Format(emails, "email")} not sent because the recipient has no address"
            )
        )
        {
            Remedy = new(
                "Ghi địa chỉ thư của người nhận. Thư nào còn cần sẽ tự gửi tiếp.",
                "Enter the recipients' addresses. Any emails that are still relevant will then be sent."
            ),
            Page = page,
        };

    /// <summary>No morning email is even written for a user without an address, so the outbox alone would not show the gap.</summary>
    private async Task<HealthFinding> CheckAddressesAsync(long unaddressed)
    {
        var users = (await contacts.UsersWithoutEmailAsync()).Count;
        if (users > 0)
        {
            var state = new Text(
                $"{users} người dùng chưa có địa chỉ thư",
                $"{Plural.Format(users, "user has", "users have")} no email address"
            );
            return new(Addresses, Urgency.ThisWeek, state)
            {
                Remedy = new(
                    "Các đồng chí này không nhận được thư nhắc việc. Ghi địa chỉ, hoặc nhắc từng người tự ghi ở Tài khoản của tôi.",
                    "They will not receive reminders. Enter their addresses, or ask them to do so under My account."
                ),
                Page = ContactQueries.MissingPage,
            };
        }
        return unaddressed > 0 && transport.IsConfigured
            ? UnaddressedFinding(Addresses, unaddressed, "/administration/outbox?state=no-address")
            : HealthFinding.Fine(Addresses, "Người dùng nào cũng có địa chỉ thư", "Every user has an email address");
    }

    private async Task<HealthFinding> CheckEmailAsync(long unaddressed)
    {
        if (!transport.IsConfigured)
        {
            return new(Mail, Urgency.ThisWeek, new("Chưa có máy chủ thư", "No mail server is set up"))
            {
                Remedy = new(
                    "Không ai nhận được thư nhắc việc. Ghi Smtp:Host và Smtp:From vào cấu hình, rồi khởi động lại.",
                    "Reminders cannot be sent. Set Smtp:Host and Smtp:From, then restart."
                ),
            };
        }
        // one email that waits for a full mailbox is no fault of the server
        var isRefusing = (await mailServer.ReadAsync()).Fault is not null;
        var stuck = await store.CountStuckAsync(shortMessages: false, clock.Now + -MaxWait, orRefused: isRefusing);
        if (stuck == 0 && unaddressed > 0)
            return UnaddressedFinding(Mail, unaddressed, ContactQueries.MissingPage);
        if (stuck == 0)
            return HealthFinding.Fine(Mail, "Thư gửi đi bình thường", "Emails are being sent");
        return new(
            Mail,
            isRefusing ? Urgency.Now : Urgency.ThisWeek,
            new($"{stuck} thư chưa gửi được", $"{Plural.Format(stuck, "email")} could not be sent")
        )
        {
            Remedy = new(
                "Xem máy chủ thư trả lời gì. Sửa xong, thư tự gửi tiếp.",
                "Check the mail server's response. Once the problem is fixed, the emails will be sent automatically."
            ),
            Page = WaitingPage,
        };
    }

    private async Task<HealthFinding> CheckGatewayAsync()
    {
        if (!gateway.IsConfigured)
            return HealthFinding.Fine(Gateway, "Không dùng cổng tin nhắn", "No gateway is in use");
        var stuck = await store.CountStuckAsync(shortMessages: true, clock.Now + -MaxWait, orRefused: true);
        if (stuck == 0)
            return HealthFinding.Fine(Gateway, "Tin nhắn gửi đi bình thường", "Text messages are being sent");
        return new(Gateway, Urgency.Now, new("Cổng tin nhắn không nhận tin", "The gateway is not accepting messages"))
        {
            Remedy = new(
                "Xem cổng trả lời gì, rồi kiểm tra Gateway:Url và Gateway:Secret. Sửa xong, tin tự gửi tiếp.",
                "Check the gateway's response, then Gateway:Url and Gateway:Secret. Once the problem is "
                    + "fixed, the messages will be sent automatically."
            ),
            Page = $"{WaitingPage}&kind={MailKinds.Message}",
        };
    }

    private async Task<HealthFinding> CheckWebhooksAsync()
    {
        if (await webhooks.FailingAsync(limit: 1) is [])
            return HealthFinding.Fine(
                Webhooks,
                "Không có thông tin nào kẹt khi gửi sang hệ thống khác",
                "No messages to other systems are stuck"
            );
        var state = new Text(
            "Có thông tin chưa gửi được sang hệ thống khác",
            "A message to another system could not be delivered"
        );
        return new(Webhooks, Urgency.Now, state)
        {
            Remedy = new(
                "Xem hệ thống nhận trả lời gì, rồi gửi lại hoặc thôi gửi.",
                "Check that system's response, then resend or cancel the message."
            ),
            Page = "/administration/systems#trouble",
        };
    }
}
