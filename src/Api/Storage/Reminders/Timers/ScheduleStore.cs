using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reminders.Timers;

/// <summary>Stores when recurring jobs are next due, in case time. With several hosts, the one that updates the row does the work.</summary>
[Singleton]
public sealed class ScheduleStore(IDatabase database)
{
    internal static readonly Statement Read = new("select next_due from schedules where name = $1:text");
    private static readonly Statement Add = new(
        "insert into schedules (name, next_due) values ($1:text, $2:long) on conflict (name) do nothing"
    );
    internal static readonly Statement Move = new(
        "update schedules set next_due = $3:long where name = $1:text and next_due = $2:long"
    );

    private static readonly Statement Advance = new(
        "update schedules set next_due = $2:long where name = $1:text and next_due > $2"
    );

    /// <summary>Makes a job due now, as part of the commit that gives it work.</summary>
    public static Call BuildMakeDueCall(string name, Instant now) => Advance.With(name, now);

    public async Task<Instant?> NextDueAsync(string name, CancellationToken cancel = default) =>
        await database.OneAsync<Instant?>(Read.With(name), row => row.Instant(0), cancel);

    public Task AddAsync(string name, Instant due, CancellationToken cancel = default) =>
        database.WriteAsync([Add.With(name, due)], cancel);

    /// <returns>false when another host was first</returns>
    public async Task<bool> MoveAsync(string name, Instant from, Instant to, CancellationToken cancel = default) =>
        await database.TryWriteAsync(Move.With(name, from, to), cancel);
}
