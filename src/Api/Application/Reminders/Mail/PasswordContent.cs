using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>The email with a one-time password. The user name is delivered separately.</summary>
internal static class PasswordContent
{
    /// <summary>What the outbox's page shows in place of the password.</summary>
    public const string MaskedPassword = "••••";

    public static MailContent Compose(PasswordMail mail, string recipientName, string password, MailLinks links) =>
        new()
        {
            Language = Language.Vietnamese,
            Subject = "Mật khẩu dùng một lần của đồng chí",
            Greeting = $"Kính gửi đồng chí {recipientName},",
            Lead = "Đồng chí đã có tài khoản để xử lý hồ sơ của chi bộ, cấp ủy. Tên đăng nhập được báo riêng.",
            Lines = [new("Mật khẩu dùng một lần", password), new("Dùng được đến hết ngày", mail.LastDay.Print())],
            Paragraphs = ["Lần đầu đăng nhập, đồng chí đặt mật khẩu của mình."],
            Button = new("Đăng nhập", links.SignIn),
            Footer = "Thư tự động của hệ thống Quy trình công tác Đảng.",
        };
}
