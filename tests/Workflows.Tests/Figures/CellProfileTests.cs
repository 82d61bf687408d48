using System.Text.Json;
using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>What the board counts of villages is what the secretaries of their cells have written down.</summary>
public sealed class CellProfileTests
{
    [Fact]
    public void Heads_of_villages_are_counted_as_the_form_of_the_cell_says()
    {
        var told = Shipped.Scenarios().Single(one => one.Scenario.Procedure == "cell-profile").Scenario;
        var run = told
            .Cases.Select(variant =>
                ScenarioRun.Of(told, variant, Shipped.Tables, [Shipped.Definition("cell-profile")])
            )
            .ToArray();
        run.SelectMany(one => one.Failures).ShouldBeEmpty();
        var profiles = run.Select(one =>
                CellProfile.Read(
                    one.Province.Register.Records(RecordKinds.Profile, null, one.Case!.State.Organisation)[^1].Data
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
    public void Whoever_dissolves_a_cell_is_told_which_villages_it_would_leave()
    {
        var told = Scenario.Read(
            """
            { "specification": 0, "name": "Giải thể", "procedure": "cell-dissolve", "cases": [ { "name": "Giải thể", "steps": [ { "do": "open" } ], "given": { "clock": "2027-03-01",
              "records": [ { "of": "@cell", "record": "profile", "from": "2027-01-11", "values": { "villages": [ { "name": "Thôn 1", "headIsMember": true }, { "name": "Thôn 2" } ] } } ] } } ] }
            """
        );
        var run = ScenarioRun.Of(told, told.Cases[0], Shipped.Tables, [Shipped.Definition("cell-dissolve")]);
        var item = run.Case!.WorkItemOf("plan")!;
        run.Province.Look(
                run.Case,
                item.Id,
                SimulatedProvince.ActorOf(item.Assignees[0]),
                JsonElement.Parse("""{ "successor": 1 }""")
            )
            .Warnings.Select(warning => warning.Vi)
            .ShouldBe(["Thôn 1, Thôn 2 sẽ không còn chi bộ."]);
    }
}
