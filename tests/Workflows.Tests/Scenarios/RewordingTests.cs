using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>No decision depends on display text: the scenarios run alike when every label has other words.</summary>
[Trait("group", "slow")]
public sealed partial class RewordingTests
{
    private static readonly string[] LabelProperties = ["vi", "en", "displayText", "instructions", "description"];
    private static readonly Dictionary<string, int> LabelNumbers = [];

    private static readonly ImmutableArray<Definition> Reworded =
    [
        .. Shipped.Definitions.Select(definition => ReadReworded(definition.Id)),
    ];

    private static readonly ILookup<string, (string File, Scenario Scenario)> ScenariosByProcedure = Shipped
        .Scenarios()
        .ToLookup(shipped => shipped.Scenario.Procedure);

    public static TheoryData<string> ProcedureIds => [.. ScenariosByProcedure.Select(scenarios => scenarios.Key)];

    [Fact]
    public void Every_step_of_the_reworded_workflows_has_another_label() =>
        Reworded
            .SelectMany(definition => definition.HumanSteps)
            .ShouldAllBe(step => step.Label.Vi.StartsWith("Nhãn ", StringComparison.Ordinal));

    [Theory, MemberData(nameof(ProcedureIds))]
    public void The_scenarios_give_the_same_results_with_reworded_labels(string procedure)
    {
        foreach (var (file, scenario) in ScenariosByProcedure[procedure])
        foreach (var variant in scenario.Cases.Select(WithoutExpectedWords))
        {
            var expected = Run(scenario, variant, Shipped.Definitions);

            Run(scenario, variant, Reworded).ShouldBe(expected, $"{file}: {variant.Name}");
        }
    }

    private static string[] Run(Scenario scenario, ScenarioCase variant, IEnumerable<Definition> definitions)
    {
        var run = ScenarioRun.Run(scenario, variant, Shipped.Tables, definitions);
        var events = run.Province.Cases.SelectMany(@case => @case.Entries).SelectMany(entry => entry.Events);
        var ends = run.Province.Cases.Select(@case => $"{@case.State.Status} {@case.State.Outcome}");
        return [.. events.Select(DescribeWithoutWords), .. ends, $"{run.Failures.Count} failures"];
    }

    private static string DescribeWithoutWords(CaseEvent @event) =>
        @event switch
        {
            WorkItemCompleted done => $"{done.Step} ended with {done.Outcome}",
            DeadlineChanged changed => $"a deadline moved to {changed.Deadline.Due:O}",
            _ => @event.GetType().Name,
        };

    /// <summary>A scenario may quote labels in what it expects. This keeps only which commands are refused.</summary>
    private static ScenarioCase WithoutExpectedWords(ScenarioCase variant)
    {
        var anyRefusal = new ScenarioExpectation { Refused = JsonSerializer.SerializeToElement(true) };
        var steps = variant.Steps.Select(step =>
            step with
            {
                Expect = step.Expect?.Refused is null ? null : anyRefusal,
            }
        );
        return variant with { Steps = [.. steps] };
    }

    private static Definition ReadReworded(string procedure)
    {
        var workflow = JsonNode.Parse(File.ReadAllText(Path.Combine(Shipped.Folder, procedure, "workflow.json")))!;
        RewordLabels(workflow);
        return WorkflowDocument.Parse(workflow.ToJsonString()).ToDefinition();
    }

    private static void RewordLabels(JsonNode? node)
    {
        foreach (var item in node as JsonArray ?? [])
            RewordLabels(item);
        foreach (var (name, value) in (node as JsonObject ?? []).ToArray())
        {
            if (LabelProperties.Contains(name) && value?.GetValueKind() == JsonValueKind.String)
                node![name] = Reword($"{value}");
            else
                RewordLabels(value);
        }
    }

    /// <summary>Equal labels stay equal, and each keeps its merge fields.</summary>
    private static string Reword(string label)
    {
        LabelNumbers.TryAdd(label, LabelNumbers.Count);
        var number = LabelNumbers[label];
        return string.Join(' ', ["Nhãn", $"{number}", .. MergeField().Matches(label).Select(field => field.Value)]);
    }

    [GeneratedRegex(@"\{[^{}\s]+\}")]
    private static partial Regex MergeField();
}
