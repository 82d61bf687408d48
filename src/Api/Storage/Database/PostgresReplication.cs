using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>Asks PostgreSQL about its standbys. Nothing here needs a special privilege.</summary>
internal static class PostgresReplication
{
    private const int SecondsToConfirm = 5;

    private const string WaitsForStandby =
        "current_setting('synchronous_standby_names') <> '' and current_setting('synchronous_commit') not in ('off', 'local')";

    // Only a commit that has written to the log waits for the standby. A message in the log locks no row and fills no table.
    private const string EmptyCommit =
        $"select pg_logical_emit_message(true, 'procedures', '') where {WaitsForStandby}";

    private const string State = $"""
        select pg_is_in_recovery(), {WaitsForStandby},
        exists (select from pg_stat_replication where application_name <> 'pg_basebackup')
        """;

    /// <summary>
    /// Waits until the synchronous standby, if there is one, has all that this server has committed.
    /// The standby gets the log in order, so it confirms all earlier commits with a new one.
    /// </summary>
    /// <param name="seconds">null: as long as any statement may take</param>
    public static async Task ConfirmAsync(NpgsqlConnection connection, CancellationToken cancel, int? seconds = null)
    {
        await using var command = new NpgsqlCommand(EmptyCommit, connection);
        command.CommandTimeout = seconds ?? connection.CommandTimeout;
        using var commit = new CommitWatch(connection);
        try
        {
            await command.ExecuteNonQueryAsync(cancel);
        }
        catch (NpgsqlException failure)
        {
            throw UnknownOutcomeException.After(failure);
        }
        commit.ThrowIfUnconfirmed();
    }

    public static async Task<Replication> ReadAsync(NpgsqlConnection connection, bool namesSeveralServers)
    {
        var (isStandby, waitsForStandby, hasStandby) = await ReadStateAsync(connection);
        if (isStandby)
            return Replication.ReadOnly;
        if (waitsForStandby)
            return await IsConfirmingAsync(connection) ? Replication.Synchronous : Replication.Stalled;
        if (hasStandby)
            return Replication.Asynchronous;
        return namesSeveralServers ? Replication.StandbyMissing : Replication.None;
    }

    private static async Task<(bool, bool, bool)> ReadStateAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand(State, connection);
        await using var reader = await command.ExecuteReaderAsync();
        await reader.ReadAsync();
        return (reader.GetBoolean(0), reader.GetBoolean(1), reader.GetBoolean(2));
    }

    /// <summary>A connected standby may be frozen, or may not count as synchronous. Only a commit shows that.</summary>
    private static async Task<bool> IsConfirmingAsync(NpgsqlConnection connection)
    {
        try
        {
            await ConfirmAsync(connection, CancellationToken.None, SecondsToConfirm);
            return true;
        }
        catch (UnknownOutcomeException unconfirmed) when (unconfirmed.InnerException is null)
        {
            return false;
        }
    }
}
