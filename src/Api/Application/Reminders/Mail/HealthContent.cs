using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>The email that tells administrators which health checks have started to fail.</summary>
internal static class HealthContent
{
    public static MailContent Compose(HealthMail mail, string to, MailLinks addresses, Language language)
    {
        var more = mail.Lines.Length > 1 ? $" (+{mail.Lines.Length - 1})" : "";
        return new()
        {
            Language = language,
            Subject = mail.Lines[0].State.In(language) + more,
            Greeting = language.Say($"Kính gửi đồng chí {to},", $"Dear {to},"),
            Lead = language.Say("Hệ thống cần người quản trị:", "The system needs your attention:"),
            Paragraphs = [.. mail.Lines.Select(line => $"{line.State.In(language)}. {line.Remedy.In(language)}")],
            Button = new(language.Say("Xem tình trạng hệ thống", "View system health"), addresses.OfHealth),
            Footer = language.Say(
                "Mỗi việc chỉ báo một lần, cho đến khi được xử lý.",
                "You will not be notified about the same problem again while it remains unresolved."
            ),
        };
    }
}
