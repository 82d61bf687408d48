using Procedures.Api.Storage.Mail;

namespace Procedures.Api.Application.Mail;

/// <summary>
/// What a mail says of work that only a circle may know of: that it is there, and by when. Servers on the way, and whoever looks over a shoulder, read no name, number,
/// procedure, organisation or step; the button leads to the reader's own work and not to the case.
/// </summary>
internal static class RestrictedContent
{
    public static MailContent Of(RestrictedMail mail, MailAddresses addresses, Language language) =>
        Of(mail.Count, mail.Day, null, addresses, language);

    /// <param name="due">the day that it is about</param>
    public static MailContent Of(MailSubject about, DateOnly? due) =>
        Of(1, about.AsOf, due, about.Addresses, about.Language);

    private static MailContent Of(int count, DateOnly day, DateOnly? due, MailAddresses addresses, Language language)
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var says = Say(
            $"Đồng chí có {count} việc cần xử lý",
            count == 1 ? "You have 1 task to deal with" : $"You have {count} tasks to deal with"
        );
        var greeting = day.InWords(language);
        return new MailContent
        {
            Language = language,
            Subject = says,
            Greeting = char.ToUpperInvariant(greeting[0]) + greeting[1..],
            Lead = says + ".",
            Lines = due is { } by ? [new(Say("Ngày", "Day"), by.InWords(language))] : [],
            Button = new(Say("Mở Việc của tôi", "Open my work"), addresses.OfWork),
            Footer = Say(
                "Nội dung chỉ xem được sau khi đăng nhập.",
                "What it is about can be read after signing in only."
            ),
        };
    }
}
