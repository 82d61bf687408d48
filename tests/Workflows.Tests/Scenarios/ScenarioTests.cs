using System.Globalization;
using System.Text;
using Procedures.Deadlines;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>The scenarios that lie beside the procedures, each variant of each under its own name.</summary>
public sealed class ScenarioTests
{
    public static IEnumerable<TheoryDataRow<string, int>> Variants() =>
        from one in Shipped.Scenarios()
        from index in Enumerable.Range(0, one.Scenario.Cases.Length)
        select new TheoryDataRow<string, int>(one.File, index)
        {
            TestDisplayName = string.Create(
                CultureInfo.InvariantCulture,
                $"Scenario {one.Scenario.Specification:00} ({one.Scenario.Procedure}) {one.Scenario.En ?? one.Scenario.Name}: {one.Scenario.Cases[index].En ?? one.Scenario.Cases[index].Name}"
            ),
        };

    [Theory, MemberData(nameof(Variants))]
    public void A_scenario_comes_out_as_it_is_told(string file, int variant)
    {
        var scenario = Shipped.Scenarios().Single(one => one.File == file).Scenario;
        var run = ScenarioRun.Of(scenario, scenario.Cases[variant], Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        // events that other cases have had are not written anew
        foreach (var entry in run.Province.Cases.SelectMany(one => one.Entries))
            Encoding.UTF8.GetString(CaseJson.WriteUtf8(entry.Events)).ShouldBe(CaseJson.Write(entry.Events));
        run.Province.Cases.SelectMany(StepsWithoutDeadline).Distinct().ShouldBeEmpty();
    }

    /// <summary>The steps that draw no deadline, and waited for a person while no other limit covered them.</summary>
    private static IEnumerable<string> StepsWithoutDeadline(SimulatedCase @case)
    {
        return from count in Enumerable.Range(1, @case.Entries.Count)
            let state = CaseEntry.Fold(@case.Entries.Take(count))
            from item in state.WorkItems.Values
            where WorkLimits.Of(item, state, @case.Definition).Binding is null
            where
                @case.Definition.Nodes.GetValueOrDefault(item.Step)
                    is HumanStep { Deadline: null, Campaign: null }
                        and not Intake
            select $"{state.Procedure} {item.Step}";
    }

    [Fact]
    public void All_sixteen_scenarios_of_the_specification_are_told() =>
        Shipped
            .Scenarios()
            .Select(one => one.Scenario.Specification)
            .Where(row => row <= 16)
            .Distinct()
            .Order()
            .ShouldBe(Enumerable.Range(1, 16));
}
