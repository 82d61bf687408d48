using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Digests;
using Procedures.Mails;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>
/// A leader's morning email: what is late or due soon, the most serious first. Each item has one line and one button.
/// </summary>
internal static class DigestContent
{
    public static MailContent Compose(
        DigestMail mail,
        string recipientName,
        IReadOnlyDictionary<CaseId, CaseSummary> cases,
        ReferenceData referenceData,
        MailLinks links,
        Language language
    )
    {
        var words = new DigestWords(referenceData, mail.Day, language);
        var texts = referenceData.Words(MailKinds.Digest, mail.Day, language);
        var groups = mail.Lines.Where(line => cases.ContainsKey(line.Case)).GroupBy(line => line.Consequence).ToArray();
        return new MailContent
        {
            Language = language,
            Subject = texts.Format(
                "subject",
                ("day", mail.Day.Describe(language)),
                ("counts", string.Join(", ", groups.Select(group => words.DescribeCount(group.Key, group.Count()))))
            ),
            Greeting = texts.Format("greeting", ("name", recipientName)),
            Lead = texts.Format("lead", ("count", mail.Lines.Length + mail.More)),
            Sections =
            [
                .. groups.Select(group => new MailSection(
                    words.Title(group.Key, group.Count()),
                    [.. group.Select(line => Item(line, cases[line.Case], words, links))]
                )),
            ],
            Paragraphs = [.. ClosingParagraphs(mail, texts)],
            Button = new(words.Say("Xem tất cả", "View all"), links.OfWork),
            Footer = texts.Format("footer", ("address", links.OfDigest)),
        };
    }

    private static MailItem Item(DigestMailLine line, CaseSummary @case, DigestWords words, MailLinks links) =>
        new(
            words.Lead(line),
            words.Text(line, @case),
            new(words.Say("Mở hồ sơ", "Open the case"), links.ToCase(line.Case))
        );

    private static IEnumerable<string> ClosingParagraphs(DigestMail mail, MailWords texts)
    {
        if (mail.More > 0)
            yield return texts.Format("more", ("count", mail.More));
        if (mail.Known > 0)
            yield return texts.Format("known", ("count", mail.Known));
    }
}

/// <summary>The words of a digest's lines, for the email and for the page that shows it.</summary>
internal sealed class DigestWords(ReferenceData referenceData, DateOnly today, Language language)
{
    public string Say(string vi, string en) => language.Say(vi, en);

    public string Title(Consequence consequence, int count) =>
        consequence switch
        {
            Consequence.StatutoryLate => Say(
                $"Quá hạn pháp định ({count})",
                $"Past a statutory deadline ({Numbers.Format(count).En})"
            ),
            Consequence.InternalLate => Say(
                $"Quá hạn nội bộ ({count})",
                $"Past an internal deadline ({Numbers.Format(count).En})"
            ),
            Consequence.DueSoon => Say($"Sắp đến hạn ({count})", $"Due soon ({count})"),
            Consequence.Parked => Say(
                $"Hồ sơ có bước gặp lỗi ({count})",
                $"Cases with errors ({Numbers.Format(count).En})"
            ),
        };

    /// <summary>"2 quá hạn pháp định", for the subject.</summary>
    public string DescribeCount(Consequence consequence, int count) =>
        consequence switch
        {
            Consequence.StatutoryLate => Say(
                $"{count} quá hạn pháp định",
                $"{Numbers.Format(count).En} past a statutory deadline"
            ),
            Consequence.InternalLate => Say(
                $"{count} quá hạn nội bộ",
                $"{Numbers.Format(count).En} past an internal deadline"
            ),
            Consequence.DueSoon => Say($"{count} sắp đến hạn", $"{count} due soon"),
            Consequence.Parked => Say($"{count} hồ sơ có lỗi", $"{Numbers.Format(count).En} with errors"),
        };

    public string Lead(DigestMailLine line) =>
        line switch
        {
            { Consequence: Consequence.Parked } => Say(
                "Có bước dừng lại chờ quản trị",
                "A step needs an administrator's attention"
            ),
            { Consequence: Consequence.DueSoon, Due: var due } when due == today => Say("Hôm nay đến hạn", "Due today"),
            { Consequence: Consequence.DueSoon, Days: 0, Due: var due } => Say(
                $"Hạn {due.Describe(language)}, ngày nghỉ",
                $"Due {due.Describe(language)}, a non-working day"
            ),
            { Consequence: Consequence.DueSoon } => Say(
                $"Còn {line.Days} ngày làm việc, hạn {line.Due.Describe(language)}",
                $"{Plural.Format(line.Days, "working day")} left, due {line.Due.Describe(language)}"
            ),
            _ => Say(
                $"Quá hạn {line.Days} ngày làm việc, hạn {line.Due.Describe(language)}",
                $"{Plural.Format(line.Days, "working day")} overdue, was due {line.Due.Describe(language)}"
            ),
        };

    public string Text(DigestMailLine line, CaseSummary @case) =>
        line.Secret
            ? @case.Number
            : string.Join(
                " · ",
                new[]
                {
                    NameOf(line.Of, @case),
                    CaseNameTranslation.TranslateForEmail(language, @case, referenceData),
                    @case.Number,
                    referenceData.Directory.LabelOf(@case.Organisation).In(language),
                }.Where(word => word.Length > 0)
            );

    private string NameOf(string stepOrSpan, CaseSummary @case)
    {
        var definition = referenceData.Definitions.Find(@case.DefinitionVersion);
        return definition is null ? ""
            : definition.Nodes.TryGetValue(stepOrSpan, out var node) ? node.Label.In(language)
            : definition.Spans.FirstOrDefault(span => span.Id == stepOrSpan)?.Name.In(language)
                ?? definition.Name.In(language);
    }
}
