using System.IO.Compression;
using Microsoft.Data.Sqlite;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Database.Formats;

/// <summary>A host on a database that was there before.</summary>
internal sealed class HostOn(string setting, string database) : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { [setting] = database };

    public static HostOn Sqlite(string file) => new("Database:Sqlite", file);

    public static HostOn Postgres(string connection) => new("Database:Postgres", connection);
}

/// <summary>The databases of the releases, as they lie in tests/Fixtures.</summary>
internal static class StoredDatabases
{
    public const string Sqlite = "sqlite.db.gz",
        Postgres = "postgres.sql.gz";

    public static string Folder { get; } = Path.Combine(Repository.Root, "tests", "Fixtures");

    /// <summary>One for each release, the oldest first.</summary>
    private static readonly string[] Names =
    [
        .. Directory
            .GetDirectories(Folder, "format-*")
            .Select(folder => Path.GetFileName(folder))
            .OrderBy(name => int.Parse(name["format-".Length..])),
    ];

    public static TheoryData<string> Formats => [.. Names];

    /// <summary>The oldest, which passes all migrations, and the newest are ordinary tests. The others are in the group.</summary>
    public static IEnumerable<TheoryDataRow<string>> Sample(string group) =>
        Formats.Select(row => row.Data == Names[0] || row.Data == Names[^1] ? row : row.WithTrait("group", group));

    public static IEnumerable<TheoryDataRow<string>> SampledFormats => Sample("slow");

    public static void Unpack(string format, string name, string to)
    {
        using var packed = new GZipStream(
            File.OpenRead(Path.Combine(Folder, format, name)),
            CompressionMode.Decompress
        );
        using var file = File.Create(to);
        packed.CopyTo(file);
    }

    public static async Task PackAsync(string database, string to)
    {
        // one file, without the log beside it and without holes
        using var folder = new TemporaryFolder();
        await using (
            var connection = new SqliteConnection(
                new SqliteConnectionStringBuilder { DataSource = database, Pooling = false }.ConnectionString
            )
        )
        {
            await connection.OpenAsync();
            await using var command = connection.CreateCommand();
            command.CommandText = $"vacuum into '{folder.File("whole.db")}'";
            await command.ExecuteNonQueryAsync();
        }
        await using var whole = File.OpenRead(folder.File("whole.db"));
        await using var packed = new GZipStream(File.Create(to), CompressionLevel.SmallestSize);
        await whole.CopyToAsync(packed);
    }
}
