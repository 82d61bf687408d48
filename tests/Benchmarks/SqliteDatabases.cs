using System.Globalization;
using Microsoft.Data.Sqlite;
using Procedures.Tests;

namespace Procedures.Benchmarks;

internal sealed class SqliteDatabases(string? keptFolder) : Databases
{
    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();
    private int count;

    public override string Name => "SQLite";

    public override Task<Database> NewAsync() => Task.FromResult(NextDatabase());

    public override async Task<Database> PreparedAsync(string name, Func<Task<Database>> make)
    {
        var place = Directory.CreateDirectory(keptFolder ?? folder.Path);
        var file = Path.Combine(place.FullName, $"{name}.db");
        if (File.Exists(file))
            return At(file);
        var database = await make();
        await SettleAsync(database);
        File.Move(database.Connection, file);
        return At(file);
    }

    public override async Task<Database> CopyAsync(Database source)
    {
        Execute(source, "pragma wal_checkpoint(truncate)");
        var copy = NextDatabase();
        File.Copy(source.Connection, copy.Connection);
        return copy;
    }

    public override Task SettleAsync(Database database)
    {
        Execute(database, "pragma wal_checkpoint(truncate); analyze;");
        return Task.CompletedTask;
    }

    public override TimeSpan Cpu() => TimeSpan.Zero;

    public override Task<long> BytesAsync(Database database)
    {
        Execute(database, "pragma wal_checkpoint(truncate)");
        return Task.FromResult(new FileInfo(database.Connection).Length);
    }

    public override ValueTask DisposeAsync()
    {
        SqliteConnection.ClearAllPools();
        folder.Dispose();
        return ValueTask.CompletedTask;
    }

    private static Database At(string file) => new("Database:Sqlite", file);

    private Database NextDatabase() =>
        At(folder.File(string.Create(CultureInfo.InvariantCulture, $"store{++count}.db")));

    private static void Execute(Database database, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={database.Connection};Pooling=false");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }
}
