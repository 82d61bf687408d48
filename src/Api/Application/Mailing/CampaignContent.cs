using Procedures.Api.Application.Mail;
using Procedures.Api.Storage.Mail;
using Procedures.Definitions;
using Procedures.Mails;

namespace Procedures.Api.Application.Mailing;

/// <summary>One mail that lists everything that a unit has not yet reached in a campaign. There is never a mail for each case.</summary>
internal static class CampaignContent
{
    public static MailContent Of(
        CampaignMail mail,
        string name,
        MailWords words,
        MailAddresses addresses,
        Language language
    )
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        var late = mail.Lines.Sum(line => line.Count);
        string Line(CampaignMailLine line) =>
            $"- {Number(line.Count)} {line.Words.In(language)}{(line.Due is { } due ? Say($", hạn {due.Print()}", $", due {due.Print()}") : "")}";
        return new MailContent
        {
            Language = language,
            Subject = words.Say("subject", ("unit", mail.Unit), ("count", Number(late)), ("campaign", mail.Campaign)),
            Greeting = words.Say("greeting", ("name", name)),
            Lead = words.Say(mail.IsAhead ? "leadAhead" : "leadLate", ("unit", mail.Unit), ("campaign", mail.Campaign)),
            Paragraphs =
            [
                .. mail.Lines.Select(Line),
                .. mail.Note is { Length: > 0 } note ? [note] : Array.Empty<string>(),
            ],
            Button = new(Say("Xem danh sách", "See the list"), addresses.OfCampaign(mail.Id, mail.UnitId)),
            Footer = words.Say("footer"),
        };
    }

    public static MailContent Of(
        CampaignWeekMail mail,
        string name,
        MailWords words,
        MailAddresses addresses,
        Language language
    )
    {
        string Say(string vi, string en) => language == Language.English ? en : vi;
        string Line(CampaignWeekUnit unit) =>
            Say(
                $"- {unit.Name}: hoàn thành {Number(unit.Done)}/{Number(unit.Scope)}",
                $"- {unit.Name}: {Number(unit.Done)} of {Number(unit.Scope)} done"
            ) + (unit.Late > 0 ? Say($", {Number(unit.Late)} chậm", $", {Number(unit.Late)} late") : "");
        return new MailContent
        {
            Language = language,
            Subject = words.Say(
                "subject",
                ("campaign", mail.Campaign),
                ("done", mail.Fraction),
                ("day", mail.Day.Print())
            ),
            Greeting = words.Say("greeting", ("name", name)),
            Lead = words.Say(
                "lead",
                ("done", mail.Fraction),
                ("counted", mail.Counted.In(language)),
                ("share", mail.Percent)
            ),
            Paragraphs = [.. mail.Units.Where(unit => mail.Changed.Contains(unit.Unit)).Select(Line)],
            Button = new(Say("Xem bảng theo dõi", "See the board"), addresses.OfBoard(mail.Id)),
            Footer = words.Say("footer"),
        };
    }

    private static string Number(int number) => number.ToString("#,0", Vietnamese.Culture);
}
