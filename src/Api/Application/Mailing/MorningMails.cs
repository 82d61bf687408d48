using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Timers;
using Procedures.Digests;

namespace Procedures.Api.Application.Mailing;

/// <summary>
/// Writes one mail each working morning to everybody who has news. At 13:30 and before the offices close, it announces new work to people
/// who had no mail that day, or whose new work is due that day. Each person's mails are one transaction, so a host that dies continues
/// where it stopped.
/// </summary>
public sealed class MorningMails(
    DigestStore deadlines,
    MorningStore store,
    MorningWriter writer,
    MailChoiceStore choices,
    LateQueries late,
    Briefs briefs,
    ReferenceDataCache referenceData,
    ScheduleStore schedules
)
{
    // existing databases store the schedule under this name
    internal const string Schedule = "morning-digests";
    private const int AtOnce = 8;

    // a margin for an organisation's own days off; the exact day is checked for each line
    private const int Slack = 14;

    // after the morning's reminders
    private static readonly TimeSpan Morning = TimeSpan.FromHours(7.75),
        Midday = TimeSpan.FromHours(13.5),
        Evening = TimeSpan.FromHours(16.5);

    // the suffixes of the keys of one day's mails
    private static readonly string[] Parts = ["", "/2", "/3"];

    /// <summary>Returns when the next round is due, or null before the first round.</summary>
    public Task<Instant?> NextAsync(CancellationToken cancel = default) => schedules.NextDueAsync(Schedule, cancel);

    /// <summary>Runs the round that is due. Returns how many mails were written, or 0 if it is not time yet.</summary>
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
                : await WriteMorningAsync(now, was, cancel);
        await schedules.MoveAsync(Schedule, was, next, cancel);
        return written;
    }

    /// <param name="due">the earliest round that has not run yet</param>
    private async Task<int> WriteMorningAsync(Instant now, Instant due, CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        var today = now.Day;
        if (!current.Calendars.IsWorkedAnywhere(today))
            return 0;
        var soon = Soon(current, today);
        await store.ForgetAsync(cancel);
        var readers = await store.ReadersAsync(cancel);
        var unmailed = await store.UnmailedAsync(cancel);
        var waiting = await store.WaitingAsync(cancel);
        var unsent = await store.UnsentAsync(cancel);
        var leaders = Leader.Of(current.Directory, today).ToDictionary(leader => leader.Person);
        var items = (await deadlines.ItemsAsync("/", Until(current, today, soon), current, today, cancel))
            .Select(item => item.Item)
            .ToArray();
        var (mailed, off) = await deadlines.MailedLinesAsync(cancel);
        var board = new DigestBoard(items, current.Directory, today);
        var people = leaders
            .Keys.Concat(items.SelectMany(item => item.Handlers))
            .Concat(unmailed.Select(grouped => grouped.Key))
            .Concat(waiting.Select(grouped => grouped.Key))
            .Concat(unsent.Select(grouped => grouped.Key))
            .Distinct();
        var chosen = await choices.AllAsync(cancel);
        MorningReader[] toNotify =
        [
            .. people
                .Select(ReaderOf)
                .OfType<MorningReader>()
                .Where(reader => reader.MayHaveNews || unmailed.Contains(reader.Person)),
        ];

        var lateWork = await late.ReadAsync(current.Directory.Root, today);
        var briefUnits = toNotify
            .Where(reader => reader.IsBriefDue)
            .Select(reader => reader.BriefUnit!.Value)
            .ToHashSet();
        var round = new MorningRound(current, now, KeyEndAt(now))
        {
            Late = lateWork,
            Briefs = await briefs.BeginWeekAsync(briefUnits, lateWork),
        };
        var written = 0;
        await Parallel.ForEachAsync(
            toNotify,
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel },
            async (reader, stop) =>
            {
                if (!readers.ContainsKey(reader.Person))
                    await writer.DropAsync(reader, now, stop);
                else if (await writer.WriteAsync(reader, round, stop))
                    Interlocked.Increment(ref written);
            }
        );
        return written;

        MorningReader? ReaderOf(PersonId person)
        {
            var leader = leaders.GetValueOrDefault(person)
                ?? new Leader(person, readers.GetValueOrDefault(person, ""), [], [], false);
            bool Works(DateOnly day) =>
                IsWorkingDayOf(leader, unmailed[person].Select(work => work.Place), current, day);
            if (!Works(today))
                return null;
            var firstWorkingDay = Enumerable.Range(0, 7).Select(Weeks.MondayOf(today).AddDays).First(Works);
            // a leader who has switched off news of other people's work still gets news of his own work
            var concerned = off.Contains(person) ? leader with { Leads = [], Administrator = false } : leader;
            var rhythm = MailChoices.RhythmOf(chosen.GetValueOrDefault(person), current, today);
            var getsBrief = readers.ContainsKey(person) && rhythm != MailChoice.UrgentOnly;
            var briefUnit = getsBrief ? CommitteeOf(concerned, current, today) : null;
            return new(concerned, rhythm, today)
            {
                Lines = Digest.Lines(board.For(concerned), Known(mailed[person], unsent[person]), today, soon),
                Waiting = [.. waiting[person]],
                Unsent = [.. unsent[person]],
                // a host that was down on Monday begins the week when it is back
                BeginsWeek = due <= Instant.StartOf(firstWorkingDay) + Morning,
                BriefUnit = briefUnit,
                NextBriefDay = briefUnit is null ? null : Weeks.NextStart(today, Works),
            };
        }
    }

    /// <summary>
    /// A substitute cannot open a leader's pages, so only the holder of the post gets the brief. A committee that uses no procedure gets
    /// none.
    /// </summary>
    private static OrganisationId? CommitteeOf(Leader leader, ReferenceData current, DateOnly today)
    {
        if (leader.Leads.IsEmpty)
            return null;
        var viewer = Viewer.Of("", leader.Person, "", leader.Name, current.Directory, today);
        var committee = Leadership.CommitteeOf(viewer, current.Directory);
        return committee is { } led && current.InUse.AnyWithin(led, today) ? led : null;
    }

    private static string KeyEndAt(Instant now)
    {
        var start = Instant.StartOf(now.Day);
        if (now < start + Midday)
            return Parts[0];
        return now < start + Evening ? Parts[1] : Parts[2];
    }

    private async Task<int> WriteLaterAsync(Instant now, CancellationToken cancel)
    {
        var current = await referenceData.RefreshAsync(cancel);
        var today = now.Day;
        if (
            !current.Calendars.IsWorkedAnywhere(today)
            || await store.UnmailedAsync(cancel) is not { Count: > 0 } unmailed
        )
            return 0;
        var readers = await store.ReadersAsync(cancel);
        var hadOne = await store.WrittenAsync(
            unmailed.Select(person => person.Key),
            person => [.. Parts.Select(part => KeyOf(person, today) + part)],
            cancel
        );
        var chosen = await choices.AllAsync(cancel);
        var round = new MorningRound(current, now, KeyEndAt(now));
        var written = 0;
        foreach (
            var person in unmailed.Where(person =>
                readers.ContainsKey(person.Key)
                && (!hadOne.Contains(person.Key) || person.Any(work => work.Due <= today))
            )
        )
        {
            var reader = new Leader(person.Key, readers[person.Key], [], [], false);
            var rhythm = MailChoices.RhythmOf(chosen.GetValueOrDefault(person.Key), current, today);
            if (
                IsWorkingDayOf(reader, person.Select(entry => entry.Place), current, today)
                && await writer.WriteAsync(new(reader, rhythm, today), round, cancel)
            )
                written++;
        }
        return written;
    }

    /// <summary>Keeps only the reported lines whose mail has really been sent.</summary>
    private static IEnumerable<ToldLine> Known(IEnumerable<ToldLine> mailed, IEnumerable<OutboxMail> unsent) =>
        unsent.Select(mail => (DateOnly?)mail.QueuedAt.Day).Min() is { } first
            ? mailed.Where(line => line.On < first)
            : mailed;

    /// <summary>Returns the key of the mail, which is the same on every host and at every try.</summary>
    internal static string KeyOf(PersonId person, DateOnly day) =>
        string.Create(CultureInfo.InvariantCulture, $"morning/{person}/{day:yyyyMMdd}");

    internal static int Soon(ReferenceData current, DateOnly today) =>
        current.Rules.At("digest.due-soon", today, current.Province).Duration.Duration.Amount;

    internal static DateOnly Until(ReferenceData current, DateOnly today, int soon) =>
        current.Calendars.Province.AddWorkingDays(today, soon).AddDays(Slack);

    /// <summary>A person gets no mail on a day that is a day off in all organisations where the person has work or is a leader.</summary>
    internal static bool IsWorkingDayOf(
        Leader reader,
        IEnumerable<OrganisationId> works,
        ReferenceData current,
        DateOnly day
    ) =>
        reader.Leads.Concat(works).Distinct().ToArray() is { Length: > 0 } places
            ? places.Any(place => current.CalendarOf(place, day).IsWorkingDay(day))
            : current.Calendars.Province.IsWorkingDay(day);
}
