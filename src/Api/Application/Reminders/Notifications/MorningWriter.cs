using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Digests;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>The data shared by all emails of one round.</summary>
/// <param name="KeySuffix">distinguishes the emails of this round from the other emails of the day</param>
internal sealed record MorningRound(ReferenceData ReferenceData, Instant Now, string KeySuffix)
{
    /// <summary>Null after the morning, because later emails report only the reader's own work.</summary>
    public OverdueTasks? Late { get; init; }

    public Dictionary<OrganisationId, BriefWriter> Briefs { get; init; } = [];
}

/// <summary>Writes one person's emails and short messages in one transaction.</summary>
[Singleton]
public sealed class MorningWriter(
    MorningStore store,
    MovedWorkStore moves,
    Briefs briefs,
    MailWriter writer,
    IOptions<GatewayOptions> gateway,
    Quarantine quarantine
)
{
    private const int MaxParallelism = 8;

    /// <summary>If somebody's email fails, their news waits for the next round.</summary>
    /// <returns>how many emails were written</returns>
    internal async Task<int> WriteToAllAsync(
        IEnumerable<MorningRecipient> readers,
        Func<PersonId, bool> isReachable,
        MorningRound round,
        CancellationToken cancel
    )
    {
        var written = 0;
        var batches = new Batches<MorningRecipient>(
            WorkKind.MorningEmails,
            reader => $"{reader.Person}",
            batch => WriteOrDropAsync(batch[0])
        )
        {
            Parallelism = MaxParallelism,
        };
        await quarantine.RunAsync(batches, readers, cancel);
        return written;

        async Task WriteOrDropAsync(MorningRecipient reader)
        {
            if (!isReachable(reader.Person))
                await DropAsync(reader, round.Now, cancel);
            else if (await WriteAsync(reader, round, cancel))
                Interlocked.Increment(ref written);
        }
    }

    /// <returns>whether an email was written</returns>
    private async Task<bool> WriteAsync(MorningRecipient reader, MorningRound round, CancellationToken cancel)
    {
        var ownTasks = await store.TasksOfAsync(reader.Person, cancel);
        var changes = ReplaceUnsent(reader);
        reader = reader with
        {
            News = SelectSendable(reader, ownTasks, round.Now, changes),
            Moves = [.. await moves.ListAsync(reader.Person, reader.Today, cancel)],
        };
        var key = MorningMails.KeyOf(reader.Person, reader.Today) + round.KeySuffix;

        var brief = reader.IsBriefDue ? await BriefAsync(reader, ownTasks, round) : null;
        if (brief is not null || reader.WantsMail(ownTasks, restricted: false))
        {
            changes.Lines.AddRange(reader.MailedLines().Concat(reader.MailedWarnings()));
            if (Compose(reader, ownTasks, brief, round) is { } model)
                AddMail(key, brief is null ? MailKinds.Morning : MailKinds.Brief, model);
        }
        if (reader.WantsMail(ownTasks, restricted: true) && CountRestricted(reader, ownTasks) is { } counts)
            AddMail($"{key}/restricted", MailKinds.Restricted, counts);

        RecordUnsentReasons(reader, changes);
        return await store.WriteAsync(changes, round.Now, cancel) && changes.Mails.Count > 0;

        void AddMail(string mailKey, string kind, MailModel model)
        {
            var restricted = model is RestrictedMail;
            var tasks = ownTasks.FindAll(work => work.Restricted == restricted);
            var included = reader.News.Where(news => news.IsRestricted == restricted).Select(news => news.Id);
            var mail = new WrittenMail(mailKey, kind, model, tasks, [.. included]);
            changes.Mails.Add(mail);
            changes.Moves.AddRange(reader.Moves.Where(work => work.IsRestricted == restricted));
            if (!gateway.Value.IsConfigured || tasks.Count == 0)
                return;
            var due = restricted ? null : tasks.Min(task => task.Due);
            changes.Messages.AddRange(
                ShortMessages.BuildQueueCalls(mailKey, reader.Person, mail.Class, tasks.Count, due)
            );
        }
    }

    /// <summary>Drops the waiting emails of a person who cannot open the pages that they link to.</summary>
    private Task<bool> DropAsync(MorningRecipient reader, Instant now, CancellationToken cancel)
    {
        var changes = ReplaceUnsent(reader);
        foreach (var waiting in reader.Waiting)
            changes.Dropped[waiting.Mail.Id] = MailReasons.Unreachable;
        return store.WriteAsync(changes, now, cancel);
    }

    /// <summary>Each round replaces the emails that no server has taken.</summary>
    private static MorningBatch ReplaceUnsent(MorningRecipient reader)
    {
        var changes = new MorningBatch(reader.Person, reader.Leader.Name);
        foreach (var unsent in reader.Unsent)
            changes.Dropped[unsent.Id] = null;
        return changes;
    }

    /// <summary>Returns the reminders and notices that can be sent, and drops the others with their reasons.</summary>
    private ImmutableArray<CaseNews> SelectSendable(
        MorningRecipient reader,
        List<OwnWork> ownTasks,
        Instant now,
        MorningBatch changes
    )
    {
        var sendable = ImmutableArray.CreateBuilder<CaseNews>();
        foreach (var waiting in reader.Waiting)
        {
            if (writer.NewsOf(waiting, reader.Today) is not { } news)
                changes.Dropped[waiting.Mail.Id] = MailReasons.Ended;
            else if (news.WhyOutdated is { } reason)
                changes.Dropped[news.Id] = reason;
            else if (news.IsRestricted && !HasRestrictedTask(news, ownTasks) && !HasAccess(news, now))
                changes.Dropped[news.Id] = MailReasons.Restricted;
            else
                sendable.Add(news);
        }
        return sendable.ToImmutable();
    }

    /// <summary>
    /// Records a reason for each reminder or notice that no email of this round includes. Its case shows the reason.
    /// </summary>
    private static void RecordUnsentReasons(MorningRecipient reader, MorningBatch changes)
    {
        var included = changes.Mails.SelectMany(mail => mail.Included);
        foreach (var id in reader.News.Select(news => news.Id).Except(included))
        {
            if (reader.Rhythm == MailRhythm.Urgent)
                changes.Dropped[id] = MailReasons.UrgentOnly;
            else
                changes.Postponed[id] = reader.Rhythm == MailRhythm.Weekly ? MailReasons.Weekly : MailReasons.Brief;
        }
    }

    private static RestrictedMail? CountRestricted(MorningRecipient reader, List<OwnWork> ownTasks)
    {
        var tasks = ownTasks.Count(work => work.Restricted);
        var notices = reader.News.Count(news => news.IsRestricted && !HasRestrictedTask(news, ownTasks));
        return tasks + notices == 0 ? null : new(reader.Today, tasks) { Notices = notices };
    }

    private static bool HasRestrictedTask(CaseNews news, List<OwnWork> ownTasks) =>
        ownTasks.Exists(work => work.Restricted && work.Case == news.Case.Id);

    private static bool HasAccess(CaseNews news, Instant now)
    {
        var person = news.Context.Person;
        var posts = news.Context.ReferenceData.Directory.PostsOf(person, now.Day);
        AccessGrant[] accessList = [.. news.Case.Circle?.Values ?? []];
        var isInvolved = accessList.Any(row => row.Person == person && row.As == AccessGrant.Involved);
        return !isInvolved
            && accessList.Any(row => row.GrantsAccessAt(now) && (row.Person == person || IsOwnPost(row)));

        bool IsOwnPost(AccessGrant row) =>
            row.Person is null && posts.Any(post => post.Role == row.Role && post.Organisation == row.Organisation);
    }

    /// <summary>
    /// Null when nothing is wrong, nothing has changed, nothing needs the reader, and the brief includes none of the
    /// reader's saved views.
    /// </summary>
    private async Task<Brief?> BriefAsync(MorningRecipient reader, List<OwnWork> ownTasks, MorningRound round)
    {
        var brief = await briefs.WriteAsync(
            round.Briefs[reader.BriefUnit!.Value],
            reader.Person,
            ownTasks,
            isForEmail: true,
            Language.Vietnamese
        );
        var hasNews = brief.News.Count > 0 || !brief.Needs.Lines.IsEmpty || !brief.Changes.Lines.IsEmpty;
        return hasNews || !reader.Warnings.IsEmpty || brief.Reports is not null ? brief : null;
    }

    /// <summary>Null when there is nothing to say.</summary>
    private static MorningMail? Compose(
        MorningRecipient reader,
        List<OwnWork> ownTasks,
        Brief? brief,
        MorningRound round
    )
    {
        var tree = round.ReferenceData.Directory;
        var plan = Morning.Plan(reader.Leader, ownTasks, reader.Lines, hasReminder: false, tree, reader.Today);
        CaseNews[] news = [.. reader.News.Where(entry => !entry.IsRestricted)];
        OwnWork[] listed = brief is null ? [.. plan.Tasks] : [];
        ImmutableArray<MorningNotice> notices = [.. MorningNotices.NotCoveredBy(listed, news)];
        // an unsent email may name cases of a post that has ended since
        var unsent = tree.LostPostsOf(reader.Person, reader.Today) is [] ? reader.Unsent : [];
        var lost = MovedWorkMails.WithUnsent(MovedWorkMails.LostAmong(reader.Moves), unsent, ownTasks);
        MorningWarning[] warnings = [.. reader.Warnings.Select(warning => warning.Line)];
        if (brief is not null)
            return new(reader.Today, Tasks: [], MoreTasks: 0, Units: [], notices, plan.Parked)
            {
                Brief = brief,
                Lost = lost,
                Warnings = warnings,
                Cause = news.FirstOrDefault(entry => entry.IsUrgent)?.Cause,
            };

        var leads = reader.Leader.Leads;
        var topmostUnits = leads.Where(unit => !tree.AncestorsAt(unit, reader.Today).Any(leads.Contains));
        OverdueGroup[] late =
            plan.Units.IsEmpty || round.Late is null
                ? []
                : [.. topmostUnits.SelectMany(unit => round.Late.ByResponsibleUnit(new(unit)))];
        var lineCount = plan.Tasks.Length + late.Length + plan.Parked.Length + notices.Length + warnings.Length;
        if (lineCount == 0 && lost is null)
            return null;
        return new(
            reader.Today,
            [.. Morning.GroupIntoLines(listed).Select(rows => MorningNotices.TaskOf(rows, news))],
            plan.MoreTasks,
            [.. late.Take(Morning.MaxUnits).Select(UnitOf)],
            notices,
            plan.Parked
        )
        {
            Cause = reader.Causes(ownTasks).FirstOrDefault(),
            Lost = lost,
            Warnings = warnings,
            LateInAll = late.Sum(group => group.Items.Count),
        };
    }

    private static MorningUnit UnitOf(OverdueGroup group)
    {
        var mainAssignee = group.MainAssignee;
        return new(group.Filter.Unit, group.Items.Count, group.Days, mainAssignee is null ? [] : [mainAssignee.Person])
        {
            Held = mainAssignee?.Items.Count,
            Itself = group.Filter.Itself,
            WhereHeld = group.Filter.WhereHeld,
            HeldAbove = group.Filter.HeldAbove,
        };
    }
}
