using Microsoft.Extensions.Logging;
using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// Ends a PostgreSQL session of this product that keeps others waiting for a lock while its own host does not respond. Its transaction is
/// rolled back. Every host and command watches, so whoever waits can free itself.
/// </summary>
/// <remarks>
/// The server's idle_in_transaction_session_timeout does less. It misses a host that freezes halfway through a batch or a COPY, and behind
/// PgBouncer it does not reach the transactions of Quartz. It also ends slow work for which nobody waits.
/// </remarks>
internal sealed class LockWatch(string connectionString, ILogger log) : IAsyncDisposable
{
    /// <summary>A session is ended after this many checks without activity: 20 to 25 seconds, before a waiting statement times out.</summary>
    internal const int SilentCheckLimit = 5;

    private const string Ours = "activity.datname = current_database() and activity.usename = current_user";

    // A reader that takes its rows slowly, such as a backup, has no transaction id.
    private const string ReadSilent = $"""
        select pid, application_name, concat(state_change, ' ', bytes_processed),
            pid in (select unnest(pg_blocking_pids(pid)) from pg_stat_activity where wait_event_type = 'Lock')
        from pg_stat_activity activity left join pg_stat_progress_copy using (pid)
        where {Ours} and application_name like '{PostgresSettings.Product} %@%' and xact_start is not null
            and (wait_event = 'ClientRead' or wait_event = 'ClientWrite' and backend_xid is not null)
        """;

    // The same host's waiting sessions are ended too. Otherwise each of them would get the lock in turn, and block
    // others just as long.
    private const string End = $"""
        select pg_terminate_backend(pid) from pg_stat_activity activity
        where {Ours} and application_name = $2 and (pid = $1 or wait_event_type = 'Lock')
        """;

    // A separate pool, because the waiting steps may hold every connection of the store.
    private readonly NpgsqlDataSource source = NpgsqlDataSource.Create(PostgresSettings.ForLockWatch(connectionString));

    private Dictionary<Silence, int> silentChecks = [];
    private Heartbeat? heartbeat;

    public void Start() => heartbeat ??= new(CheckOrWarnAsync);

    public async ValueTask DisposeAsync()
    {
        if (heartbeat is not null)
            await heartbeat.DisposeAsync();
        await source.DisposeAsync();
    }

    /// <summary>Counts checks and not time, because a pause of this host or of the server says nothing about the holder.</summary>
    internal async Task CheckAsync()
    {
        var before = silentChecks;
        silentChecks = [];
        foreach (var (silence, blocks) in await ReadSilentAsync())
        {
            silentChecks[silence] = before.GetValueOrDefault(silence) + 1;
            if (blocks && silentChecks[silence] >= SilentCheckLimit)
                await EndAsync(silence);
        }
    }

    private async Task CheckOrWarnAsync()
    {
        try
        {
            await CheckAsync();
        }
        catch (PostgresException refused) when (!refused.IsTransient)
        {
            log.LogWarning("The locks could not be checked: {Fault}", refused.Message);
        }
    }

    private async Task<List<(Silence Silence, bool Blocks)>> ReadSilentAsync()
    {
        await using var command = source.CreateCommand(ReadSilent);
        await using var reader = await command.ExecuteReaderAsync();
        var silent = new List<(Silence, bool)>();
        while (await reader.ReadAsync())
            silent.Add((new(reader.GetInt32(0), reader.GetString(1), reader.GetString(2)), reader.GetBoolean(3)));
        return silent;
    }

    private async Task EndAsync(Silence silence)
    {
        await using var command = source.CreateCommand(End);
        command.Parameters.Add(new() { Value = silence.Session });
        command.Parameters.Add(new() { Value = silence.Host });
        await command.ExecuteNonQueryAsync();
        log.LogWarning(
            "Session {Session} of “{Host}” held a lock and was silent for 20 seconds. It was ended and rolled back.",
            silence.Session,
            silence.Host
        );
    }

    /// <param name="LastHeard">changes with every statement, and with every block of a COPY</param>
    private sealed record Silence(int Session, string Host, string LastHeard);
}
