using System.Data.Common;
using Microsoft.EntityFrameworkCore.Infrastructure;

namespace Procedures.Api.Storage.Schema;

/// <summary>
/// The migrations of one kind of database. Each is a SQL file that tools/Migrate wrote once and that never changes. They are applied
/// without EF Core, which would build a whole model for each. They are still recorded in EF Core's history table.
/// </summary>
internal sealed class SqlMigrations
{
    public static readonly SqlMigrations Sqlite = new(
        "Sqlite",
        """
        CREATE TABLE IF NOT EXISTS "__EFMigrationsHistory" (
            "MigrationId" TEXT NOT NULL CONSTRAINT "PK___EFMigrationsHistory" PRIMARY KEY,
            "ProductVersion" TEXT NOT NULL
        );
        """
    );

    // Of several hosts that start at once, one migrates. The others wait for the lock and then find nothing to do.
    public static readonly SqlMigrations Postgres = new(
        "Postgres",
        """
        SELECT pg_advisory_xact_lock(hashtextextended('migrations', 0));
        CREATE TABLE IF NOT EXISTS "__EFMigrationsHistory" (
            "MigrationId" character varying(150) NOT NULL,
            "ProductVersion" character varying(32) NOT NULL,
            CONSTRAINT "PK___EFMigrationsHistory" PRIMARY KEY ("MigrationId")
        );
        """
    );

    private readonly string resourcePrefix;
    private readonly string prepareHistory;

    private SqlMigrations(string folder, string prepareHistory)
    {
        this.prepareHistory = prepareHistory;
        resourcePrefix = $"Procedures.Api.Storage.Schema.Migrations.{folder}.";
        var resources = typeof(SqlMigrations)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(resourcePrefix, StringComparison.Ordinal));
        Ids = [.. resources.Select(name => name[resourcePrefix.Length..^".sql".Length]).Order(StringComparer.Ordinal)];
    }

    /// <summary>Oldest first, such as "20261122132039_First".</summary>
    public ImmutableArray<string> Ids { get; }

    /// <summary>Applies what the history lacks, in one transaction: an upgrade that fails or is killed leaves the database as it was.</summary>
    /// <param name="connection">an open connection</param>
    /// <param name="count">apply only this many of the oldest, for tests of an upgrade</param>
    public async Task ApplyAsync(DbConnection connection, int count = int.MaxValue, CancellationToken cancel = default)
    {
        await using var transaction = await connection.BeginTransactionAsync(cancel);
        await ExecuteAsync(transaction, prepareHistory, cancel);
        var applied = await ListAppliedAsync(transaction, cancel);
        foreach (var id in Ids.Take(count).Except(applied))
        {
            await ExecuteAsync(transaction, SqlOf(id), cancel);
            await ExecuteAsync(
                transaction,
                $"""INSERT INTO "__EFMigrationsHistory" VALUES ('{id}', '{ProductInfo.GetVersion()}')""",
                cancel
            );
        }
        await transaction.CommitAsync(cancel);
    }

    private string SqlOf(string id)
    {
        using var text = new StreamReader(
            typeof(SqlMigrations).Assembly.GetManifestResourceStream($"{resourcePrefix}{id}.sql")!
        );
        return text.ReadToEnd();
    }

    private static async Task<List<string>> ListAppliedAsync(DbTransaction transaction, CancellationToken cancel)
    {
        await using var command = CreateCommand(transaction, """SELECT "MigrationId" FROM "__EFMigrationsHistory" """);
        await using var reader = await command.ExecuteReaderAsync(cancel);
        var applied = new List<string>();
        while (await reader.ReadAsync(cancel))
            applied.Add(reader.GetString(0));
        return applied;
    }

    private static async Task ExecuteAsync(DbTransaction transaction, string sql, CancellationToken cancel)
    {
        await using var command = CreateCommand(transaction, sql);
        await command.ExecuteNonQueryAsync(cancel);
    }

    private static DbCommand CreateCommand(DbTransaction transaction, string sql)
    {
        var command = transaction.Connection!.CreateCommand();
        command.Transaction = transaction;
        command.CommandText = sql;
        // rebuilding a table of a whole province may take minutes
        command.CommandTimeout = 0;
        return command;
    }
}
