using System.Data.Common;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>A database that <see cref="DatabaseArchiver"/> has moved away. Its data is only read.</summary>
/// <param name="Name">the name of its folder or schema</param>
/// <param name="IsUsed">an earlier restore has already used it, so it does not hold the latest work</param>
internal abstract record SetAsideDatabase(string Name, bool IsUsed)
{
    private const string Prefix = "set_aside_";
    private const string TimeFormat = "yyyyMMdd_HHmmss";

    private static readonly Statement ReadSchemas = new(
        $"select cast(nspname as text), obj_description(oid, 'pg_namespace') is not null from pg_namespace where nspname ~ '^{Prefix}[0-9_]+$'"
    );

    /// <summary>The end of the second in which it was set aside. Null if it has been renamed.</summary>
    public DateTimeOffset? Until =>
        DateTimeOffset.TryParseExact(
            Name[Prefix.Length..],
            TimeFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time.AddSeconds(1)
            : null;

    public static string NameAt(DateTimeOffset time) =>
        Prefix + time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture);

    /// <summary>
    /// Finds the set-aside databases beside the SQLite file and in the PostgreSQL database, oldest first.
    /// </summary>
    /// <param name="sqliteFile">the settings may still name it after a move to PostgreSQL</param>
    public static async Task<SetAsideDatabase[]> FindAsync(IStore store, string? sqliteFile)
    {
        var file = (store as SqliteStore)?.File ?? sqliteFile;
        SetAsideDatabase[] inFolders = string.IsNullOrEmpty(file) ? [] : [.. FindInFolders(Path.GetFullPath(file))];
        var inSchemas = store is SqliteStore ? [] : await FindInSchemasAsync(store);
        return [.. inFolders.Concat(inSchemas).OrderBy(found => found.Name, StringComparer.Ordinal)];
    }

    /// <summary>Null if it is too damaged.</summary>
    public async Task<LastingFacts?> TryReadAsync()
    {
        try
        {
            var facts = await ReadAsync();
            return facts.Settings.Count > 0 ? facts : null;
        }
        catch (DbException fault) when (this is InFolder || !DatabaseFaults.IsUnavailable(fault))
        {
            return null;
        }
    }

    public abstract Task MarkUsedAsync();

    protected abstract Task<LastingFacts> ReadAsync();

    private static IEnumerable<SetAsideDatabase> FindInFolders(string file)
    {
        var parent = new DirectoryInfo(Path.GetDirectoryName(file)!);
        return from folder in parent.Exists ? parent.GetDirectories($"{Prefix}*") : []
            let moved = Path.Combine(folder.FullName, Path.GetFileName(file))
            where File.Exists(moved)
            select new InFolder(folder.Name, moved, Path.Combine(folder.FullName, "used-by-a-restore"));
    }

    private static async Task<List<SetAsideDatabase>> FindInSchemasAsync(IStore store)
    {
        try
        {
            return await store.ListAsync<SetAsideDatabase>(ReadSchemas.With(), row => new InSchema(
                row.Text(0),
                row.Flag(1),
                store
            ));
        }
        catch (DbException fault) when (DatabaseFaults.IsMissingDatabase(fault))
        {
            return [];
        }
    }

    private sealed record InFolder(string Name, string Database, string Mark)
        : SetAsideDatabase(Name, File.Exists(Mark))
    {
        public override Task MarkUsedAsync() => File.WriteAllBytesAsync(Mark, []);

        protected override async Task<LastingFacts> ReadAsync()
        {
            await using var store = new SqliteStore(Database);
            return await LastingFacts.ReadAsync(store);
        }
    }

    private sealed record InSchema(string Name, bool IsUsed, IStore Store) : SetAsideDatabase(Name, IsUsed)
    {
        public override Task MarkUsedAsync() =>
            Store.WriteAsync([new Statement($"comment on schema {Name} is 'used by a restore'").With()]);

        protected override Task<LastingFacts> ReadAsync() => LastingFacts.ReadAsync(Store, Name);
    }
}
