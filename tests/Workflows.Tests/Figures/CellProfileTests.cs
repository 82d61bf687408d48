using System.Text.Json;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>The figures about villages come from the profiles that cell secretaries enter.</summary>
public sealed class CellProfileTests
{
    [Fact]
    public void The_cell_profile_form_records_villages_and_their_heads()
    {
        var scenario = Shipped.Scenarios().Single(shipped => shipped.Scenario.Procedure == "cell-profile").Scenario;
        var runs = scenario
            .Cases.Select(variant =>
                ScenarioRun.Run(scenario, variant, Shipped.Tables, [Shipped.Definition("cell-profile")])
            )
            .ToArray();
        runs.SelectMany(run => run.Failures).ShouldBeEmpty();
        var profiles = runs.Select(run =>
                CellProfile.Read(
                    run.Province.Register.Records(RecordKinds.Profile, null, run.Case!.State.Organisation)[^1].Data
                )
            )
            .ToArray();
        (profiles[0].Kind, profiles[1].Kind).ShouldBe((CellProfile.Residential, "work"));
        profiles[0]
            .Villages.Select(village => (village.HeadIsMember, village.HeadIsSecretary))
            .ShouldBe([(true, true), (false, false)]);
        profiles[0].Villages.ShouldAllBe(village => village.Name != null);
        profiles[1].Villages.ShouldBeEmpty();
    }

    [Fact]
    public void Dissolving_a_cell_warns_about_villages_left_without_one()
    {
        var scenario = Scenario.Read(
            """
            { "specification": 0, "name": "Giải thể", "procedure": "cell-dissolve", "cases": [ { "name": "Giải thể", "steps": [ { "do": "open" } ], "given": { "clock": "2027-03-01",
              "records": [ { "of": "@cell", "record": "profile", "from": "2027-01-11", "values": { "villages": [ { "name": "Thôn 1", "headIsMember": true }, { "name": "Thôn 2" } ] } } ] } } ] }
            """
        );
        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, [Shipped.Definition("cell-dissolve")]);
        var item = run.Case!.WorkItemOf("plan")!;
        run.Province.PreviewTask(
                run.Case,
                item.Id,
                SimulatedProvince.ActorOf(item.Assignees[0]),
                JsonElement.Parse("""{ "successor": 1 }""")
            )
            .Warnings.Select(warning => warning.Vi)
            .ShouldBe(["Thôn 1, Thôn 2 sẽ không còn chi bộ."]);
    }
}
