using Procedures.Api.Storage.Mail;

namespace Procedures.Api.Application.Mail;

/// <summary>
/// The email about restricted work. It says only that there is work, and when it is due. Mail servers and bystanders
/// see no name, number, procedure, organisation or step. The button leads to the reader's own work, not to the case.
/// </summary>
internal static class RestrictedContent
{
    public static MailContent Of(RestrictedMail mail, MailAddresses addresses, Language language)
    {
        var ofTasks = Of(mail.Count, mail.Day, null, addresses, language);
        if (mail.Notices == 0)
            return ofTasks;
        var notices = new Text(
            $"Đồng chí có {mail.Notices} thông báo cần xem",
            $"Notices for you to read: {mail.Notices}"
        ).In(language);
        if (mail.Count > 0)
            return ofTasks with { Paragraphs = [$"{notices}: {addresses.OfNotices}"] };
        return ofTasks with
        {
            Subject = notices,
            Lead = $"{notices}.",
            Button = new(new Text("Xem thông báo", "Read the notices").In(language), addresses.OfNotices),
        };
    }

    /// <param name="due">the day that it is about</param>
    public static MailContent Of(MailContext context, DateOnly? due) =>
        Of(1, context.AsOf, due, context.Addresses, context.Language);

    private static MailContent Of(int count, DateOnly day, DateOnly? due, MailAddresses addresses, Language language)
    {
        var headline = language.Say(
            $"Đồng chí có {count} việc cần xử lý",
            count == 1 ? "You have 1 task to deal with" : $"You have {count} tasks to deal with"
        );
        var greeting = day.InWords(language);
        return new MailContent
        {
            Language = language,
            Subject = headline,
            Greeting = greeting.UpperFirst(),
            Lead = headline + ".",
            Lines = due is { } dueDate ? [new(language.Say("Ngày", "Day"), dueDate.InWords(language))] : [],
            Button = new(language.Say("Mở Việc của tôi", "Open my work"), addresses.OfWork),
            Footer = language.Say(
                "Nội dung chỉ xem được sau khi đăng nhập. Thư này chỉ đếm những việc không được nêu qua thư; các thư khác không tính những việc ấy.",
                "What it is about can be read after signing in only. This email counts only work that no email may name; your other emails leave that work out."
            ),
        };
    }
}
