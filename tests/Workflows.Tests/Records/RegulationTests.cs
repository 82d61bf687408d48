using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Records;

public sealed class RegulationTests
{
    [Fact]
    public void An_amendment_ends_its_predecessor_which_still_counts_for_earlier_periods()
    {
        var scenario = Shipped.ScenarioNamed("02-amendment");

        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, Shipped.Definitions);

        var regulations = run.Province.Register.Records("regulation", null, SceneTree.Commune);
        regulations.Select(record => record.To).ShouldBe([AProvince.Day("2027-09-05"), null]);
    }
}
