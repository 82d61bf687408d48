using Procedures.Api.Application.Reminders.Mail.Smtp;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>The interface to the mail server. The outbox hands over the emails that are due and records the results.</summary>
public interface IMailTransport
{
    /// <summary>False: there is no mail server, and emails stay readable in the outbox.</summary>
    bool IsConfigured { get; }

    /// <summary>
    /// Sends the emails in order, and returns each result as soon as it is known. Server and network faults are
    /// results, not exceptions. When cancelled, it finishes the current email first.
    /// </summary>
    IAsyncEnumerable<MailResult> SendAsync(IReadOnlyList<MailMessage> batch, CancellationToken cancellation);
}

/// <summary>The result of one email for each recipient. A retry goes only to those who have not received it.</summary>
public sealed record MailResult(string MessageId, ImmutableArray<RecipientResult> Recipients)
{
    public bool IsAccepted => Recipients.All(recipient => recipient.Verdict == MailVerdict.Accepted);

    /// <summary>The recipients for whom another try makes sense.</summary>
    public IEnumerable<RecipientResult> ToTryAgain =>
        Recipients.Where(recipient =>
            recipient.Verdict is MailVerdict.Temporary or MailVerdict.NotConfigured || recipient.ConcernsServer
        );
}

/// <param name="Address">As in the message.</param>
/// <param name="Code">The server's reply code; 0 when no reply was read.</param>
/// <param name="Text">The original text of the server's reply or of the error.</param>
public sealed record RecipientResult(string Address, MailVerdict Verdict, MailStage Stage, int Code, string Text)
{
    /// <summary>Any other email would get the same answer. The outbox keeps its emails until the server takes them again.</summary>
    public bool ConcernsServer =>
        Verdict is not (MailVerdict.Accepted or MailVerdict.NotConfigured)
        && (Stage <= MailStage.Sender || SmtpReplies.ConcernsEveryMail(Stage, Code, Text));

    /// <summary>The reply as the outbox shows it.</summary>
    public string Answer => Code == 0 ? Text : $"{Code} {Text}";

    /// <summary>The content was being sent and no reply came, so it is unknown whether the server has the email.</summary>
    public bool IsInDoubt => Verdict == MailVerdict.Temporary && Stage == MailStage.Content && Code == 0;
}

public enum MailVerdict
{
    /// <summary>The server has accepted the email and is responsible for it from here on.</summary>
    Accepted,

    /// <summary>Later it may succeed: a 4yz reply, or the connection failed. See <see cref="RecipientResult.IsInDoubt"/>.</summary>
    Temporary,

    /// <summary>A retry would fail again: a 5yz reply, or an untrusted certificate.</summary>
    Permanent,

    /// <summary>There is no mail server.</summary>
    NotConfigured,
}

/// <summary>The stage that an email reached. The values are in the order of the SMTP conversation.</summary>
public enum MailStage
{
    Connect,
    Secure,
    SignIn,
    Sender,
    Recipient,
    Content,
}
