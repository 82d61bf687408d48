using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.SetAside;

/// <summary>
/// The items that a host is working on. The attempt's row is deleted after the work, so a row that remains shows that
/// the host has crashed.
/// </summary>
internal sealed record Attempt(string Kind, IReadOnlyList<string> Keys)
{
    public Guid Id { get; init; } = Guid.NewGuid();
}

/// <summary>Keeps the running attempts and the <see cref="Setbacks"/> of background work. There are few, so they are rows of the settings.</summary>
[Singleton]
public sealed class SetbackStore(IDatabase database, TimeProvider time)
{
    private const string AttemptPrefix = "attempt/";
    private const string SetbackPrefix = "setback/";

    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(30);

    private static readonly Statement Read = new("select name, value from settings where name like $1:text");
    private static readonly Statement Delete = new("delete from settings where name = $1:text");
    private static readonly Statement Replace = new("update settings set value = $2:text where name = $1:text");

    /// <summary>The kinds of work with an item that has failed or is set aside.</summary>
    public async Task<IReadOnlyList<(WorkKind Kind, bool IsSetAside)>> FailingAsync()
    {
        var all = await ReadAsync<Setbacks>(SetbackPrefix, CancellationToken.None);
        var failing = all.Where(row => row.Value.Failures > 0 || row.Value.IsSetAside)
            .ToLookup(row => row.Key.Split('/')[0], row => row.Value);
        return
        [
            .. WorkKind
                .All.Where(kind => failing.Contains(kind.Id))
                .Select(kind => (kind, failing[kind.Id].Any(setbacks => setbacks.IsSetAside))),
        ];
    }

    /// <summary>Lets every item be tried again at once.</summary>
    public async Task ReleaseAllAsync()
    {
        var now = time.GetUtcNow();
        var all = await ReadAsync<Setbacks>(SetbackPrefix, CancellationToken.None);
        await WriteAsync(
            all.Select(row => Replace.With(SetbackPrefix + row.Key, JsonSerializer.Serialize(row.Value.Released(now))))
        );
    }

    /// <summary>Forgets the items that nothing has asked for in a long time, such as the deadline of a case that has ended.</summary>
    public async Task DropOldAsync(CancellationToken cancel)
    {
        var cutoff = time.GetUtcNow() - MaxAge;
        var all = await ReadAsync<Setbacks>(SetbackPrefix, cancel);
        var old = all.Where(row => row.Value.At < cutoff && row.Value.Crashes < Setbacks.MaxAttempts);
        await WriteAsync(old.Select(row => Delete.With(SetbackPrefix + row.Key)));
    }

    internal Task<Dictionary<string, Setbacks>> ListAsync(WorkKind kind, CancellationToken cancel) =>
        ReadAsync<Setbacks>($"{SetbackPrefix}{kind.Id}/", cancel);

    internal Task SaveAsync(WorkKind kind, string key, Setbacks setbacks) =>
        WriteAsync([BuildSaveCall(kind.Id, key, setbacks)]);

    internal Task ForgetAsync(WorkKind kind, string key) => WriteAsync([Delete.With(NameOf(kind.Id, key))]);

    internal Task BeginAsync(Attempt attempt) =>
        WriteAsync([SettingStore.BuildSetCall($"{AttemptPrefix}{attempt.Id}", JsonSerializer.Serialize(attempt))]);

    internal Task EndAsync(Attempt attempt) => WriteAsync([Delete.With($"{AttemptPrefix}{attempt.Id}")]);

    /// <summary>
    /// Counts a crash for the items of every unfinished attempt. The attempt may belong to another host that is still
    /// working on it. That does
    /// no harm, because each attempt is counted only once.
    /// </summary>
    internal async Task CountCrashesAsync(CancellationToken cancel)
    {
        foreach (var (id, attempt) in await ReadAsync<Attempt>(AttemptPrefix, cancel))
        {
            if (!await database.TryWriteAsync(Delete.With(AttemptPrefix + id), cancel))
                continue;
            var known = await ReadAsync<Setbacks>($"{SetbackPrefix}{attempt.Kind}/", cancel);
            await WriteAsync(
                from key in attempt.Keys.Distinct()
                let before = known.GetValueOrDefault(key, Setbacks.None)
                select BuildSaveCall(
                    attempt.Kind,
                    key,
                    before with
                    {
                        Crashes = before.Crashes + 1,
                        At = time.GetUtcNow(),
                    }
                )
            );
        }
    }

    private static Call BuildSaveCall(string kind, string key, Setbacks setbacks) =>
        SettingStore.BuildSetCall(NameOf(kind, key), JsonSerializer.Serialize(setbacks));

    private static string NameOf(string kind, string key) => $"{SetbackPrefix}{kind}/{key}";

    /// <returns>the values, by their setting names without the prefix</returns>
    private async Task<Dictionary<string, T>> ReadAsync<T>(string prefix, CancellationToken cancel)
    {
        var rows = await database.ListAsync(
            Read.With($"{prefix}%"),
            row => (Name: row.Text(0), Json: row.Text(1)),
            cancel
        );
        return rows.ToDictionary(row => row.Name[prefix.Length..], row => JsonSerializer.Deserialize<T>(row.Json)!);
    }

    /// <summary>
    /// The write is never cancelled, because a host that shuts down normally must leave no attempt behind.
    /// </summary>
    private async Task WriteAsync(IEnumerable<Call> calls)
    {
        if (calls.ToArray() is [_, ..] nonEmptyCalls)
            await database.WriteAsync(nonEmptyCalls, CancellationToken.None);
    }
}
