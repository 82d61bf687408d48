using System.Threading.Channels;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Shared;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <param name="To">an email address, or a phone number as "+84…"</param>
/// <param name="IsForPassword">false: the code proves that the address is the owner's</param>
public sealed record CodeMessage(string To, string Name, string Code, bool IsForPassword)
{
    public const int ValidMinutes = 10;
}

/// <summary>
/// Sends codes after the request has been answered, so that the response time does not reveal whether an account
/// exists. A code is never stored. If a restart
/// loses one, its owner asks again.
/// </summary>
[Singleton]
public sealed class CodeSender(
    AccessMails mails,
    IMailTransport transport,
    GatewayClient gateway,
    ILogger<CodeSender> log
) : BackgroundWork
{
    private const int QueueCapacity = 1_000;

    private readonly Channel<CodeMessage> queue = Channel.CreateBounded<CodeMessage>(QueueCapacity);

    public bool SendsMail => transport.IsConfigured;
    public bool SendsMessages => gateway.IsConfigured;
    public bool IsConfigured => SendsMail || SendsMessages;

    /// <summary>Returns an address as it is stored, or why no code can go there.</summary>
    public Result<string> ParseAddress(string typed)
    {
        if (SendsMessages && PhoneNumbers.Read(typed) is { } phone)
            return phone;
        if (SendsMail && Mailbox.IsAddress(typed.Trim()))
            return typed.Trim();
        Text hint = (SendsMail, SendsMessages) switch
        {
            (true, true) => new(
                "Đề nghị ghi địa chỉ thư hoặc số di động.",
                "Enter an email address or a mobile number."
            ),
            (true, false) => new("Đề nghị ghi địa chỉ thư điện tử.", "Enter an email address."),
            _ => new("Đề nghị ghi số di động có 10 chữ số.", "Enter a 10-digit mobile number."),
        };
        return Refusal.ForField("address", "invalid", hint);
    }

    public void Send(CodeMessage message) => queue.Writer.TryWrite(message);

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        await foreach (var message in queue.Reader.ReadAllAsync(stopping))
        {
            try
            {
                if (!await TrySendAsync(message, stopping))
                    log.LogWarning("A code was not sent. Check the mail server and the gateway.");
            }
#pragma warning disable CA1031 // a stranger can ask for a code, so one that fails must not stop the host
            catch (Exception fault) when (fault is not OperationCanceledException)
#pragma warning restore CA1031
            {
                // The exception's message may contain the address, so only its type is logged.
                log.LogError("Could not create the message for a code: {Fault}", fault.GetType().Name);
            }
        }
    }

    private async Task<bool> TrySendAsync(CodeMessage message, CancellationToken cancel)
    {
        if (message.To.Contains('@', StringComparison.Ordinal))
            return SendsMail && (await mails.SendCodeAsync(message, cancel)).Verdict == MailVerdict.Accepted;
        return SendsMessages
            && (await gateway.PostCodeAsync(message.To, message.Code, CodeMessage.ValidMinutes)).Verdict
                == MailVerdict.Accepted;
    }
}
