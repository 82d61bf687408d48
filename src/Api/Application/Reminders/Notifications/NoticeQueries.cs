using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <param name="Address">the page of the case; null if the viewer may not open it</param>
public sealed record NoticeView(DateOnly On, string Title, string Text, string? Address);

/// <summary>Lists the reminders and notices of a person's recent emails, also those that an email only counts.</summary>
[Singleton]
public sealed class NoticeQueries(MorningStore store, MailWriter writer, CaseStore cases)
{
    public const int RecentDays = 14;
    public const int MaxNotices = 500;

    /// <summary>Leaves out reminders of work that is done, and restricted cases that the viewer may not open.</summary>
    public async Task<IReadOnlyList<NoticeView>> RecentAsync(Viewer viewer, Language language)
    {
        var today = viewer.Today;
        var rows = await store.IncludedAsync(
            fromKey: MorningMails.KeyOf(viewer.Person, today.AddDays(-RecentDays)),
            beforeKey: MorningMails.KeyOf(viewer.Person, today.AddDays(1)),
            MaxNotices
        );
        var all = rows.Select(row => writer.NewsOf(row, today))
            .OfType<CaseNews>()
            .Where(news => news.WhyOutdated is null)
            .ToArray();
        var (visible, _) = await cases.VisibilityAsync(
            viewer.ForReads(),
            [.. all.Select(news => news.Case.Id).Distinct()]
        );

        // A restricted step of an ordinary case appears only in the inbox.
        var restricted = all.Where(news => news.Case.Class.IsNeedToKnow() && visible.Contains(news.Case.Id))
            .Select(NumberOnly);
        // a reminder shows the present state of its case, while a notice only repeats its email
        var readable = all.Where(news =>
            !news.IsRestricted && (news.Reminder is null || visible.Contains(news.Case.Id))
        );
        var ordinary = MorningNotices.NotCoveredBy(listed: [], [.. readable.OrderBy(news => news.Id)]).Select(ViewOf);
        return [.. restricted.Distinct().Concat(ordinary).OrderByDescending(notice => notice.On)];

        NoticeView NumberOnly(CaseNews news) =>
            new(
                news.At.Day,
                $"{news.Heading.In(language)}: {news.Case.Number}",
                Text: "",
                $"/cases/{news.Case.Id}?tab=history"
            );

        NoticeView ViewOf(MorningNotice notice) =>
            new(
                notice.At!.Value.Day,
                notice.Title.In(language),
                string.Join('\n', notice.Notes.Append(notice.Words).Select(text => text.In(language))),
                visible.Contains(notice.Case) ? $"/cases/{notice.Case}" : null
            );
    }
}
