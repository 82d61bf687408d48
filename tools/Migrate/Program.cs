using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Design;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Design;
using Microsoft.Extensions.DependencyInjection;
using Procedures.Api.Storage.Schema;
using Procedures.Migrate;

// dotnet run --project tools/Migrate -- NAME      adds a migration for each database, as SQL, and renews the model snapshots
if (args is not [var name] || !name.All(char.IsAsciiLetterOrDigit))
{
    Console.Error.WriteLine("Name the migration in letters and digits: dotnet run --project tools/Migrate -- NAME");
    return 1;
}
var root = new DirectoryInfo(AppContext.BaseDirectory);
while (!File.Exists(Path.Combine(root.FullName, "Procedures.sln")))
    root = root.Parent ?? throw new InvalidOperationException("Run it inside the repository.");

using var sqlite = ModelsWithSnapshots.Sqlite();
using var postgres = ModelsWithSnapshots.Postgres();
var id = sqlite.GetService<IMigrationsIdGenerator>().GenerateId(name);
if (string.CompareOrdinal(id, SqlMigrations.Sqlite.Ids[^1]) <= 0)
{
    Console.Error.WriteLine($"{id} would stand before the latest migration. Check the clock of this machine.");
    return 1;
}
Write(
    "Sqlite",
    sqlite,
    "Microsoft.EntityFrameworkCore.Sqlite.Design.Internal.SqliteDesignTimeServices, Microsoft.EntityFrameworkCore.Sqlite"
);
Write(
    "Postgres",
    postgres,
    "Npgsql.EntityFrameworkCore.PostgreSQL.Design.Internal.NpgsqlDesignTimeServices, Npgsql.EntityFrameworkCore.PostgreSQL"
);
return 0;

void Write(string database, DbContext db, string designServices)
{
    var folder = Path.Combine(root.FullName, "src", "Api", "Storage", "Schema", "Migrations", database);
    var migration = Path.Combine(folder, $"{id}.sql");
    var model = db.GetService<IDesignTimeModel>().Model;
    var snapshot = db.GetService<IMigrationsAssembly>().ModelSnapshot!;
    File.WriteAllText(migration, Sql(db, snapshot, model));
    File.WriteAllText(
        Path.Combine(root.FullName, "tools", "Migrate", "Snapshots", $"{snapshot.GetType().Name}.cs"),
        SnapshotCode(db, snapshot.GetType(), model, designServices)
    );
    Console.WriteLine($"{database}: {Path.GetRelativePath(root.FullName, migration)}");
}

static string Sql(DbContext db, ModelSnapshot snapshot, IModel model)
{
    var before = db.GetService<IModelRuntimeInitializer>().Initialize(snapshot.Model);
    var changes = db.GetService<IMigrationsModelDiffer>()
        .GetDifferences(before.GetRelationalModel(), model.GetRelationalModel());
    var statements = db.GetService<IMigrationsSqlGenerator>()
        .Generate(changes, model)
        .Select(command => command.CommandText.Trim())
        // SQLite ignores this switch inside a transaction, and the model has no foreign keys
        .Where(statement => !statement.StartsWith("PRAGMA foreign_keys", StringComparison.Ordinal))
        .DefaultIfEmpty("-- The model has not changed. Write the statements here.");
    return string.Join("\n\n", statements) + "\n";
}

static string SnapshotCode(DbContext db, Type snapshot, IModel model, string designServices)
{
    var services = new ServiceCollection().AddEntityFrameworkDesignTimeServices().AddDbContextDesignTimeServices(db);
    (
        (IDesignTimeServices)Activator.CreateInstance(Type.GetType(designServices, throwOnError: true)!)!
    ).ConfigureDesignTimeServices(services);
    using var provider = services.BuildServiceProvider();
    using var scope = provider.CreateScope();
    var generator = scope.ServiceProvider.GetRequiredService<IMigrationsCodeGeneratorSelector>().Select("C#");
    return generator.GenerateSnapshot(snapshot.Namespace, db.GetType(), snapshot.Name, model);
}
