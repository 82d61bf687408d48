using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// The email that reports a change of sign-in methods, so that the account's owner notices a change made by somebody
/// else.
/// </summary>
internal static class AccountContent
{
    public static MailContent Compose(AccountMail mail, string recipientName, MailLinks links, Language language) =>
        new()
        {
            Language = language,
            Subject = language.Say("Cách đăng nhập của đồng chí vừa thay đổi", "Your sign-in methods have changed"),
            Greeting = language.Say($"Kính gửi đồng chí {recipientName},", $"Dear {recipientName},"),
            Lead = mail.News.In(language),
            Button = new(
                language.Say("Xem nơi đang đăng nhập", "See where you are signed in"),
                links.GetUrl("/account?open=sessions")
            ),
            Footer = language.Say(
                "Nếu đồng chí không biết việc này, đề nghị báo ngay người quản trị để được cấp mật khẩu một lần.",
                "If you did not expect this, ask the administrator for a one-time password immediately."
            ),
        };
}
