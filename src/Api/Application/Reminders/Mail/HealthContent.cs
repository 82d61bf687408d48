using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>The email that tells administrators which health checks have started to fail.</summary>
internal static class HealthContent
{
    public static MailContent Compose(HealthMail mail, string recipientName, MailLinks links, Language language)
    {
        var moreSuffix = mail.Lines.Length > 1 ? $" (+{mail.Lines.Length - 1})" : "";
        return new()
        {
            Language = language,
            Subject = mail.Lines[0].State.In(language) + moreSuffix,
            Greeting = language.Say($"Kính gửi đồng chí {recipientName},", $"Dear {recipientName},"),
            Lead = language.Say("Hệ thống cần người quản trị:", "The system needs your attention:"),
            Paragraphs = [.. mail.Lines.Select(line => $"{line.State.In(language)}. {line.Remedy.In(language)}")],
            Button = new(language.Say("Xem tình trạng hệ thống", "View system health"), links.OfHealth),
            Footer = language.Say(
                "Mỗi việc chỉ báo một lần, cho đến khi được xử lý.",
                "You will not be notified about the same problem again while it remains unresolved."
            ),
        };
    }
}
