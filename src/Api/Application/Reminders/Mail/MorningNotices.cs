using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Digests;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>Gives each reminder and notice its place in a morning email: on the line of the reader's own task, or on a line of its own.</summary>
internal static class MorningNotices
{
    /// <summary>
    /// Returns one line for the rows of a shared sheet, with the dates of the first row. The line is marked as new or
    /// returned if any row is.
    /// </summary>
    public static MorningTask TaskOf(OwnWork[] rows, IReadOnlyList<CaseNews> news)
    {
        var first = TaskOf(rows[0], news);
        if (rows.Length == 1)
            return first;
        var newest = TaskOf(rows.OrderBy(row => row.Told).ThenByDescending(row => row.Returned).First(), news);
        return first with
        {
            Sheet = new(rows[0].Sheet!, rows.Length),
            News = newest.News,
            Came = newest.Came,
            Notes = NotesOf(news.Where(reminder => rows.Any(reminder.IsAbout))),
        };
    }

    public static MorningTask TaskOf(OwnWork work, IEnumerable<CaseNews> news)
    {
        var task = new MorningTask(work.Case, work.Item, work.Step, work.Due, News: null)
        {
            Limits = work.Limits,
            Notes = NotesOf(news.Where(reminder => reminder.IsAbout(work))),
        };
        return work.Told
            ? task
            : task with
            {
                News = work.Returned ? WorkNews.Returned : WorkNews.New,
                Came = work.Came,
            };
    }

    /// <summary>Returns the lines of everything that no listed task shows. Several reminders of one deadline share a line.</summary>
    public static IEnumerable<MorningNotice> NotCoveredBy(IReadOnlyList<OwnWork> listed, IReadOnlyList<CaseNews> news)
    {
        var reminders = news.Where(entry => entry.Reminder is not null && !listed.Any(entry.IsAbout))
            .OrderByDescending(entry => entry.IsImportant)
            .ThenBy(entry => entry.Reminder!.Due)
            .GroupBy(entry => (entry.Case.Id, entry.Reminder!.Deadline))
            .Select(ofDeadline => FromReminder(ofDeadline.Last()) with { Notes = NotesOf(ofDeadline) });
        return reminders.Concat(news.Where(entry => entry.Reminder is null).Select(FromNotice));
    }

    private static Text[] NotesOf(IEnumerable<CaseNews> reminders) =>
        [.. reminders.Select(entry => entry.Reminder?.Note).OfType<Text>().Distinct()];

    private static MorningNotice FromNotice(CaseNews news)
    {
        var notice = (NoticeMail)news.Model;
        var step = InBothLanguages(news, context => context.NameOf(notice.Step));
        return new(news.Case.Id, notice.Subject, notice.Body, Passing: false, step)
        {
            At = news.At,
            IsToMember = IsToMember(news),
        };
    }

    /// <summary>Recalculates the days left, because the reminder may have waited in the outbox.</summary>
    private static MorningNotice FromReminder(CaseNews news)
    {
        var today = news.Context.AsOf;
        var work = news.Work.Where(item => !IsRestricted(item, news)).ToArray();
        // the step's due date must not hide an earlier limit
        var limit =
            news.Limit!.Kind == LimitKind.Step && work is [var only]
                ? WorkLimits.Compute(only, news.Case, news.Context.Definition!).Binding!
                : news.Limit;
        var daysLeft = limit.DaysLeft(today, news.Context.ReferenceData.CalendarOf(news.Case.Organisation, today));
        var reminder = news.Reminder! with { Due = limit.Due, DaysLeft = daysLeft };
        var assignedItem = work.FirstOrDefault(item =>
            MailContext.AssigneesOf(item).Any(assignee => assignee.Person == news.Context.Person)
        );
        return new(
            news.Case.Id,
            Title: InBothLanguages(news, context => ReminderContent.Compose(reminder, context).Subject),
            Words: InBothLanguages(news, context => string.Join('\n', DetailLines(context))),
            Passing: true,
            Kind: InBothLanguages(news, context => $"{context.NameOf(reminder.Of)} ({DescribeDeadline(context)})")
        )
        {
            At = news.At,
            Lead = news.IsOfWatchedDay
                ? null
                : InBothLanguages(news, context => ReminderContent.Compose(reminder, context).Lead),
            Item = assignedItem?.Id,
            IsToMember = IsToMember(news),
        };

        string DescribeDeadline(MailContext context) =>
            news.IsOfWatchedDay
                ? $"{limit.Due.Print()}"
                : $"{LimitWords.Name(limit, context.Definition).In(context.Language)}: {limit.Due.Print()}";

        IEnumerable<string> DetailLines(MailContext context)
        {
            yield return $"{context.ProcedureName}, {context.Organisation}";
            var calendarDays = limit.Due.DayNumber - today.DayNumber;
            if (!news.IsOfWatchedDay)
                yield return DescribeDeadline(context);
            else if (calendarDays > 0)
                yield return context.Say($"{calendarDays} ngày nữa", $"{Plural.Format(calendarDays, "day")} to go");
            foreach (var item in work)
                yield return $"{context.Say("Đang chờ", "Waiting for")} {context.AssigneeNames(item)}: {context.NameOf(item.Step)}";
        }
    }

    private static bool IsRestricted(WorkItem item, CaseNews news) =>
        Projection.ClassOf(item.Step, news.Case.Class, news.Context.Definition).IsNeedToKnow();

    private static bool IsToMember(CaseNews news) =>
        news.Context.WorkItemFor(null) is null
        && !news.Context.ReferenceData.Directory.PostsOf(news.Context.Person, news.Context.AsOf).Any();

    private static Text InBothLanguages(CaseNews news, Func<MailContext, string> write) =>
        new(
            write(news.Context with { Language = Language.Vietnamese }),
            write(news.Context with { Language = Language.English })
        );
}
