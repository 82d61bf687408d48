using System.Collections.Immutable;
using System.Globalization;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Timers;
using Procedures.Definitions;
using Procedures.Digests;

namespace Procedures.Api.Application.Mail;

/// <summary>
/// Writes to everybody who has something new once a working morning. At half past one, and before the offices close, they hear of new work who had no mail
/// that day, or whose new work is due that day. A host that dies on the way goes on where it stopped: what one person is written is one transaction.
/// </summary>
public sealed class MorningMails(
    DigestStore deadlines,
    MorningStore store,
    MailWriter writer,
    MailAddresses addresses,
    ReferenceDataCache registers,
    ScheduleStore schedules
)
{
    // the name that the row has had since there were only leaders' digests
    internal const string Schedule = "morning-digests";
    private const int AtOnce = 8;

    // days off of an organisation's own may lie between; the exact day is looked at line by line
    private const int Slack = 14;

    // after the morning's reminders
    private static readonly TimeSpan Morning = TimeSpan.FromHours(7.75),
        Midday = TimeSpan.FromHours(13.5),
        Evening = TimeSpan.FromHours(16.5);

    // what the keys of a day's mails end with
    private static readonly string[] Parts = ["", "/2", "/3"];

    /// <summary>When they are next; null before the first time.</summary>
    public Task<Instant?> NextAsync(CancellationToken cancel = default) => schedules.NextDueAsync(Schedule, cancel);

    /// <summary>How many were written; 0 when it is not yet time.</summary>
    public async Task<int> RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var due = await NextAsync(cancel);
        if (due > now)
            return 0;
        var next = new[]
        {
            Instant.StartOf(now.Day) + Morning,
            Instant.StartOf(now.Day) + Midday,
            Instant.StartOf(now.Day) + Evening,
            Instant.StartOf(now.Day.AddDays(1)) + Morning,
        }.First(at => at > now);
        if (due is not { } was)
        {
            await schedules.AddAsync(Schedule, next, cancel);
            return 0;
        }
        var written =
            was >= Instant.StartOf(now.Day) + Midday
                ? await WriteLaterAsync(now, cancel)
                : await WriteMorningAsync(now, cancel);
        await schedules.MoveAsync(Schedule, was, next, cancel);
        return written;
    }

    private async Task<int> WriteMorningAsync(Instant now, CancellationToken cancel)
    {
        var register = await registers.RefreshAsync(cancel);
        var today = now.Day;
        if (!register.Calendars.IsWorkedAnywhere(today))
            return 0;
        var soon = Soon(register, today);
        await store.ForgetAsync(cancel);
        var readers = await store.ReadersAsync(cancel);
        var (untold, waiting, unsent) = (
            await store.UntoldAsync(cancel),
            await store.WaitingAsync(cancel),
            await store.UnsentAsync(cancel)
        );
        var leaders = Leader.Of(register.Directory, today).ToDictionary(leader => leader.Person);
        var items = (await deadlines.ItemsAsync("/", Until(register, today, soon), register, today, cancel))
            .Select(one => one.Item)
            .ToArray();
        var (told, off) = await deadlines.ToldAsync(cancel);
        var board = new DigestBoard(items, register.Directory, today);
        var people = leaders
            .Keys.Concat(items.SelectMany(item => item.Handlers))
            .Concat(untold.Select(one => one.Key))
            .Concat(waiting.Select(one => one.Key))
            .Concat(unsent.Select(one => one.Key))
            .Distinct();
        var written = 0;
        await Parallel.ForEachAsync(
            people,
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
            async (person, stop) =>
            {
                var reader = leaders.GetValueOrDefault(person)
                    ?? new Leader(person, readers.GetValueOrDefault(person, ""), [], [], false);
                if (!IsWorkingDayOf(reader, untold[person].Select(one => one.Place), register, today))
                    return;
                // who wants to hear nothing of others' work still hears of his own
                var lines = Digest.Lines(
                    board.For(off.Contains(person) ? reader with { Leads = [], Administrator = false } : reader),
                    Known(told[person], unsent[person]),
                    today,
                    soon
                );
                // who knows all of it is not asked what else he has
                if (
                    !untold.Contains(person)
                    && !waiting.Contains(person)
                    && !unsent.Contains(person)
                    && !lines.Any(line =>
                        line is { IsNews: true, Consequence: not Consequence.DueSoon, Item.ComesRound: false }
                    )
                )
                    return;
                if (
                    await WriteAsync(
                        reader,
                        readers.ContainsKey(person),
                        lines,
                        [.. waiting[person]],
                        [.. unsent[person]],
                        register,
                        now,
                        stop
                    )
                )
                    Interlocked.Increment(ref written);
            }
        );
        return written;
    }

    private async Task<int> WriteLaterAsync(Instant now, CancellationToken cancel)
    {
        var register = await registers.RefreshAsync(cancel);
        var today = now.Day;
        if (!register.Calendars.IsWorkedAnywhere(today) || await store.UntoldAsync(cancel) is not { Count: > 0 } untold)
            return 0;
        var readers = await store.ReadersAsync(cancel);
        var hadOne = await store.WrittenAsync(
            untold.Select(person => person.Key),
            person => [.. Parts.Select(part => KeyOf(person, today) + part)],
            cancel
        );
        var written = 0;
        foreach (
            var person in untold.Where(person =>
                readers.ContainsKey(person.Key)
                && (!hadOne.Contains(person.Key) || person.Any(work => work.Due <= today))
            )
        )
        {
            var reader = new Leader(person.Key, readers[person.Key], [], [], false);
            if (
                IsWorkingDayOf(reader, person.Select(one => one.Place), register, today)
                && await WriteAsync(reader, true, [], [], [], register, now, cancel)
            )
                written++;
        }
        return written;
    }

    /// <summary>Of what somebody was told, what has reached him.</summary>
    private static IEnumerable<ToldLine> Known(IEnumerable<ToldLine> told, IEnumerable<OutboxMail> unsent) =>
        unsent.Select(mail => (DateOnly?)mail.QueuedAt.Day).Min() is { } first
            ? told.Where(line => line.On < first)
            : told;

    private async Task<bool> WriteAsync(
        Leader reader,
        bool canRead,
        ImmutableArray<DigestLine> lines,
        ImmutableArray<WaitingMail> waiting,
        ImmutableArray<OutboxMail> unsent,
        ReferenceData register,
        Instant now,
        CancellationToken cancel
    )
    {
        var today = now.Day;
        long[] past = [.. unsent.Select(mail => mail.Id)];
        if (!canRead)
        {
            // nobody opens what such a mail leads to
            past = [.. past, .. waiting.Select(one => one.Mail.Id)];
            if (past.Length > 0)
                await store.WriteAsync(new(reader.Person, reader.Name, today, [], [], [], past, ""), now, cancel);
            return false;
        }
        var own = await store.OwnAsync(reader.Person, cancel);
        var notices = Notices(waiting, own, lines).Concat(unsent.SelectMany(Lasting)).ToImmutableArray();
        var open = waiting.Where(one => !one.Mail.Class.IsNeedToKnow()).ToArray();
        var plan = Procedures.Digests.Morning.Of(
            reader,
            own,
            lines,
            reminded: open.Length > 0 || notices.Length > 0 || unsent.Length > 0,
            register.Directory,
            today
        );
        var part = Parts[
            now < Instant.StartOf(today) + Midday ? 0
            : now < Instant.StartOf(today) + Evening ? 1
            : 2
        ];
        var mails = new List<(string, string, Confidentiality, MailModel, IReadOnlyList<OwnWork>)>();
        if (
            plan.IsNews
            && (plan.Tasks.Length > 0 || plan.Units.Length > 0 || plan.Parked.Length > 0 || notices.Length > 0)
        )
            mails.Add(
                (
                    KeyOf(reader.Person, today) + part,
                    MailKinds.Morning,
                    Confidentiality.B,
                    new MorningMail(
                        today,
                        [
                            .. plan.Tasks.Select(task => new MorningTask(
                                task.Case,
                                task.Item,
                                task.Step,
                                task.Due,
                                task.Returned && !task.Told ? WorkNews.Returned
                                    : task.Told ? null
                                    : WorkNews.New,
                                task.Told ? null : task.Came
                            )),
                        ],
                        plan.MoreTasks,
                        [.. plan.Units.Select(unit => new MorningUnit(unit.Unit, unit.Late, unit.Days, unit.Holders))],
                        notices,
                        plan.Parked
                    ),
                    [.. own.Where(work => !work.Restricted)]
                )
            );
        if (
            own.Any(work => work is { Restricted: true, IsNews: true })
            || (plan.Restricted > 0 && waiting.Length > open.Length)
        )
            mails.Add(
                (
                    KeyOf(reader.Person, today) + part + "/restricted",
                    MailKinds.Restricted,
                    NeedToKnow.From,
                    new RestrictedMail(today, plan.Restricted),
                    [.. own.Where(work => work.Restricted)]
                )
            );
        if (mails.Count == 0 && past.Length == 0 && waiting.Length == 0)
            return false;
        return await store.WriteAsync(
                new(
                    reader.Person,
                    reader.Name,
                    today,
                    mails,
                    plan.Tells,
                    [.. waiting.Select(one => one.Mail.Id)],
                    past,
                    addresses.MessageId(KeyOf(reader.Person, today) + part)
                ),
                now,
                cancel
            )
            && mails.Count > 0;
    }

    /// <summary>What has to be said beside his own work and what is late below him: notices, and reminders of others' work.</summary>
    private IEnumerable<MorningNotice> Notices(
        IEnumerable<WaitingMail> waiting,
        List<OwnWork> own,
        ImmutableArray<DigestLine> lines
    )
    {
        foreach (
            var (mail, source) in waiting.Where(one => one.Mail.Case is not null && !one.Mail.Class.IsNeedToKnow())
        )
        {
            var isReminder = mail.Kind == MailKinds.Reminder;
            if (
                isReminder
                && (own.Any(work => work.Case == mail.Case) || lines.Any(line => line.Item.Case == mail.Case))
            )
                continue;
            if (
                writer.Write(mail, source, ImmutableDictionary<CaseId, CaseSummary>.Empty, Language.Vietnamese)
                    is not { } vi
                || writer.Write(mail, source, ImmutableDictionary<CaseId, CaseSummary>.Empty, Language.English)
                    is not { } en
            )
                continue;
            yield return new(
                mail.Case!.Value,
                new(vi.Subject, en.Subject),
                isReminder
                    ? new(vi.Lead, en.Lead)
                    : new(string.Join(' ', vi.Paragraphs), string.Join(' ', en.Paragraphs)),
                isReminder,
                vi.Kind is { } kind ? new(kind, en.Kind ?? kind) : null
            );
        }
    }

    /// <summary>What an unsent mail said that still has to be said.</summary>
    private static IEnumerable<MorningNotice> Lasting(OutboxMail unsent) =>
        unsent.Model is { } json && MailJson.Read(unsent.Kind, json) is MorningMail mail
            ? mail.Notices.Where(notice => !notice.Passing)
            : [];

    /// <summary>The same on every host and at every try.</summary>
    internal static string KeyOf(PersonId person, DateOnly day) =>
        string.Create(CultureInfo.InvariantCulture, $"morning/{person}/{day:yyyyMMdd}");

    internal static int Soon(ReferenceData register, DateOnly today) =>
        register.Rules.At("digest.due-soon", today, register.Province).Duration.Duration.Amount;

    internal static DateOnly Until(ReferenceData register, DateOnly today, int soon) =>
        register.Calendars.Province.AddWorkingDays(today, soon).AddDays(Slack);

    /// <summary>Nobody is written to on a day off of all the organisations through which he has work or which he leads.</summary>
    internal static bool IsWorkingDayOf(
        Leader reader,
        IEnumerable<OrganisationId> works,
        ReferenceData register,
        DateOnly day
    ) =>
        reader.Leads.Concat(works).Distinct().ToArray() is { Length: > 0 } places
            ? places.Any(place => register.CalendarOf(place, day).IsWorkingDay(day))
            : register.Calendars.Province.IsWorkingDay(day);
}
