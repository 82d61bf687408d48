using System.Security.Cryptography;
using System.Text;
using MimeKit;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>
/// Writes an email as MIME. Its parts are always ASCII, so that no relay has to change an email that another server has
/// signed. The same email gives the same octets on every try.
/// </summary>
internal static class MimeMail
{
    public static MimeMessage Build(MailMessage mail)
    {
        var mime = new MimeMessage(
            [ToMailboxAddress(mail.From)],
            mail.To.Select(ToMailboxAddress),
            OneLine(mail.Subject),
            BuildBody(mail)
        )
        {
            Date = mail.Date.InVietnam,
            MessageId = mail.MessageId,
        };
        if (mail.References is [.., var lastReference])
        {
            mime.InReplyTo = lastReference;
            mime.References.AddRange(mail.References);
        }
        mime.Headers.Add("Auto-Submitted", mail.AutoSubmitted);
        // Exchange ignores Auto-Submitted when it sends an out-of-office reply
        if (mail.AutoSubmitted != "no")
            mime.Headers.Add("X-Auto-Response-Suppress", "All");
        return mime;
    }

    public static MailboxAddress ToMailboxAddress(Mailbox mailbox) =>
        new(mailbox.Name is { } name ? OneLine(name) : null, mailbox.WireAddress);

    private static MimeEntity BuildBody(MailMessage mail)
    {
        var parts = ImmutableArray.Create<MimeEntity>(BuildTextPart("plain", mail.TextBody));
        if (mail.HtmlBody is { } html)
            parts = parts.Add(BuildTextPart("html", html));
        if (mail.Calendar is { } calendar)
        {
            var meeting = BuildTextPart("calendar", calendar.Text);
            meeting.ContentType.Parameters.Add("method", calendar.Method);
            parts = parts.Add(meeting);
        }
        if (parts is [var only])
            return only;
        var multipart = new MultipartAlternative
        {
            Boundary = "=_" + Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(mail.MessageId)))[..24],
        };
        foreach (var part in parts)
            multipart.Add(part);
        return multipart;
    }

    private static TextPart BuildTextPart(string kind, string text)
    {
        // quoted-printable keeps English readable in transit; Vietnamese is shorter in base64
        var part = new TextPart(kind)
        {
            ContentTransferEncoding = Ascii.IsValid(text) ? ContentEncoding.QuotedPrintable : ContentEncoding.Base64,
        };
        // base64 keeps line ends as they are, and MIME wants CRLF in every text (RFC 2046 4.1.1)
        part.SetText(
            Encoding.UTF8,
            text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace("\n", "\r\n", StringComparison.Ordinal)
        );
        return part;
    }

    /// <summary>Replaces control characters and line ends with spaces, so that a subject or a name cannot start a new header.</summary>
    private static string OneLine(string text) =>
        new string([.. text.Select(c => char.IsControl(c) || c is '\u2028' or '\u2029' ? ' ' : c)]).Trim();
}
