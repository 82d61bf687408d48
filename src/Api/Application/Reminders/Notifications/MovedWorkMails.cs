using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Digests;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>
/// Notifies people at once of the tasks that they have gained or lost, if one of them is due by the next working day.
/// Other moves wait for the morning email.
/// </summary>
[Singleton]
public sealed class MovedWorkMails(
    MovedWorkStore moves,
    MorningStore store,
    MorningMails mornings,
    ReferenceDataCache referenceData,
    IOptions<GatewayOptions> gateway,
    Quarantine quarantine
) : IScheduledWork
{
    /// <summary>The tasks of one hand-over move one after the other. After this pause, one email can name them all.</summary>
    private static readonly TimeSpan SettleDelay = TimeSpan.FromSeconds(30);

    public async Task<Instant?> NextAsync(Instant after, CancellationToken cancel = default) =>
        (await moves.LastMovesAsync(cancel))
            .Select(last => (Instant?)(last.At + SettleDelay))
            .Where(at => at > after)
            .Min();

    public async Task RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var settled = (await moves.LastMovesAsync(cancel)).FindAll(last => last.At + SettleDelay <= now);
        if (settled.Count == 0 || await mornings.IsMorningAheadAsync(now.Day, cancel))
            return;
        var current = await referenceData.RefreshAsync(cancel);
        var readers = await store.ReadersAsync(cancel);
        var batches = new Batches<(PersonId Person, Instant At)>(
            WorkKind.MorningEmails,
            last => $"moves of {last.Person}",
            batch => NotifyOrPostponeAsync(batch[0].Person, batch[0].At)
        );
        await quarantine.RunAsync(batches, settled, cancel);

        async Task NotifyOrPostponeAsync(PersonId person, Instant lastMove)
        {
            if (readers.TryGetValue(person, out var name))
                await NotifyAsync(new(person, name), current, now, cancel);
            await moves.PostponeAsync(person, lastMove, cancel);
        }
    }

    /// <summary>Null if no task was lost.</summary>
    internal static LostTasks? LostAmong(IEnumerable<MovedWork> moved)
    {
        var lost = moved.Where(work => work.IsLost).ToLookup(work => work.IsOfFormerPost);
        var named = lost[false]
            .OrderBy(work => work.Due ?? DateOnly.MaxValue)
            .Take(Morning.MaxTasks)
            .Select(work => new MorningTask(work.Case, work.Item, work.Step, work.Due, News: null));
        return lost.Count == 0 ? null : new(lost[false].Count(), [.. named], lost.Contains(true));
    }

    /// <summary>Adds the lost tasks of the emails that this one replaces, except those that have come back.</summary>
    internal static LostTasks? WithUnsent(LostTasks? lost, IEnumerable<OutboxMail> unsent, List<OwnWork> ownTasks)
    {
        LostTasks[] all =
        [
            .. unsent
                .Select(mail => (MailJson.Read(mail.Kind, mail.Model!) as MorningMail)?.Lost)
                .Append(lost)
                .OfType<LostTasks>(),
        ];
        var named = all.SelectMany(part => part.Named)
            .Where(task => !ownTasks.Exists(current => current.Case == task.Case && current.Item == task.Item))
            .DistinctBy(task => (task.Case, task.Item))
            .ToArray();
        var count = named.Length + all.Sum(part => part.Count - part.Named.Length);
        var ofFormerPost = all.Any(part => part.OfFormerPost);
        return count == 0 && !ofFormerPost ? null : new(count, [.. named.Take(Morning.MaxTasks)], ofFormerPost);
    }

    /// <summary>
    /// Replaces the morning email's footer. It would be wrong here, because this email is also sent on days off.
    /// </summary>
    internal static MailContent? WithFooter(MailContent? content) =>
        content is null
            ? null
            : content with
            {
                Footer = content.Language.Say(
                    "Thư này gửi ngay vì có việc đã quá hạn, hoặc đến hạn chậm nhất vào ngày làm việc tới.",
                    "This email was sent at once because a task is overdue, or is due by the next working day."
                ),
            };

    /// <summary>Ordinary and restricted work are judged separately, so that the email about one reveals nothing about the other.</summary>
    private async Task NotifyAsync(MorningBatch batch, ReferenceData current, Instant now, CancellationToken cancel)
    {
        var all = await moves.ListAsync(batch.Person, now.Day, cancel);
        var urgentGroups = all.GroupBy(work => work.IsRestricted).Where(moved => moved.Any(CannotWait)).ToArray();
        if (urgentGroups.Length == 0)
            return;
        var ownTasks = await store.TasksOfAsync(batch.Person, cancel);
        foreach (var moved in urgentGroups)
        {
            var mail = MailOf(batch.Person, [.. moved], ownTasks, now.Day);
            batch.Mails.Add(mail);
            batch.Moves.AddRange(moved);
            if (gateway.Value.IsConfigured && mail.Tasks.Count > 0)
            {
                var due = moved.Key ? null : mail.Tasks.Min(task => task.Due);
                batch.Messages.AddRange(
                    ShortMessages.BuildQueueCalls(mail.Key, batch.Person, mail.Class, mail.Tasks.Count, due)
                );
            }
        }
        await store.WriteAsync(batch, now, cancel);

        bool CannotWait(MovedWork work) =>
            work.Due <= current.CalendarOf(work.Place, now.Day).AddWorkingDays(now.Day, 1);
    }

    private static WrittenMail MailOf(PersonId person, MovedWork[] moved, List<OwnWork> ownTasks, DateOnly today)
    {
        // the same on every host, so that only one of them writes the email
        var key = string.Create(
            CultureInfo.InvariantCulture,
            $"{MailKinds.MovedWork}/{person}/{moved[0].Case}/{moved[0].Entry}.{moved[0].Item}"
        );
        var items = moved.Select(work => (work.Case, work.Item)).ToHashSet();
        var gained = ownTasks.FindAll(task => items.Contains((task.Case, task.Item)));
        if (moved[0].IsRestricted)
            return new(key, MailKinds.Restricted, new RestrictedMail(today, gained.Count), gained, Included: []);
        var lines = Morning.GroupIntoLines(gained).Take(Morning.MaxTasks).ToArray();
        var content = new MorningMail(
            today,
            [.. lines.Select(rows => MorningNotices.TaskOf(rows, news: []))],
            MoreTasks: gained.Count - lines.Sum(rows => rows.Length),
            Units: [],
            Notices: [],
            Parked: []
        )
        {
            Cause = gained is [var first, ..] ? new(first.Case, new("Vừa chuyển đến", "Handed to you")) : null,
            Lost = LostAmong(moved),
        };
        return new(key, MailKinds.MovedWork, content, gained, Included: []);
    }
}
