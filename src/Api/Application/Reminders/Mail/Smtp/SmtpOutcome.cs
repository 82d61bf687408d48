using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>The outcome of an SMTP exchange, with its original message. It is usually a fault.</summary>
/// <remarks>
/// A failure to connect or sign in is never caused by the email, so the outbox keeps the email even if the reply
/// code means a permanent error.
/// </remarks>
/// <param name="Code">the server's reply code; 0 when no reply was read</param>
internal sealed record SmtpOutcome(MailVerdict Verdict, MailStage Stage, int Code, string Text)
{
    public RecipientResult For(Mailbox recipient) => new(recipient.Address, Verdict, Stage, Code, Text);

    public static SmtpOutcome From(MailStage stage, SmtpResponse reply) =>
        From(stage, reply.StatusCode, reply.ResponseText);

    /// <summary>Returns null if the exception is our own fault, not one of the server or the network.</summary>
    public static SmtpOutcome? From(Exception fault, MailStage stage, TimeSpan timeout) =>
        fault switch
        {
            SmtpCommandException refused => From(stage, refused.StatusCode, refused.Message),
            // the server requires authentication, but the settings have no credentials; this email is not the cause
            ServiceNotAuthenticatedException => new(
                MailVerdict.Permanent,
                MailStage.SignIn,
                (int)SmtpStatusCode.AuthenticationRequired,
                fault.Message
            ),
            AuthenticationException { InnerException: SmtpCommandException refused } => From(
                MailStage.SignIn,
                refused.StatusCode,
                refused.Message
            ),
            AuthenticationException => Permanent(MailStage.SignIn, fault.Message),
            SslHandshakeException { InnerException: IOException or SocketException } => Temporary(
                MailStage.Secure,
                fault.InnerException.Message
            ),
            SslHandshakeException => Permanent(MailStage.Secure, fault.InnerException?.Message ?? fault.Message),
            SmtpUtf8AddressException => Permanent(MailStage.Recipient, fault.Message),
            NotSupportedException when stage == MailStage.Connect => Permanent(
                MailStage.Secure,
                "The server does not support STARTTLS."
            ),
            NotSupportedException => Permanent(stage, fault.Message),
            OperationCanceledException or TimeoutException => Temporary(
                stage,
                $"The server did not respond within {timeout.TotalSeconds:0.#} seconds."
            ),
            ProtocolException or IOException or SocketException or HttpRequestException => Temporary(
                stage,
                fault.Message
            ),
            _ => null,
        };

    public static SmtpOutcome Permanent(MailStage stage, string text) =>
        new(MailVerdict.Permanent, stage, Code: 0, text);

    private static SmtpOutcome Temporary(MailStage stage, string text) =>
        new(MailVerdict.Temporary, stage, Code: 0, text);

    private static SmtpOutcome From(MailStage stage, SmtpStatusCode code, string text) =>
        new((int)code is >= 500 and < 600 ? MailVerdict.Permanent : MailVerdict.Temporary, stage, (int)code, text);
}
