using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>The point at which a case is evaluated. Cases at the same step of the same workflow need the same kinds of facts.</summary>
internal readonly record struct EvaluationPoint(string Version, string Step, bool Confirms)
{
    /// <summary>A case that is about to be opened.</summary>
    public static EvaluationPoint Opening(string version) => new(version, "", false);

    /// <summary>Null: the task is not open.</summary>
    public static EvaluationPoint? Find(CaseState? @case, int item) =>
        @case?.WorkItems.GetValueOrDefault(item) is { } open
            ? new(@case.DefinitionVersion, open.Step, open.Pending is not null)
            : null;
}

/// <summary>
/// Prefetches facts for many cases in one round trip, once the first case has shown which facts are needed. Without this, the engine would
/// restart for each fact of each case.
/// </summary>
/// <param name="known">the facts that are already read</param>
/// <param name="histories">the people's histories that are already read</param>
internal sealed class FactPrefetcher(
    Func<Query[], Task> read,
    Instant now,
    Dictionary<FactKey, object?> known,
    Dictionary<PersonId, List<MemberRow>>? histories = null
)
{
    /// <summary>
    /// The most cases to learn from at one step. A case that still needs other facts is rare, so those are not read for
    /// all.
    /// </summary>
    private const int MaxSamples = 3;

    private readonly Dictionary<EvaluationPoint, List<(Asker By, FactKey[] Keys)>> learned = [];

    /// <summary>Learns from a case that needed unexpected facts, and reads the same facts for the other cases.</summary>
    /// <param name="others">the cases that come after it</param>
    public async Task LearnAsync(
        EvaluationPoint point,
        Asker by,
        IReadOnlyCollection<FactKey> requested,
        IEnumerable<Asker> others
    )
    {
        if (!learned.TryGetValue(point, out var samples))
            learned.Add(point, samples = []);
        if (samples.Count == MaxSamples || requested.Count == 0)
            return;
        samples.Add((by, [.. requested]));
        FactKey[] missing =
        [
            .. others.SelectMany(other => KeysOf(point, other)).Distinct().Where(key => !known.ContainsKey(key)),
        ];
        if (missing.Length == 0)
            return;
        foreach (var (key, value) in await FactQueries.ReadAsync(read, missing, now, histories))
            known[key] = value;
    }

    /// <summary>Adds the facts that the case will need, if they are already read and still valid.</summary>
    public Facts AddPrefetched(EvaluationPoint point, Asker asker, Facts facts, UnwrittenChanges? unwritten = null)
    {
        foreach (var (sampleAsker, keys) in learned.GetValueOrDefault(point) ?? [])
        foreach (var requested in keys)
            if (
                asker.PredictFact(requested, sampleAsker) is { } key
                && known.TryGetValue(key, out var value)
                && unwritten?.Changes(key) != true
            )
                facts.Add(key, value);
        return facts;
    }

    private IEnumerable<FactKey> KeysOf(EvaluationPoint point, Asker asker) =>
        learned.TryGetValue(point, out var samples)
            ? samples
                .SelectMany(sample => sample.Keys.Select(key => asker.PredictFact(key, sample.By)))
                .OfType<FactKey>()
            : [];
}
