using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <param name="Count">how many variants were run</param>
public sealed record ScenarioReport(int Count, IReadOnlyList<FailedScenario> Failed);

/// <summary>A variant of a scenario that fails under a drawing.</summary>
/// <param name="Variant">its position in the file, from 0</param>
/// <param name="FailedBefore">it also fails under the version in force</param>
/// <param name="Updates">what an update would change in it; empty: only a person can rewrite it</param>
public sealed record FailedScenario(
    string File,
    int Variant,
    TextView Name,
    TextView Explanation,
    bool FailedBefore,
    IReadOnlyList<TextView> Updates
);

/// <summary>Runs the scenarios of a procedure under a changed drawing, and updates them to match it.</summary>
public sealed class ScenarioReview(
    ScenarioStore scenarios,
    Simulations simulations,
    DefinitionVersionStore versions,
    DefinitionStore definitions
)
{
    private const int MostUpdates = 40;
    private const int MostEarlierVersions = 5;

    /// <summary>As <see cref="Scenario.Read"/> reads a file.</summary>
    private static readonly JsonNodeOptions AnyCase = new() { PropertyNameCaseInsensitive = true };

    public async Task<ScenarioReport> ReportAsync(Definition drawing, CancellationToken cancel)
    {
        var count = 0;
        var failed = new List<FailedScenario>();
        foreach (var file in await scenarios.OfAsync(drawing.Id, cancel))
        {
            var review = await ReviewAsync(file, drawing, cancel);
            count += review.Report.Count;
            failed.AddRange(review.Report.Failed);
        }
        return new(count, failed);
    }

    /// <summary>Saves these files with the updates that the report announced.</summary>
    public async Task UpdateAsync(
        Definition drawing,
        IReadOnlyCollection<string> files,
        string author,
        CancellationToken cancel
    )
    {
        var updated = new Dictionary<string, string>();
        foreach (var file in (await scenarios.OfAsync(drawing.Id, cancel)).Where(file => files.Contains(file.Name)))
        {
            var review = await ReviewAsync(file, drawing, cancel);
            if (review.Report.Failed.Any(variant => variant.Updates.Count > 0))
                updated[file.Name] = review.Updated.ToJsonString();
        }
        if (updated.Count > 0)
            await scenarios.SaveAsync(drawing.Id, updated, author, cancel);
    }

    private async Task<(ScenarioReport Report, JsonNode Updated)> ReviewAsync(
        StoredScenario file,
        Definition drawing,
        CancellationToken cancel
    )
    {
        var scenario = Scenario.Read(file.Json);
        var json = JsonNode.Parse(file.Json, AnyCase)!;
        var failed = new List<FailedScenario>();
        foreach (var (at, variant) in scenario.Cases.Index())
        {
            if (await FailureAsync(scenario, at, drawing, cancel) is not { } explanation)
                continue;
            var (writtenFor, holdsInUse) = await WrittenForAsync(scenario, at, drawing, cancel);
            var copy = json.DeepClone();
            var updates = await FitAsync(copy, at, writtenFor, drawing, cancel);
            if (updates.Count > 0)
                json = copy;
            failed.Add(
                new(
                    file.Name,
                    at,
                    TextView.Of(new(variant.Name, variant.En)),
                    WithRemovedNames(explanation, writtenFor, drawing),
                    FailedBefore: !holdsInUse,
                    updates
                )
            );
        }
        return (new(scenario.Cases.Length, failed), json);
    }

    /// <summary>
    /// Returns the latest published version under which the variant passes. If there is none, returns the latest published version.
    /// </summary>
    private async Task<(Definition Drawing, bool HoldsInUse)> WrittenForAsync(
        Scenario scenario,
        int variant,
        Definition drawing,
        CancellationToken cancel
    )
    {
        var all = await versions.OfAsync(drawing.Id, cancel);
        Definition[] earlier =
        [
            .. all.Where(version => !version.IsDraft)
                .OrderByDescending(version => version.Published)
                .ThenByDescending(version => version.Version)
                .Take(MostEarlierVersions)
                .Select(version => definitions.Find(version.Id))
                .OfType<Definition>(),
        ];
        foreach (var (age, version) in earlier.Index())
            if (await FailureAsync(scenario, variant, version, cancel) is null)
                return (version, HoldsInUse: age == 0);
        return (earlier.FirstOrDefault(drawing), HoldsInUse: earlier.Length == 0);
    }

    /// <returns>the changes that make the variant pass; empty if it still fails</returns>
    private async Task<IReadOnlyList<TextView>> FitAsync(
        JsonNode file,
        int variant,
        Definition before,
        Definition after,
        CancellationToken cancel
    )
    {
        var update = new ScenarioUpdate(file["cases"]![variant]!["steps"]!.AsArray(), before, after);
        var changes = new List<TextView>();
        while (changes.Count <= MostUpdates)
        {
            var (simulation, _) = await RunAsync(Scenario.Read(file.ToJsonString()), variant, after, cancel);
            if (simulation is { Run.Failures: [] })
                return [.. changes.Distinct()];
            if (simulation is null || update.Apply(simulation.Run) is not { } change)
                break;
            changes.Add(WithRemovedNames(change, before, after));
        }
        return [];
    }

    /// <summary>A run knows a removed step only by its id. The earlier drawing still has its name.</summary>
    private static TextView WithRemovedNames(Text text, Definition before, Definition after)
    {
        var vietnamese = text.Vi;
        foreach (var removed in before.Nodes.Values.Where(step => !after.Nodes.ContainsKey(step.Id)))
            vietnamese = vietnamese.Replace($"“{removed.Id}”", $"“{removed.Label.Vi}”", StringComparison.Ordinal);
        return new(vietnamese, text.En);
    }

    private async Task<Text?> FailureAsync(Scenario scenario, int variant, Definition drawing, CancellationToken cancel)
    {
        var (simulation, refusal) = await RunAsync(scenario, variant, drawing, cancel);
        return refusal?.Sentence ?? simulation!.FirstFailure;
    }

    private Task<(Simulations.Simulation? Simulation, Refusal? Refusal)> RunAsync(
        Scenario scenario,
        int variant,
        Definition drawing,
        CancellationToken cancel
    ) => simulations.RunAsync(scenario with { Procedure = drawing.Id }, scenario.Cases[variant], drawing, cancel);
}
