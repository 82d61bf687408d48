using System.Text;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Cases.WorkItems;

/// <summary>What a person has typed into a task; each save increases the version.</summary>
public sealed record Draft(JsonElement Data, int Version, Instant At)
{
    /// <summary>The former holder of the post who began it; null: it is the reader's own.</summary>
    public PersonId? LeftBy { get; init; }

    /// <summary>Every page of the task reads its whole draft. This is enough for the longest list that a form takes.</summary>
    public const int MaxBytes = 2 * 1024 * 1024;

    public static bool Fits(string json) => Encoding.UTF8.GetByteCount(json) <= MaxBytes;

    /// <summary>The text that <see cref="TaskDraftStore"/> and <see cref="SheetDraftStore"/> write, checked against the size limit.</summary>
    internal static string TextOf(JsonElement data)
    {
        var json = data.GetRawText();
        return Fits(json) ? json : throw new DraftTooLargeException();
    }
}

/// <summary>A draft is larger than <see cref="Draft.MaxBytes"/>, and nothing was stored.</summary>
public sealed class DraftTooLargeException() : Exception("The draft exceeds the size limit.");

/// <summary>Stores what a person has typed into a task's form and not yet submitted.</summary>
[Singleton]
public sealed class TaskDraftStore(IDatabase database, TimeProvider time)
{
    private static readonly Statement Read = new(
        "select data, version, at, nullif(left_by, person) from drafts where case_id = $1:case and item = $2:int and person = $3:int"
    );
    private static readonly Statement Put = new(
        "insert into drafts (case_id, item, person, data, version, at) values ($1:case, $2:int, $3:int, $4:text, 1, $5:long) on conflict (case_id, item, person) do update set data = $4, version = drafts.version + 1, at = $5"
    );
    private static readonly Statement Replace = new(
        "update drafts set data = $4:text, version = version + 1, at = $5:long where case_id = $1:case and item = $2:int and person = $3:int and version = $6:int"
    );
    private static readonly Statement Add = new(
        "insert into drafts (case_id, item, person, data, version, at) values ($1:case, $2:int, $3:int, $4:text, 1, $5:long) on conflict (case_id, item, person) do nothing"
    );
    private static readonly Statement Drop = new(
        "delete from drafts where case_id = $1:case and item = $2:int and person = $3:int"
    );
    private static readonly ManyStatement ReadOfCases = new(
        "select data, version, at, nullif(left_by, person), case_id, item from drafts where case_id in ($keys:case) and person = $1:int"
    )
    {
        KeepsPlan = true,
    };

    private static readonly PageCache<(CaseId Case, int Item, PersonId Person), Draft?> Cached = new();

    public Task<Draft?> FindAsync(CaseId @case, int item, PersonId person, CancellationToken cancel = default) =>
        Cached.GetAsync((@case, item, person), () =>
            database.OneAsync(Read.With(@case, item, person), DraftOf, cancel)
        );

    internal async Task ReadAheadAsync(IReadOnlyCollection<WorkItemKey> items, PersonId person)
    {
        var saved = new Dictionary<WorkItemKey, Draft>();
        var cases = items.Select(item => item.Case);
        await database.ReadAsync(
            default,
            [.. ReadOfCases.BuildQueries(cases, row => saved[new(row.Case(4), row.Int(5))] = DraftOf(row), person)]
        );
        foreach (var key in items)
            Cached.Put((key.Case, key.Item, person), saved.GetValueOrDefault(key));
    }

    internal static Draft DraftOf(Row row) =>
        new(JsonElement.Parse(row.DecryptedText(0)), row.Int(1), row.Instant(2)) { LeftBy = row.PersonOrNull(3) };

    /// <summary>Saves a draft over the expected version. 0 expects no draft; null overwrites any version.</summary>
    /// <returns>the stored draft; null if another page of the same person has saved in the meantime</returns>
    public async Task<Draft?> SaveAsync(
        CaseId @case,
        int item,
        PersonId person,
        JsonElement data,
        int? version = null,
        CancellationToken cancel = default
    )
    {
        var now = Instant.From(time.GetUtcNow());
        var stored = database.Cipher.Encrypt(Draft.TextOf(data));
        var call = version switch
        {
            null => Put.With(@case, item, person, stored, now),
            0 => Add.With(@case, item, person, stored, now),
            { } expected => Replace.With(@case, item, person, stored, now, expected),
        };
        Cached.Remove((@case, item, person));
        var affectedRows = await PageReads.KeepCachingAsync(() => database.WriteAsync([call], cancel));
        if (affectedRows[0] == 0)
            return null;
        return version is { } before ? new Draft(data, before + 1, now) : await FindAsync(@case, item, person, cancel);
    }

    public static Call BuildDeleteCall(CaseId @case, int item, PersonId person) => Drop.With(@case, item, person);

    public Task DropAsync(CaseId @case, int item, PersonId person, CancellationToken cancel = default) =>
        database.WriteAsync([Drop.With(@case, item, person)], cancel);
}
