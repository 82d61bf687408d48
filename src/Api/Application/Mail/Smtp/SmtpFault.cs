using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;

namespace Procedures.Api.Application.Mail.Smtp;

/// <summary>A fault between us and the mail server, with its original message.</summary>
/// <param name="Code">the server's reply code; 0 when no reply was read</param>
internal sealed record SmtpFault(MailVerdict Verdict, MailStage Stage, int Code, string Text)
{
    public RecipientResult For(Mailbox recipient) => new(recipient.Address, Verdict, Stage, Code, Text);

    public static SmtpFault Of(MailStage stage, SmtpResponse reply) => Of(stage, reply.StatusCode, reply.Response);

    /// <summary>Returns null if the exception is our own fault, not one of the server or the network.</summary>
    public static SmtpFault? Of(Exception fault, MailStage stage, TimeSpan timeout) =>
        fault switch
        {
            SmtpCommandException refused => Of(stage, refused.StatusCode, refused.Message),
            // the settings lack a sign-in that the server wants: no fault of this email
            ServiceNotAuthenticatedException => new(
                MailVerdict.Permanent,
                MailStage.SignIn,
                (int)SmtpStatusCode.AuthenticationRequired,
                fault.Message
            ),
            AuthenticationException { InnerException: SmtpCommandException refused } => Of(
                MailStage.SignIn,
                refused.StatusCode,
                refused.Message
            ),
            AuthenticationException => new(MailVerdict.Permanent, MailStage.SignIn, 0, fault.Message),
            SslHandshakeException { InnerException: IOException or SocketException } => new(
                MailVerdict.Temporary,
                MailStage.Secure,
                0,
                fault.InnerException.Message
            ),
            SslHandshakeException => new(
                MailVerdict.Permanent,
                MailStage.Secure,
                0,
                fault.InnerException?.Message ?? fault.Message
            ),
            NotSupportedException when stage == MailStage.Connect => new(
                MailVerdict.Permanent,
                MailStage.Secure,
                0,
                "The server does not support STARTTLS."
            ),
            NotSupportedException => new(MailVerdict.Permanent, stage, 0, fault.Message),
            OperationCanceledException or TimeoutException => new(
                MailVerdict.Temporary,
                stage,
                0,
                $"The server did not respond within {timeout.TotalSeconds:0.#} seconds."
            ),
            ProtocolException or IOException or SocketException or HttpRequestException => new(
                MailVerdict.Temporary,
                stage,
                0,
                fault.Message
            ),
            _ => null,
        };

    private static SmtpFault Of(MailStage stage, SmtpStatusCode code, string text) =>
        new((int)code is >= 500 and < 600 ? MailVerdict.Permanent : MailVerdict.Temporary, stage, (int)code, text);
}
