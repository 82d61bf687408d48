using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>The weekly brief as an email.</summary>
internal static class BriefContent
{
    /// <param name="others">the notices of the same morning</param>
    public static MailContent Compose(Brief brief, IEnumerable<MailSection> others, MailLinks links, Language language)
    {
        var topNews = brief.News.Take(SituationView.MaxNews).Select(NewsItem);
        MailSection[] sections =
        [
            new(SituationWords.TopNews.In(language), [.. topNews, .. FollowUpItems()]),
            SectionOf(brief.Needs),
            .. others,
            .. brief.Reports is { } reports ? [SectionOf(reports)] : Array.Empty<MailSection>(),
            new(SituationWords.MoreNews.In(language), [.. brief.News.Skip(SituationView.MaxNews).Select(NewsItem)]),
            SectionOf(brief.Changes),
        ];
        var asOf = new MailButton(brief.AsOf, links.GetUrl("/"));
        return new MailContent
        {
            Language = language,
            Subject = $"{brief.Week}: {SubjectOf(brief)}",
            Greeting = $"{brief.Unit} · {brief.Week}",
            Lead = brief.News.Count == 0 ? brief.Headline : "",
            Sections = [.. sections.Where(section => !section.Items.IsEmpty)],
            Links = brief.MoreWork is { } more ? [new(more, links.OfWork), asOf] : [asOf],
            Footer = $"{new Text("Đổi cách nhận thư", "Change your email preferences").In(language)}: {links.OfDigest}",
        };

        MailSection SectionOf(BriefPart part) => new(part.Title, [.. part.Lines.Select(ItemOf)]);

        MailItem NewsItem(NewsLine line) =>
            new(
                line.Lead,
                line.Sentences(),
                new(line.Button, links.GetUrl(line.Address)),
                State: $"{new Text("Mức", "Status").In(language)}: {line.Signal.Name().In(language)}",
                Pressing: line.Signal == Signal.Poor
            );

        MailItem[] FollowUpItems() =>
            brief.Urged is { } followUps
                ?
                [
                    new(
                        followUps.Words,
                        followUps.LatestAnswers ?? "",
                        new(new Text("Xem", "View").In(language), links.GetUrl(followUps.Address))
                    ),
                ]
                : [];

        MailItem ItemOf(BriefLine line) =>
            new(line.Title, line.Note, new(line.Button, links.GetUrl(line.Address)), line.State, line.IsPressing);
    }

    /// <summary>A phone shows only the beginning of a subject, so bad news comes first.</summary>
    private static string SubjectOf(Brief brief)
    {
        if (brief.Needs.Lines.IsEmpty)
            return brief.Headline;
        return brief.News.Count > 0
            ? $"{brief.Headline}. {brief.Needs.Title}"
            : $"{brief.Needs.Title}. {brief.Headline}";
    }
}
