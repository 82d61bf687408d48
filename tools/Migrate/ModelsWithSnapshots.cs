using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Schema;

namespace Procedures.Migrate;

/// <summary>
/// Today's model of each database, together with the snapshot of its last migration. Neither connects to a database.
/// The program never reads the snapshots, so only this tool and the tests compile them.
/// </summary>
internal static class ModelsWithSnapshots
{
    public static SqliteDb Sqlite()
    {
        var options = new DbContextOptionsBuilder<SqliteDb>();
        options.UseSqlite(sqlite => sqlite.MigrationsAssembly(typeof(ModelsWithSnapshots).Assembly));
        return new SqliteDb(options.Options);
    }

    public static PostgresDb Postgres()
    {
        var options = new DbContextOptionsBuilder<PostgresDb>();
        options.UseNpgsql(postgres => postgres.MigrationsAssembly(typeof(ModelsWithSnapshots).Assembly));
        return new PostgresDb(options.Options);
    }
}
