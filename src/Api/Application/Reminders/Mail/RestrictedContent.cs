using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// The email about restricted work. It says only that there is work, and when it is due. Mail servers and bystanders
/// see no name, number, procedure, organisation or step. The button leads to the reader's own work, not to the case.
/// </summary>
internal static class RestrictedContent
{
    public static MailContent Compose(RestrictedMail mail, MailLinks links, Language language)
    {
        var taskEmail = Compose(mail.Count, mail.Day, null, links, language);
        if (mail.Notices == 0)
            return taskEmail;
        var notices = new Text(
            $"Đồng chí có {mail.Notices} thông báo cần xem",
            $"You have {Plural.Format(mail.Notices, "notice")} to read"
        ).In(language);
        if (mail.Count > 0)
            return taskEmail with { Paragraphs = [$"{notices}: {links.OfNotices}"] };
        return taskEmail with
        {
            Subject = notices,
            Lead = $"{notices}.",
            Button = new(new Text("Xem thông báo", "View notices").In(language), links.OfNotices),
        };
    }

    /// <param name="due">the day that it is about</param>
    public static MailContent Compose(MailContext context, DateOnly? due) =>
        Compose(1, context.AsOf, due, context.Addresses, context.Language);

    private static MailContent Compose(int count, DateOnly day, DateOnly? due, MailLinks links, Language language)
    {
        var headline = language.Say(
            $"Đồng chí có {count} việc cần xử lý",
            $"You have {Plural.Format(count, "task")} to complete"
        );
        var greeting = day.Describe(language);
        return new MailContent
        {
            Language = language,
            Subject = headline,
            Greeting = greeting.UpperFirst(),
            Lead = headline + ".",
            Lines = due is { } dueDate ? [new(language.Say("Ngày", "Date"), dueDate.Describe(language))] : [],
            Button = new(language.Say("Mở Việc của tôi", "Open My tasks"), links.OfWork),
            Footer = language.Say(
                "Nội dung chỉ xem được sau khi đăng nhập. Thư này chỉ đếm những việc không được nêu qua thư; các thư khác không tính những việc ấy.",
                "Sign in to see the details. This email counts only restricted tasks, which cannot be "
                    + "described by email and are not included in your other emails."
            ),
        };
    }
}
