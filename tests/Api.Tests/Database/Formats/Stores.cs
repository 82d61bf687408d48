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

/// <summary>The databases of earlier formats, as they lie in tests/Fixtures.</summary>
internal static class StoredDatabases
{
    public const string Sqlite = "sqlite.db.gz",
        Postgres = "postgres.sql.gz";

    public static string Folder { get; } = Path.Combine(Repository.Root, "tests", "Fixtures");

    /// <summary>The formats of the numbered releases, and the newest one.</summary>
    private static string[] Released => ["format-1", "format-4", "format-13", "format-19", "format-21", Newest];

    private static string Newest => $"format-{Formats.Count}";

    public static TheoryData<string> ReleasedFormats => [.. Released];

    /// <summary>Every format. A plain run takes the released ones, and leaves the others to <c>--rest</c>.</summary>
    public static IEnumerable<TheoryDataRow<string>> ReleasedFirst =>
        Formats.Select(row => Released.Contains(row.Data) ? row : row.WithTrait("speed", "slow"));

    /// <summary>Every run takes the oldest format, which passes all migrations, and the newest. The part "storage" takes the others.</summary>
    public static IEnumerable<TheoryDataRow<string>> Sample(TheoryData<string> formats) =>
        formats.Select(row => row.Data == "format-1" || row.Data == Newest ? row : row.WithTrait("part", "storage"));

    public static IEnumerable<TheoryDataRow<string>> SampledFormats => Sample(Formats);

    public static TheoryData<string> Formats =>
        [
            .. Directory
                .GetDirectories(Folder, "format-*")
                .Select(folder => Path.GetFileName(folder))
                .Order(StringComparer.Ordinal),
        ];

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
