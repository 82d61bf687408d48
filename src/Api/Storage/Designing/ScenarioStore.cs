using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Designing;

/// <summary>A scenario of a procedure. <c>Author</c> is null for a shipped one, which is read-only.</summary>
public sealed record StoredScenario(string Name, string Json, string? Author, Instant? At)
{
    private const int MaxNameLength = 80;

    public bool IsShipped => Author is null;

    public static bool IsValidName(string name) =>
        name.Length <= MaxNameLength
        && !name.Contains('/', StringComparison.Ordinal)
        && !string.IsNullOrWhiteSpace(name);
}

/// <summary>The scenarios of each procedure: files beside its workflow, and those that administrators saved.</summary>
public sealed class ScenarioStore(IDatabase database, TimeProvider time, string folder)
{
    private static readonly Statement List = new(
        "select name, json, author, at from scenarios where procedure = $1:text order by name"
    );
    private static readonly Statement Put = new(
        "insert into scenarios (procedure, name, json, author, at) values ($1:text, $2:text, $3:text, $4:text, $5:long) on conflict (procedure, name) do update set json = $3, author = $4, at = $5"
    );
    private static readonly Statement Drop = new("delete from scenarios where procedure = $1:text and name = $2:text");

    private readonly ILookup<string, StoredScenario> shipped = Directory
        .EnumerateFiles(folder, "*.json", SearchOption.AllDirectories)
        .Where(file => Path.GetFileName(Path.GetDirectoryName(file)) == "scenarios")
        .Order(StringComparer.Ordinal)
        .ToLookup(
            file => Path.GetFileName(Path.GetDirectoryName(Path.GetDirectoryName(file)))!,
            file => new StoredScenario(Path.GetFileNameWithoutExtension(file), File.ReadAllText(file), null, null)
        );

    public bool IsShipped(string procedure, string name) => shipped[procedure].Any(scenario => scenario.Name == name);

    /// <summary>Returns a procedure's scenarios, the shipped ones first. An updated copy replaces the shipped scenario of its name.</summary>
    public async Task<ImmutableArray<StoredScenario>> ListAsync(string procedure, CancellationToken cancel = default)
    {
        var saved = await database.ListAsync(
            List.With(procedure),
            row => new StoredScenario(row.Text(0), row.Text(1), row.Text(2), row.Instant(3)),
            cancel
        );
        return [.. shipped[procedure].ExceptBy(saved.Select(copy => copy.Name), file => file.Name), .. saved];
    }

    /// <param name="files">the JSON of each scenario, by its name</param>
    public Task SaveAsync(
        string procedure,
        IReadOnlyDictionary<string, string> files,
        string author,
        CancellationToken cancel = default
    )
    {
        var now = Instant.From(time.GetUtcNow());
        return database.WriteAsync(
            [.. files.Select(file => Put.With(procedure, file.Key, file.Value, author, now))],
            cancel
        );
    }

    /// <returns>false if no saved scenario has this name</returns>
    public async Task<bool> DeleteAsync(string procedure, string name, CancellationToken cancel = default) =>
        await database.TryWriteAsync(Drop.With(procedure, name), cancel);
}
