using Procedures.Api.Storage.Database;
using Procedures.Benchmarks.Filling;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Hour;

/// <summary>The province at nine on a morning of the rating season. From then on ten reminders and ten emails fall due each second.</summary>
internal static class BusyMorning
{
    public static readonly Instant Begins = Instant.StartOf(new DateOnly(2026, 3, 5)) + TimeSpan.FromHours(9);

    /// <summary>From this morning on, the monthly meetings wait for their results.</summary>
    public static readonly Instant MeetingDay = Begins + TimeSpan.FromDays(-2);

    private const string MorningMails = "morning-digests";
    private static readonly string[] NightJobs = ["rerouting", "daily-openings", "daily-anchor", "nightly-count"];

    private static readonly Statement Schedule = new(
        "insert into schedules (name, next_due) values ($1, $2) on conflict (name) do update set next_due = $2",
        Column.Str,
        Column.Long
    );

    private static readonly Statement IsDue = new(
        "select 1 from schedules where name = $1 and next_due < $2",
        Column.Str,
        Column.Long
    );

    private static readonly Statement AnyDeadlineDue = new(
        "select 1 from deadlines where next_at < $1 limit 1",
        Column.Long
    );

    private static readonly Statement SpreadReminders = new(
        """
        update deadlines set next_at = $1 + 100 * spread.place
        from (select case_id, deadline, row_number() over (order by case_id) as place from deadlines where next_at >= $2 and next_at < $1) spread
        where deadlines.case_id = spread.case_id and deadlines.deadline = spread.deadline
        """,
        Column.Long,
        Column.Long
    );

    private static readonly Statement SpreadMails = new(
        """
        update outbox set state = 'queued', due_at = $1 + 100 * spread.place
        from (select id, row_number() over (order by id) as place from outbox where kind = 'morning' and address is not null and queued_at >= $2) spread
        where outbox.id = spread.id
        """,
        Column.Long,
        Column.Long
    );

    private static readonly Statement MoveReminders = new(
        "update deadlines set next_at = next_at + $3:long where next_at >= $1:long and next_at < $2:long"
    );

    // The outbox takes an email of the far future for a sign that the clock was set back, and sends it. So these leave the queue.
    private static readonly Statement HoldMails = new(
        "update outbox set state = 'held-back' where state = 'queued' and due_at >= $1:long"
    );

    private static readonly Statement ResumeMails = new(
        "update outbox set state = 'queued', due_at = due_at + $1:long where state = 'held-back'"
    );

    private static readonly Instant HeldFrom = Begins + TimeSpan.FromMinutes(2);
    private static readonly Instant HeldUntil = Begins + TimeSpan.FromHours(6);

    /// <summary>Reminders and emails last for some minutes only. All but the first are held back, so that warming up does not use them up.</summary>
    public static Task HoldBackAsync(IStore store) =>
        store.WriteAsync([MovingReminders(HeldFrom, HeldUntil), HoldMails.With(HeldFrom)]);

    public static Task ResumeAsync(IStore store, Instant now) =>
        store.WriteAsync([MovingReminders(HeldUntil, now), ResumeMails.With(now.Milliseconds - HeldFrom.Milliseconds)]);

    public static async Task<Database> CopyAsync(Databases databases) =>
        await databases.CopyAsync(await databases.PreparedAsync("morning", () => MakeAsync(databases)));

    private static Call MovingReminders(Instant from, Instant to) =>
        MoveReminders.With(from, from + TimeSpan.FromHours(1), to.Milliseconds - from.Milliseconds);

    private static async Task<Database> MakeAsync(Databases databases)
    {
        var database = await new Installations(databases).ProvinceAsync();
        var early = Begins + TimeSpan.FromHours(-1);
        await using var store = database.Open();
        await store.WriteAsync([
            .. NightJobs.Select(job => Schedule.With(job, Begins + TimeSpan.FromHours(12))),
            Schedule.With(MorningMails, early),
            SpreadReminders.With(Begins, Instant.StartOf(Begins.Day)),
        ]);

        Console.Error.WriteLine("The day of the cells' meetings comes.");
        await using (await PublishedProgram.StartLiveAsync(database, MeetingDay))
            while (await store.AnyAsync(AnyDeadlineDue.With(MeetingDay)))
                await Task.Delay(500);

        Console.Error.WriteLine("The province writes its morning mails.");
        await using (await PublishedProgram.StartLiveAsync(database, early + TimeSpan.FromMinutes(1)))
            while (await store.AnyAsync(IsDue.With(MorningMails, Begins)))
                await Task.Delay(500);
        await store.WriteAsync([SpreadMails.With(Begins, early)]);
        return database;
    }
}
