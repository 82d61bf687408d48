using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.FactLoading;

/// <summary>What a case is asked: cases at the same step of the same drawing are asked alike.</summary>
internal readonly record struct AskedAt(string Version, string Step, bool Confirms)
{
    /// <summary>A case that is about to be opened.</summary>
    public static AskedAt Opening(string version) => new(version, "", false);

    /// <summary>Null: the work item is not open.</summary>
    public static AskedAt? Of(CaseState? @case, int item) =>
        @case?.WorkItems.GetValueOrDefault(item) is { } open
            ? new(@case.DefinitionVersion, open.Step, open.Pending is not null)
            : null;
}

/// <summary>
/// Reads what many cases are going to ask, each about itself, in one round trip: as soon as one of them shows what it is. Without that the engine begins anew with each fact of each case.
/// </summary>
/// <param name="known">what has been read</param>
/// <param name="histories">of people, as far as they have been read</param>
internal sealed class FactsAhead(
    Func<Query[], Task> read,
    Instant now,
    Dictionary<FactKey, object?> known,
    Dictionary<PersonId, List<MemberRow>>? histories = null
)
{
    /// <summary>Who asks for something else still is one of a few: nobody reads for all what he needs.</summary>
    private const int MostTimes = 3;

    private readonly Dictionary<AskedAt, List<(Asker By, FactKey[] Keys)>> learned = [];

    /// <summary>One has been asked, and had to ask for facts that nobody had foreseen.</summary>
    /// <param name="others">who comes after it</param>
    public async Task LearnAsync(AskedAt at, Asker by, IReadOnlyCollection<FactKey> asked, IEnumerable<Asker> others)
    {
        if (!learned.TryGetValue(at, out var times))
            learned.Add(at, times = []);
        if (times.Count == MostTimes || asked.Count == 0)
            return;
        times.Add((by, [.. asked]));
        FactKey[] missing =
        [
            .. others.SelectMany(other => KeysOf(at, other)).Distinct().Where(key => !known.ContainsKey(key)),
        ];
        if (missing.Length == 0)
            return;
        foreach (var (key, value) in await FactQueries.ReadAsync(read, missing, now, histories))
            known[key] = value;
    }

    /// <summary>Hands over what the case is going to ask, as far as that is known and still so.</summary>
    public Facts Give(AskedAt at, Asker to, Facts facts, Unwritten? unwritten = null)
    {
        foreach (var (by, keys) in learned.GetValueOrDefault(at) ?? [])
        foreach (var asked in keys)
            if (
                to.Instead(asked, by) is { } key
                && known.TryGetValue(key, out var value)
                && unwritten?.Changes(key) != true
            )
                facts.Add(key, value);
        return facts;
    }

    private IEnumerable<FactKey> KeysOf(AskedAt at, Asker asker) =>
        learned.TryGetValue(at, out var times)
            ? times.SelectMany(time => time.Keys.Select(key => asker.Instead(key, time.By))).OfType<FactKey>()
            : [];
}
