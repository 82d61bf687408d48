using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>
/// Many servers refuse the sender, or report a spent quota, only after they have received the recipient or the content.
/// The enhanced status code (RFC 3463) or the text distinguishes such a reply from one about the email itself.
/// </summary>
internal static partial class SmtpReplies
{
    private const int ClosingConnection = 421;

    public static bool ConcernsEveryMail(MailStage stage, int code, string text)
    {
        if (code == ClosingConnection)
            return true;
        return EnhancedStatusCode().Match(text).Value switch
        {
            // the server is full, busy or takes no email
            "4.3.1" or "5.3.1" or "4.3.2" or "5.3.2" or "4.4.2" or "4.4.5" => true,
            // the sender's quota is spent
            "5.4.5" or "5.1.90" or "5.7.232" or "5.7.233" => true,
            // the sender is unknown or blocked, or the account may not send from that address
            "4.1.8" or "5.1.7" or "5.1.8" or "5.2.252" or "5.7.60" or "5.7.705" or "5.7.708" => true,
            // in Microsoft 365, these codes refer to the sender's mailbox
            "5.2.0" when code == 554 => true,
            "5.2.2" when code == 554 && stage == MailStage.Content => true,
            _ => AboutSender().IsMatch(text),
        };
    }

    [GeneratedRegex(@"^[45]\.\d{1,3}\.\d{1,3}")]
    private static partial Regex EnhancedStatusCode();

    [GeneratedRegex(
        "sender (address )?(rejected|refused|denied|verify failed)|client host rejected|(sending|daily|hourly) (quota|limit)|too much mail from",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex AboutSender();
}
