using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>Completes the operator's connection string. Of two values for one key, the later one counts.</summary>
public static class PostgresSettings
{
    // A host takes 30 connections with its scheduler's, so three hosts fit into PostgreSQL's default of 100.
    private const string Pool = "Maximum Pool Size=25";
    private const string SchedulerPool = "Maximum Pool Size=5";

    // A session keeps only what Initialise has set, and PgBouncer wants no reset.
    private const string NoReset = "No Reset On Close=true";
    private const string Prepared = "Max Auto Prepare=300;Auto Prepare Min Usages=2";

    // The details of an error quote rows, and would bring names into the log.
    private const string NoDetails = "Include Error Detail=false";

    // On large tables PostgreSQL overrates small queries and compiles them each time. That takes far longer than to run them.
    private const string NoCompiling = "set jit = off";

    public static string ForStore(string connection) => $"{Pool};{NoReset};{Prepared};{connection};{NoDetails}";

    public static string ForScheduler(string connection) =>
        $"{NoReset};{connection};Minimum Pool Size=0;{SchedulerPool}";

    /// <summary>For work whose time grows with the database.</summary>
    public static string WithoutTimeout(string connection) => $"{connection};Command Timeout=0";

    /// <summary>For each new connection. It is a statement, because PgBouncer refuses options in the connection string.</summary>
    internal static async Task InitialiseAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand(NoCompiling, connection);
        await command.ExecuteNonQueryAsync();
    }

    internal static void Initialise(NpgsqlConnection connection)
    {
        using var command = new NpgsqlCommand(NoCompiling, connection);
        command.ExecuteNonQuery();
    }
}
