using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

[Trait("group", "slow")]
public sealed class BlueprintTests
{
    private static readonly Blueprint Admission = Blueprint.Of("admission");

    [Fact]
    public void A_comparison_ignores_step_order_positions_and_version()
    {
        Differences(_ => { }).ShouldBeEmpty();
        Differences(definition =>
            {
                var root = definition["root"]!.AsObject();
                root["activities"] = new JsonArray([
                    .. root["activities"]!.AsArray().Reverse().Select(activity => activity!.DeepClone()),
                ]);
                root["activities"]![0]!["metadata"]!["designer"]!["position"]!["x"] = 4711;
                definition["version"] = 9;
            })
            .ShouldBeEmpty();
    }

    [Fact]
    public void A_comparison_reports_each_difference_with_its_path()
    {
        Differences(definition => Activity(definition, "cell-vote")["threshold"] = "competence")
            .ShouldBe(["/root/activities/cell-vote/threshold: shipped \"vote.cell.admit\", drawn \"competence\""]);
        Differences(definition => Activity(definition, "cv").Remove("eventDate"))
            .ShouldBe(["/root/activities/cv/eventDate: shipped \"stampedOn\", not drawn"]);
        Differences(definition => Activity(definition, "cv")["class"] = "C")
            .ShouldBe(["/root/activities/cv/class: drawn \"C\", not shipped"]);
        Differences(definition => definition["root"]!["connections"]!.AsArray().RemoveAt(0))
            .ShouldHaveSingleItem()
            .ShouldStartWith("/root/connections/start:Done>open-dossier: shipped");
        Differences(definition => definition["customProperties"]!["procedure"]!["dossier"]!.AsArray().RemoveAt(0))
            .ShouldHaveSingleItem()
            .ShouldStartWith("/customProperties/procedure/dossier: shipped");
        Differences(definition => definition["name"] = "Kết nạp").ShouldHaveSingleItem();
        (Admission with { Name = "Kết nạp" })
            .Differences(Changed(definition => definition["name"] = "Kết nạp"))
            .ShouldBeEmpty();
    }

    [Fact]
    public void A_blueprint_has_the_steps_lines_and_port_labels_of_its_file()
    {
        Admission.Steps.Count.ShouldBe(58); // three of them for 06-HD/TW, 3.9
        Admission.Lines.Count.ShouldBe(93);
        Admission.Lines.Single(line => line is { From: "cell-vote", To: "cell-resolution" }).PortLabel.ShouldBe("Đạt");
        Admission
            .Lines.Single(line => line is { From: "has-sectional", To: "sectional-appraisal" })
            .PortLabel.ShouldBe("Đúng");
        Admission
            .Lines.Single(line => line is { From: "ceremony", To: "late-ceremony-consent" })
            .PortLabel.ShouldBe("Quá hạn");
        Admission.Step("prepare")["branches"]!.AsArray().Count.ShouldBe(3);
    }

    [Fact]
    public void The_small_procedure_has_every_kind_of_step_every_editor_and_every_part_of_a_procedure()
    {
        var small = Blueprint.OfEveryKind();
        StepKinds.All.Except(small.Steps.Select(step => step.Kind)).Select(kind => kind.TypeName).ShouldBeEmpty();
        StepKinds
            .All.SelectMany(kind => kind.Inputs)
            .SelectMany(Editors)
            .Except(small.Steps.SelectMany(step => step.Inputs).SelectMany(input => input.Editors))
            .ShouldBeEmpty();
        Admission.Procedure.Select(part => part.Key).Except(small.Procedure.Select(part => part.Key)).ShouldBeEmpty();
    }

    private static IEnumerable<InputEditor> Editors(StepInput input) =>
        [input.Editor, .. input.Fields.SelectMany(Editors)];

    private static IReadOnlyList<string> Differences(Action<JsonObject> change) =>
        Admission.Differences(Changed(change));

    private static JsonElement Changed(Action<JsonObject> change)
    {
        var definition = JsonNode
            .Parse(File.ReadAllText(Path.Combine(Repository.Root, "workflows", "admission", "workflow.json")))!
            .AsObject();
        change(definition);
        return JsonSerializer.SerializeToElement(definition);
    }

    private static JsonObject Activity(JsonObject definition, string id) =>
        definition["root"]!["activities"]!
            .AsArray()
            .Single(activity => activity!["id"]!.GetValue<string>() == id)!
            .AsObject();
}
