using Procedures.Api.Storage.Schema;
using Procedures.Api.Tests.Register.Records;
using Procedures.Tests;

namespace Procedures.Api.Tests.Database.Formats;

/// <summary>Writes the databases of today's format into a new folder of tests/Fixtures; README there says when and how.</summary>
public sealed class WriteDatabases(PostgresServer postgres)
{
    [Fact(Explicit = true), Trait("needs", "postgres")]
    public async Task Write_the_databases_of_this_format()
    {
        var format = $"format-{DataFormat.Current}";
        var target = Path.Combine(StoredDatabases.Folder, format);
        Dictionary<string, string> papers = [];
        using var folder = new TemporaryFolder();
        var file = folder.File("procedures.db");
        var database = await postgres.NewDatabaseAsync();
        foreach (var host in (HostOn[])[HostOn.Sqlite(file), HostOn.Postgres(database)])
        {
            await using (host)
            {
                await host.InitializeAsync();
                await AnInstallation.FillAsync(host);
                papers = await host.PrintAllAsync(stored: false);
            }
        }
        Directory.CreateDirectory(target);
        PrintedWords.Write(format, papers);
        await StoredDatabases.PackAsync(file, Path.Combine(target, StoredDatabases.Sqlite));
        PostgresServer.Dump(database, Path.Combine(target, StoredDatabases.Postgres));
    }
}
