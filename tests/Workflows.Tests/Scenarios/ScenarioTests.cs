using System.Globalization;
using System.Text;
using Procedures.Deadlines;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Runs each variant of every shipped scenario as its own test.</summary>
public sealed class ScenarioTests
{
    public static IEnumerable<TheoryDataRow<string, int>> Variants() =>
        from shipped in Shipped.Scenarios()
        from index in Enumerable.Range(0, shipped.Scenario.Cases.Length)
        select new TheoryDataRow<string, int>(shipped.File, index)
        {
            TestDisplayName = string.Create(
                CultureInfo.InvariantCulture,
                $"Scenario {shipped.Scenario.Specification:00} ({shipped.Scenario.Procedure}) {shipped.Scenario.En ?? shipped.Scenario.Name}: {shipped.Scenario.Cases[index].En ?? shipped.Scenario.Cases[index].Name}"
            ),
        };

    [Theory, MemberData(nameof(Variants))]
    public void A_shipped_scenario_passes(string file, int variant)
    {
        var scenario = Shipped.ScenarioNamed(file);
        var run = ScenarioRun.Run(scenario, scenario.Cases[variant], Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        // the cached serialisation must match the uncached one
        foreach (var entry in run.Province.Cases.SelectMany(@case => @case.Entries))
            Encoding.UTF8.GetString(CaseJson.WriteUtf8(entry.Events)).ShouldBe(CaseJson.Write(entry.Events));
        run.Province.Cases.SelectMany(StepsWithoutDeadline).Distinct().ShouldBeEmpty();
    }

    /// <summary>The steps that draw no deadline, and waited for a person while no other limit covered them.</summary>
    private static IEnumerable<string> StepsWithoutDeadline(SimulatedCase @case)
    {
        return from count in Enumerable.Range(1, @case.Entries.Count)
            let state = CaseEntry.Replay(@case.Entries.Take(count))
            from item in state.WorkItems.Values
            where WorkLimits.Compute(item, state, @case.Definition).Binding is null
            where
                @case.Definition.Nodes.GetValueOrDefault(item.Step)
                    is HumanStep { Deadline: null, Campaign: null }
                        and not Intake
            select $"{state.Procedure} {item.Step}";
    }

    [Fact]
    public void Scenarios_with_the_numbers_1_to_16_are_shipped() =>
        Shipped
            .Scenarios()
            .Select(shipped => shipped.Scenario.Specification)
            .Where(row => row is >= 1 and <= 16)
            .Distinct()
            .Order()
            .ShouldBe(Enumerable.Range(1, 16));
}
