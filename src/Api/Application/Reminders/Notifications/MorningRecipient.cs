using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;
using Procedures.Digests;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>The possible news for one person in one round. Decides whether to send an email.</summary>
internal sealed record MorningRecipient(Leader Leader, MailRhythm Rhythm, DateOnly Today)
{
    /// <summary>The deadlines that concern them.</summary>
    public ImmutableArray<DigestLine> Lines { get; init; } = [];

    /// <summary>The statutory limits of other people's work that their email would name.</summary>
    public ImmutableArray<LimitWarning> Warnings { get; init; } = [];

    /// <summary>Reminders and notices that wait for their next email.</summary>
    public ImmutableArray<WaitingMail> Waiting { get; init; } = [];

    /// <summary>Those of <see cref="Waiting"/> that are still relevant, and that the person may get.</summary>
    public ImmutableArray<CaseNews> News { get; init; } = [];

    /// <summary>Earlier emails that no server has taken.</summary>
    public ImmutableArray<OutboxMail> Unsent { get; init; } = [];

    /// <summary>The tasks that they have gained or lost, and have not been notified of.</summary>
    public ImmutableArray<MovedWork> Moves { get; init; } = [];

    /// <summary>It is their first working morning of the week.</summary>
    public bool BeginsWeek { get; init; }

    /// <summary>The committee whose weekly brief they get; null: they get none.</summary>
    public OrganisationId? BriefUnit { get; init; }

    /// <summary>Their first working day of a later week. Null if they get no brief.</summary>
    public DateOnly? NextBriefDay { get; init; }

    public PersonId Person => Leader.Person;

    public bool IsBriefDue => BriefUnit is not null && (BeginsWeek || Unsent.Any(mail => mail.Kind == MailKinds.Brief));

    /// <summary>False if the person's work need not even be loaded.</summary>
    public bool MayHaveNews =>
        IsBriefDue
        || !Waiting.IsEmpty
        || !Unsent.IsEmpty
        || MustBeWarned
        || Lines.Any(line => IsNews(line) || line.Item.Due == Today);

    private bool MustBeWarned => Warnings.Any(warning => warning.CausesMail);

    /// <summary>An email has reported their own overdue work, and it is still not done.</summary>
    private bool IsBehind =>
        Lines.Any(line => !line.Item.Secret && IsAssignedToRecipient(line) && IsLate(line) && !IsNewlyLate(line));

    /// <summary>Ordinary and restricted work are judged separately, so that the email about one reveals nothing about the other.</summary>
    public bool WantsMail(IEnumerable<OwnWork> ownTasks, bool restricted)
    {
        OwnWork[] tasks = [.. ownTasks.Where(work => work.Restricted == restricted)];
        CaseNews[] waiting = [.. News.Where(news => news.IsRestricted == restricted)];
        DigestLine[] lines = restricted ? [] : [.. Lines.Where(line => !line.Item.Secret)];
        if (Unsent.Any(mail => mail.Class.IsNeedToKnow() == restricted))
            return true;
        if (Rhythm == MailRhythm.Urgent)
            return tasks.Any(work => work.Due == Today || (work.IsNews && work.Due < Today))
                || lines.Any(line => IsAssignedToRecipient(line) && IsNewlyLate(line))
                || waiting.Any(news => news.IsUrgent);
        if (Rhythm == MailRhythm.Weekly && !BeginsWeek)
            return false;
        return tasks.Any(work => work.IsNews)
            || (!restricted && Moves.Any(work => work.IsLost))
            || lines.Any(IsNews)
            || (!restricted && MustBeWarned)
            || waiting.Any(news => restricted || !WaitsForBrief(news, tasks));
    }

    /// <summary>What is different since the last email, the most pressing first.</summary>
    public IEnumerable<MorningCause> Causes(IEnumerable<OwnWork> ownTasks)
    {
        OwnWork[] tasks = [.. ownTasks.Where(work => !work.Restricted)];
        DigestLine[] late =
        [
            .. Lines.Where(line => !line.Item.Secret && IsLate(line)).OrderByDescending(IsAssignedToRecipient),
        ];
        CaseNews[] ordinary = [.. News.Where(news => !news.IsRestricted).OrderByDescending(news => news.IsImportant)];
        foreach (var news in ordinary.Where(news => news.IsUrgent))
            yield return news.Cause;
        foreach (var warning in Warnings.Where(warning => warning.CausesMail))
            yield return new(warning.Line.Case, new("Có thể trễ hạn pháp định", "Statutory deadline at risk"));
        foreach (var work in tasks.Where(work => work.IsNews))
            yield return new(work.Case, new("Việc mới", "New"));
        foreach (var work in tasks.Where(work => work.Due == Today))
            yield return new(work.Case, new("Hạn hôm nay", "Due today"));
        foreach (var news in ordinary.Where(news => news.IsImportant))
            yield return news.Cause;
        foreach (var line in late.Where(IsNewlyLate))
            yield return new(line.Item.Case, new("Vừa quá hạn", "Now overdue"));
        foreach (var news in ordinary)
            yield return news.Cause;
        foreach (var item in late.Select(line => line.Item))
            yield return new(
                item.Case,
                new(
                    $"Quá hạn {item.DaysLate(Today)} ngày làm việc",
                    $"{Plural.Format(item.DaysLate(Today), "working day")} overdue"
                )
            );
    }

    /// <summary>An email lists everything that is late, so all of it is repeated together a week later.</summary>
    public IEnumerable<ReportedDeadline> MailedLines() =>
        from line in Lines
        where !line.Item.Secret && (line.Consequence != Consequence.DueSoon || IsAssignedToRecipient(line))
        select new ReportedDeadline(line.Item.Case, line.Item.Deadline, line.Consequence, line.Item.Due, Today);

    public IEnumerable<ReportedDeadline> MailedWarnings() =>
        from warning in Warnings
        where warning.IsNews
        let line = warning.Line
        select new ReportedDeadline(line.Case, line.Deadline, Consequence.DueSoon, line.Risk.Limit.Due, Today);

    /// <summary>A reader of the brief learns there about other people's work, and about work that has long been late.</summary>
    private bool IsNews(DigestLine line)
    {
        if (line is not { IsNews: true, Consequence: not Consequence.DueSoon, Item.ComesRound: false })
            return false;
        if (BriefUnit is null || line.Item.IsParked)
            return true;
        return IsAssignedToRecipient(line) && IsNewlyLate(line) && (line.Item.Statutory || !IsBehind);
    }

    /// <summary>
    /// For a leader, a preset reminder waits for the weekly brief if the brief comes before the due date. Otherwise it
    /// triggers an email in two cases: the deadline is statutory; or the task is the leader's own, is not overdue yet,
    /// and the leader is not behind.
    /// </summary>
    private bool WaitsForBrief(CaseNews news, OwnWork[] tasks)
    {
        if (BriefUnit is null || BeginsWeek || news.Reminder is not { IsDesigned: false } reminder)
            return false;
        if (NextBriefDay < reminder.Due)
            return true;
        return !news.IsImportant && (IsBehind || reminder.Due < Today || !tasks.Any(news.IsAbout));
    }

    private bool IsAssignedToRecipient(DigestLine line) => line.Item.Handlers.Contains(Person);

    private static bool IsLate(DigestLine line) =>
        line.Consequence is Consequence.StatutoryLate or Consequence.InternalLate;

    private static bool IsNewlyLate(DigestLine line) =>
        IsLate(line) && (line.Told?.Consequence, line.Told?.Due) != (line.Consequence, line.Item.Due);
}
