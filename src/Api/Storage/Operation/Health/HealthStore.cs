using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Storage.Operation.Health;

/// <summary>Keeps what the checks of the installation need to know. All hosts and commands share it.</summary>
[Singleton]
public sealed class HealthStore(IDatabase database, SettingStore settings, TimeProvider time)
{
    /// <summary>The events whose last real time is recorded.</summary>
    public const string Backup = "last-backup",
        Verification = "last-verified-backup",
        Copy = "last-copied-backup",
        Watch = "last-health-watch";

    // a restricted email is not counted, because the count would reveal it
    private static readonly Statement CountStuck = new(
        $"""
        select count(*) from outbox
        where state = 'queued' and (kind = '{MailKinds.Message}') = $1:flag and {ByClass.Unrestricted}
        and (queued_at < $2:long or ($3:flag and last_answer is not null))
        """
    );

    // This runs every minute and no index serves it, so it reads only the newest rows.
    private static readonly Statement CountUnaddressed = new(
        $"""
        select count(case when person in (select person from accounts where enabled) then 1 end), count(*) from outbox
        where id between (select max(id) - 50000 from outbox) and (select max(id) from outbox)
        and state = 'no-address' and queued_at >= $1:long and {ByClass.Unrestricted}
        """
    );

    /// <summary>Counts the emails that found no address: those to people who can sign in, and all.</summary>
    public Task<(long ToUsers, long All)> CountUnaddressedAsync(Instant since) =>
        database.SingleAsync(CountUnaddressed.With(since), row => (row.Long(0), row.Long(1)));

    public Task RecordAsync(string @event) => settings.SetAsync(@event, $"{time.GetUtcNow().ToUnixTimeMilliseconds()}");

    /// <summary>Returns the time since the event last happened. Null if it has never happened.</summary>
    public async Task<TimeSpan?> TimeSinceAsync(string @event) =>
        long.TryParse(await settings.GetAsync(@event), CultureInfo.InvariantCulture, out var milliseconds)
            ? time.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : null;

    /// <summary>Counts the waiting emails or short messages that were queued before a time.</summary>
    /// <param name="orRefused">also counts later ones whose last try has failed</param>
    public Task<long> CountStuckAsync(bool shortMessages, Instant queuedBefore, bool orRefused) =>
        database.SingleAsync(CountStuck.With(shortMessages, queuedBefore, orRefused), row => row.Long(0));

    /// <summary>The checks that failed in the last run.</summary>
    public async Task<string[]> BadChecksAsync() =>
        (await settings.GetAsync(ReportedChecks.Setting) ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Stores the bad checks and the emails about them in one commit.</summary>
    public Task SaveAsync(IEnumerable<string> badChecks, IEnumerable<Call> mails) =>
        database.WriteAsync([ReportedChecks.BuildSaveCall(badChecks), .. mails]);
}
