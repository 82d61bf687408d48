using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Digests;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>
/// Writes one email each working morning to everybody who has news. At 13:30 and before the offices close, it announces
/// new work to people who had no email that day, or whose new work is due that day. Each person's emails are one
/// transaction, so a host that dies continues where it stopped.
/// </summary>
[Singleton]
public sealed class MorningMails(
    DigestStore deadlines,
    MorningStore store,
    MorningWriter writer,
    MailChoiceStore choices,
    OverdueQueries overdue,
    Briefs briefs,
    ReferenceDataCache referenceData,
    ScheduleStore schedules
)
{
    // existing databases store the schedule under this name
    internal const string ScheduleName = "morning-digests";

    // a margin for an organisation's own days off; the exact day is checked for each line
    private const int MarginDays = 14;

    // the times of the day's three rounds; the first comes after the morning's reminders
    private static readonly TimeSpan Morning = TimeSpan.FromHours(7.75),
        Midday = TimeSpan.FromHours(13.5),
        Evening = TimeSpan.FromHours(16.5);

    // the suffixes of the keys of one day's emails
    private static readonly string[] KeySuffixes = ["", "/2", "/3"];

    /// <summary>Returns when the next round is due, or null before the first round.</summary>
    public Task<Instant?> NextAsync(CancellationToken cancel = default) => schedules.NextDueAsync(ScheduleName, cancel);

    /// <summary>Whether today's morning emails have yet to be written.</summary>
    internal async Task<bool> IsMorningAheadAsync(DateOnly today, CancellationToken cancel) =>
        referenceData.Current.Calendars.IsWorkedAnywhere(today)
        && await NextAsync(cancel) <= Instant.StartOf(today) + Morning;

    /// <summary>Runs the round that is due. Returns how many emails were written, or 0 if it is not time yet.</summary>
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
        if (due is not { } dueAt)
        {
            await schedules.AddAsync(ScheduleName, next, cancel);
            return 0;
        }
        var written =
            dueAt >= Instant.StartOf(now.Day) + Midday
                ? await WriteAfternoonAsync(now, cancel)
                : await WriteMorningAsync(now, dueAt, cancel);
        await schedules.MoveAsync(ScheduleName, dueAt, next, cancel);
        return written;
    }

    /// <param name="due">the earliest round that has not run yet</param>
    private async Task<int> WriteMorningAsync(Instant now, Instant due, CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        var today = now.Day;
        if (!current.Calendars.IsWorkedAnywhere(today))
            return 0;
        var dueSoonDays = DueSoonDays(current, today);
        await store.ForgetAsync(cancel);
        var readers = await store.ReadersAsync(cancel);
        var unmailed = await store.UnmailedAsync(cancel);
        var withMovedWork = await store.PeopleWithMovedWorkAsync(cancel);
        var waiting = await store.WaitingAsync(cancel);
        var unsent = await store.UnsentAsync(cancel);
        var leaders = Leader.List(current.Directory, today).ToDictionary(leader => leader.Person);
        var items = (
            await deadlines.ItemsAsync("/", LookAheadDate(current, today, dueSoonDays), current, today, cancel)
        )
            .Select(item => item.Item)
            .ToArray();
        var (mailed, optedOut) = await deadlines.MailedLinesAsync(cancel);
        var board = new DigestBoard(items, current.Directory, today);
        var people = leaders
            .Keys.Concat(items.SelectMany(item => item.Handlers))
            .Concat(unmailed.Select(group => group.Key))
            .Concat(withMovedWork)
            .Concat(waiting.Select(group => group.Key))
            .Concat(unsent.Select(group => group.Key))
            .Distinct();
        var preferences = await choices.AllAsync(cancel);
        var dailyReaders = leaders
            .Keys.Where(person => readers.ContainsKey(person) && !optedOut.Contains(person))
            .Where(person => RhythmOf(person) == MailRhythm.Daily)
            .ToHashSet();
        var warnings = new LimitWarnings(await overdue.StatutoryAheadAsync(today), dailyReaders, current, today);
        MorningRecipient[] toNotify =
        [
            .. people
                .Select(ReaderOf)
                .OfType<MorningRecipient>()
                .Where(reader =>
                    reader.MayHaveNews || unmailed.Contains(reader.Person) || withMovedWork.Contains(reader.Person)
                ),
        ];

        return await WriteToAllAsync(toNotify, readers.ContainsKey, current, now, cancel);

        MailRhythm RhythmOf(PersonId person) =>
            MailChoices.RhythmOf(preferences.GetValueOrDefault(person), current, today);

        MorningRecipient? ReaderOf(PersonId person)
        {
            var leader = leaders.GetValueOrDefault(person)
                ?? new Leader(person, readers.GetValueOrDefault(person, ""), [], [], false);
            bool IsWorkingDay(DateOnly day) =>
                IsWorkingDayOf(leader, unmailed[person].Select(work => work.Place), current, day);
            if (!IsWorkingDay(today))
                return null;
            var firstWorkingDay = Enumerable.Range(0, 7).Select(Weeks.MondayOf(today).AddDays).First(IsWorkingDay);
            // leaders who switched off news of other people's tasks still get news of their own
            var effectiveLeader = optedOut.Contains(person)
                ? leader with
                {
                    Leads = [],
                    Administrator = false,
                }
                : leader;
            var rhythm = RhythmOf(person);
            var getsBrief = readers.ContainsKey(person) && rhythm != MailRhythm.Urgent;
            var briefUnit = getsBrief ? CommitteeOf(effectiveLeader, current, today) : null;
            ReportedDeadline[] reported = [.. OnlySent(mailed[person], unsent[person])];
            var reader = new MorningRecipient(effectiveLeader, rhythm, today)
            {
                Lines = Digest.BuildLines(board.For(effectiveLeader), reported, today, dueSoonDays),
                Waiting = [.. waiting[person]],
                Unsent = [.. unsent[person]],
                // a host that was down on Monday begins the week when it is back
                BeginsWeek = due <= Instant.StartOf(firstWorkingDay) + Morning,
                BriefUnit = briefUnit,
                NextBriefDay = briefUnit is null ? null : Weeks.FirstWorkingDayFromNextWeek(today, IsWorkingDay),
            };
            return reader with { Warnings = warnings.For(reader, reported) };
        }
    }

    private async Task<int> WriteToAllAsync(
        MorningRecipient[] toNotify,
        Func<PersonId, bool> isReachable,
        ReferenceData current,
        Instant now,
        CancellationToken cancel
    )
    {
        var lateWork = await overdue.ReadAsync(current.Directory.Root, now.Day);
        var briefUnits = toNotify
            .Where(reader => reader.IsBriefDue)
            .Select(reader => reader.BriefUnit!.Value)
            .ToHashSet();
        var round = new MorningRound(current, now, KeySuffixAt(now))
        {
            Late = lateWork,
            Briefs = await briefs.BeginWeekAsync(briefUnits, lateWork),
        };
        return await writer.WriteToAllAsync(toNotify, isReachable, round, cancel);
    }

    /// <summary>
    /// A substitute cannot open a leader's pages, so only the holder of the post gets the brief. A committee that uses no procedure gets
    /// none.
    /// </summary>
    private static OrganisationId? CommitteeOf(Leader leader, ReferenceData current, DateOnly today)
    {
        if (leader.Leads.IsEmpty)
            return null;
        var viewer = Viewer.Create("", leader.Person, "", leader.Name, current.Directory, today);
        var committee = Leadership.CommitteeOf(viewer, current.Directory);
        return committee is { } led && current.InUse.IsAnyInUseWithin(led, today) ? led : null;
    }

    private static string KeySuffixAt(Instant now)
    {
        var start = Instant.StartOf(now.Day);
        if (now < start + Midday)
            return KeySuffixes[0];
        return now < start + Evening ? KeySuffixes[1] : KeySuffixes[2];
    }

    private async Task<int> WriteAfternoonAsync(Instant now, CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        var today = now.Day;
        if (
            !current.Calendars.IsWorkedAnywhere(today)
            || await store.UnmailedAsync(cancel) is not { Count: > 0 } unmailed
        )
            return 0;
        var readers = await store.ReadersAsync(cancel);
        var emailedToday = await store.PeopleWithEmailAsync(
            unmailed.Select(person => person.Key),
            person => [.. KeySuffixes.Select(suffix => KeyOf(person, today) + suffix)],
            cancel
        );
        var preferences = await choices.AllAsync(cancel);
        var round = new MorningRound(current, now, KeySuffixAt(now));
        var toNotify = new List<MorningRecipient>();
        foreach (
            var person in unmailed.Where(person =>
                readers.ContainsKey(person.Key)
                && (!emailedToday.Contains(person.Key) || person.Any(work => work.Due <= today))
            )
        )
        {
            var reader = new Leader(person.Key, readers[person.Key], [], [], false);
            var rhythm = MailChoices.RhythmOf(preferences.GetValueOrDefault(person.Key), current, today);
            if (IsWorkingDayOf(reader, person.Select(entry => entry.Place), current, today))
                toNotify.Add(new(reader, rhythm, today));
        }
        return await writer.WriteToAllAsync(toNotify, readers.ContainsKey, round, cancel);
    }

    /// <summary>Keeps only the reported lines whose email has really been sent.</summary>
    private static IEnumerable<ReportedDeadline> OnlySent(
        IEnumerable<ReportedDeadline> mailed,
        IEnumerable<OutboxMail> unsent
    ) =>
        unsent.Select(mail => (DateOnly?)mail.QueuedAt.Day).Min() is { } first
            ? mailed.Where(line => line.On < first)
            : mailed;

    /// <summary>Returns the key of the email, which is the same on every host and at every try.</summary>
    internal static string KeyOf(PersonId person, DateOnly day) =>
        string.Create(CultureInfo.InvariantCulture, $"morning/{person}/{day:yyyyMMdd}");

    internal static int DueSoonDays(ReferenceData current, DateOnly today) =>
        current.Rules.GetValue(LimitRisk.DueSoonRule, today, current.Province).Duration.Duration.Amount;

    internal static DateOnly LookAheadDate(ReferenceData current, DateOnly today, int dueSoonDays) =>
        current.Calendars.Province.AddWorkingDays(today, dueSoonDays).AddDays(MarginDays);

    /// <summary>A person gets no email on a day that is a day off in all organisations where the person has work or is a leader.</summary>
    internal static bool IsWorkingDayOf(
        Leader reader,
        IEnumerable<OrganisationId> workplaces,
        ReferenceData current,
        DateOnly day
    ) =>
        reader.Leads.Concat(workplaces).Distinct().ToArray() is { Length: > 0 } places
            ? places.Any(place => current.CalendarOf(place, day).IsWorkingDay(day))
            : current.Calendars.Province.IsWorkingDay(day);
}
