using System.Collections.Concurrent;
using Npgsql;
using Procedures.Tests;

namespace Procedures.Benchmarks;

/// <param name="runningServer">null: a server is started for this run</param>
internal sealed class PostgresDatabases(string? runningServer) : Databases
{
    private readonly PostgresServer server = new() { IsDurable = true };
    private readonly List<string> temporary = [];

    /// <summary>A session that has ended keeps the time at which it was last seen.</summary>
    private readonly ConcurrentDictionary<(string Database, int Process), TimeSpan> sessions = [];
    private Database? maintenance;
    private int postmaster;

    public override string Name => "PostgreSQL";

    public override Task<Database> NewAsync() => CreateAsync("template0");

    public override Task<Database> CopyAsync(Database source) => CreateAsync(NameOf(source));

    public override async Task<Database> PreparedAsync(string name, Func<Task<Database>> make)
    {
        var preparedName = $"benchmark_{name}";
        if (await MaintainAsync($"select 1 from pg_database where datname = '{preparedName}'") is null)
        {
            var database = await make();
            await SettleAsync(database);
            await MaintainAsync($"alter database {NameOf(database)} rename to {preparedName}");
        }
        return Named(preparedName);
    }

    public override async Task SettleAsync(Database database)
    {
        await ExecuteAsync(database, "vacuum analyze");
        await ExecuteAsync(database, "checkpoint");
    }

    public override TimeSpan Cpu() => Machine.CpuOfTree(postmaster);

    public override TimeSpan CpuOfSessions(Database database)
    {
        var name = NameOf(database);
        foreach (var (process, cpu) in Machine.ChildrenTitled(postmaster, name))
            sessions[(name, process)] = cpu;
        return TimeSpan.FromTicks(
            sessions.Where(session => session.Key.Database == name).Sum(session => session.Value.Ticks)
        );
    }

    public override async Task<long> BytesAsync(Database database) =>
        (long)(await ExecuteAsync(database, "select pg_database_size(current_database())"))!;

    public override async ValueTask DisposeAsync()
    {
        foreach (var name in temporary)
            await MaintainAsync($"drop database if exists {name} with (force)");
        await server.DisposeAsync();
    }

    private async Task<Database> CreateAsync(string template)
    {
        var name = $"benchmark_{Environment.ProcessId}_{temporary.Count}";
        await MaintainAsync($"create database {name} template {template} strategy file_copy");
        temporary.Add(name);
        return Named(name);
    }

    /// <summary>Runs a statement about whole databases, which needs them free of connections.</summary>
    private async Task<object?> MaintainAsync(string sql)
    {
        NpgsqlConnection.ClearAllPools();
        if (maintenance is null)
        {
            maintenance = new("Database:Postgres", runningServer ?? await server.NewDatabaseAsync());
            var checkpointer = await ExecuteAsync(
                maintenance,
                "select pid from pg_stat_activity where backend_type = 'checkpointer'"
            );
            postmaster = Machine.ParentOf((int)checkpointer!);
        }
        return await ExecuteAsync(maintenance, sql);
    }

    private Database Named(string name) =>
        maintenance! with
        {
            Connection = $"{maintenance.Connection};Database={name}",
        };

    private static string NameOf(Database database) => new NpgsqlConnectionStringBuilder(database.Connection).Database!;

    private static async Task<object?> ExecuteAsync(Database database, string sql)
    {
        await using var connection = new NpgsqlConnection(database.Connection + ";Pooling=false;Command Timeout=0");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }
}
