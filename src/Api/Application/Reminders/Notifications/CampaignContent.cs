using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Campaigns;
using Procedures.Mails;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>
/// One email that lists all the milestones of a campaign that a unit has not yet reached. There is never an email for
/// each case.
/// </summary>
internal static class CampaignContent
{
    public static MailContent Compose(
        CampaignMail mail,
        string recipientName,
        MailWords words,
        MailLinks links,
        Language language
    )
    {
        var late = mail.Lines.Sum(line => line.Count);
        string FormatLine(CampaignMailLine line) =>
            $"- {language.Number(line.Count)} {line.Words.In(language)}{(line.Due is { } due ? language.Say($", hạn {due.Print()}", $", due {due.Print()}") : "")}";
        return new MailContent
        {
            Language = language,
            Subject = words.Format(
                "subject",
                ("unit", mail.Unit),
                ("count", language.Number(late)),
                ("campaign", mail.Campaign)
            ),
            Greeting = words.Format("greeting", ("name", recipientName)),
            Lead = words.Format(
                mail.IsAhead ? "leadAhead" : "leadLate",
                ("unit", mail.Unit),
                ("campaign", mail.Campaign)
            ),
            Paragraphs =
            [
                .. mail.Lines.Select(FormatLine),
                .. mail.Note is { Length: > 0 } note ? [note] : Array.Empty<string>(),
            ],
            Button = new(
                language.Say("Xem danh sách", "View the list"),
                links.ToCampaign(mail.Id, mail.UnitId, isLate: !mail.IsAhead)
            ),
            Footer = words.Format("footer"),
        };
    }

    public static MailContent Compose(
        CampaignWeekMail mail,
        string recipientName,
        MailWords words,
        MailLinks links,
        Language language
    )
    {
        var total = TotalOf(mail);
        string FormatLine(CampaignWeekUnit unit) =>
            language.Say(
                $"- {unit.Name}: hoàn thành {language.Number(unit.Done)}/{language.Number(unit.Scope)}",
                $"- {unit.Name}: {language.Number(unit.Done)} of {language.Number(unit.Scope)} done"
            )
            + (
                unit.Late > 0
                    ? language.Say($", {language.Number(unit.Late)} chậm", $", {language.Number(unit.Late)} overdue")
                    : ""
            );
        return new MailContent
        {
            Language = language,
            Subject = words.Format(
                "subject",
                ("campaign", mail.Campaign),
                ("done", total.FractionIn(language)),
                ("day", mail.Day.Print())
            ),
            Greeting = words.Format("greeting", ("name", recipientName)),
            Lead = words.Format(
                "lead",
                ("done", total.FractionIn(language)),
                ("counted", mail.Counted.In(language)),
                ("share", total.PercentIn(language))
            ),
            Paragraphs = [.. mail.Units.Where(unit => mail.Changed.Contains(unit.Unit)).Select(FormatLine)],
            Button = new(language.Say("Xem bảng theo dõi", "View progress"), links.ToBoard(mail.Id)),
            Footer = words.Format("footer"),
        };
    }

    /// <summary>Reads the total, which the outbox stores in Vietnamese notation: "20/3.494".</summary>
    private static Share TotalOf(CampaignWeekMail mail)
    {
        var counts = mail.Fraction.Split('/');
        return new(Parse(counts[0]), Parse(counts[1]));

        static int Parse(string count) =>
            int.Parse(count, NumberStyles.AllowThousands, Language.Vietnamese.NumberFormat());
    }
}
