using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <param name="Count">how many variants were run</param>
public sealed record ScenarioReport(int Count, IReadOnlyList<FailedScenario> Failed);

/// <summary>A variant of a scenario that fails under a workflow.</summary>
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

/// <summary>Runs the scenarios of a procedure under a changed workflow, and updates them to match it.</summary>
[Singleton]
public sealed class ScenarioReview(
    ScenarioStore scenarios,
    ScenarioRuns runs,
    DefinitionVersionStore versions,
    DefinitionStore definitions
)
{
    private const int MaxUpdates = 40;
    private const int MaxEarlierVersions = 5;

    /// <summary>Property names ignore case, as in <see cref="Scenario.Read"/>.</summary>
    private static readonly JsonNodeOptions CaseInsensitive = new() { PropertyNameCaseInsensitive = true };

    public async Task<ScenarioReport> ReportAsync(Definition definition, CancellationToken cancel)
    {
        var rulesOf = await runs.RulesAsync(cancel);
        var count = 0;
        var failed = new List<FailedScenario>();
        foreach (var file in await scenarios.ListAsync(definition.Id, cancel))
        {
            var review = await ReviewAsync(file, rulesOf(file), definition, cancel);
            count += review.Report.Count;
            failed.AddRange(review.Report.Failed);
        }
        return new(count, failed);
    }

    /// <summary>Saves these files with the updates that the report announced.</summary>
    public async Task UpdateAsync(
        Definition definition,
        IReadOnlyCollection<string> files,
        string author,
        CancellationToken cancel
    )
    {
        var rulesOf = await runs.RulesAsync(cancel);
        var updated = new Dictionary<string, string>();
        foreach (
            var file in (await scenarios.ListAsync(definition.Id, cancel)).Where(file => files.Contains(file.Name))
        )
        {
            var review = await ReviewAsync(file, rulesOf(file), definition, cancel);
            if (review.Report.Failed.Any(variant => variant.Updates.Count > 0))
                updated[file.Name] = review.Updated.ToJsonString();
        }
        if (updated.Count > 0)
            await scenarios.SaveAsync(definition.Id, updated, author, cancel);
    }

    private async Task<(ScenarioReport Report, JsonNode Updated)> ReviewAsync(
        StoredScenario file,
        ScenarioRules rules,
        Definition definition,
        CancellationToken cancel
    )
    {
        var scenario = Scenario.Read(file.Json);
        var json = JsonNode.Parse(file.Json, CaseInsensitive)!;
        var failed = new List<FailedScenario>();
        foreach (var (index, variant) in scenario.Cases.Index())
        {
            if ((await runs.JudgeAsync(scenario, variant, definition, rules, cancel)).Failure is not { } failsToday)
                continue;
            var (baseline, data, passedBefore) = await BaselineAsync(scenario, variant, definition, rules, cancel);
            // run it with the rules under which it once passed, so that only the workflow can cause the failure
            var explanation = (await runs.RunAsync(scenario, variant, definition, data, cancel)).Failure ?? failsToday;
            var copy = json.DeepClone();
            var updates = await AdaptAsync(copy, index, baseline, definition, rules.AfterUpdate(data), cancel);
            if (updates.Count > 0)
                json = copy;
            failed.Add(
                new(
                    file.Name,
                    index,
                    TextView.From(new(variant.Name, variant.En)),
                    WithRemovedNames(explanation, baseline, definition),
                    FailedBefore: !passedBefore,
                    updates
                )
            );
        }
        return (new(scenario.Cases.Length, failed), json);
    }

    /// <summary>
    /// Returns the latest published version under which the variant passes, and the rules with which it does. If there is none, returns
    /// the latest published version and today's rules.
    /// </summary>
    private async Task<(Definition Definition, ReferenceData Data, bool PassedBefore)> BaselineAsync(
        Scenario scenario,
        ScenarioCase variant,
        Definition definition,
        ScenarioRules rules,
        CancellationToken cancel
    )
    {
        var all = await versions.ListAsync(definition.Id, cancel);
        Definition[] earlier =
        [
            .. all.Where(version => !version.IsDraft)
                .OrderByDescending(version => version.Published)
                .ThenByDescending(version => version.Version)
                .Take(MaxEarlierVersions)
                .Select(version => definitions.Find(version.Id))
                .OfType<Definition>(),
        ];
        foreach (var (age, version) in earlier.Index())
            if (await runs.JudgeAsync(scenario, variant, version, rules, cancel) is { Failure: null } passed)
                return (version, passed.Data, PassedBefore: age == 0);
        return (earlier.FirstOrDefault(definition), rules.Today, PassedBefore: earlier.Length == 0);
    }

    /// <returns>the changes that make the variant pass; empty if it still fails</returns>
    private async Task<IReadOnlyList<TextView>> AdaptAsync(
        JsonNode file,
        int variant,
        Definition before,
        Definition after,
        ReferenceData data,
        CancellationToken cancel
    )
    {
        var update = new ScenarioUpdate(file["cases"]![variant]!["steps"]!.AsArray(), before, after);
        var changes = new List<TextView>();
        while (changes.Count <= MaxUpdates)
        {
            var scenario = Scenario.Read(file.ToJsonString());
            var (simulation, _) = (await runs.RunAsync(scenario, scenario.Cases[variant], after, data, cancel)).Run;
            if (simulation is { Run.Failures: [] })
                return [.. changes.Distinct()];
            if (simulation is null || update.Apply(simulation.Run) is not { } change)
                break;
            changes.Add(WithRemovedNames(change, before, after));
        }
        return [];
    }

    /// <summary>A run knows a removed step only by its id. The earlier workflow still has its name.</summary>
    private static TextView WithRemovedNames(Text text, Definition before, Definition after)
    {
        var vietnamese = text.Vi;
        foreach (var removed in before.Nodes.Values.Where(step => !after.Nodes.ContainsKey(step.Id)))
            vietnamese = vietnamese.Replace($"“{removed.Id}”", $"“{removed.Label.Vi}”", StringComparison.Ordinal);
        return new(vietnamese, text.En);
    }
}
