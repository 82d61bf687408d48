using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Formats;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Checks;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Formats;

public sealed class UnknownPropertyTests
{
    private static string Drawing(string name) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Examples", "drawings", $"{name}.json"));

    private static IEnumerable<string> In(string step) =>
        UnknownProperties
            .List(WorkflowDocument.Parse($$"""{ "root": { "activities": [{{step}}] } }"""))
            .Select(problem => $"{problem.Node} {problem.Path["$.root.activities[0].".Length..]}");

    [Theory]
    [InlineData("every-kind")]
    [InlineData("other-systems")]
    [InlineData("small-election")]
    public void Workflows_from_the_designer_have_no_unknown_properties(string name) =>
        UnknownProperties.List(WorkflowDocument.Parse(Drawing(name))).ShouldBeEmpty();

    [Theory]
    [InlineData("privat", Severity.Error)]
    [InlineData("requierd", Severity.Warning)]
    public void A_misspelt_property_is_an_error_if_it_should_have_kept_a_secret(string name, Severity severity)
    {
        const string TextField = "\"type\": \"text\"";
        var workflow = Drawing("visit-money").Replace(TextField, $"\"{name}\": true, {TextField}");

        UnknownProperties
            .List(WorkflowDocument.Parse(workflow))
            .Select(problem => problem.Severity)
            .Distinct()
            .ShouldBe([severity]);
    }

    [Fact]
    public void Properties_of_Elsa_and_Elsa_Studio_give_no_warning() =>
        In(
                """
                { "$id": "3", "id": "a", "nodeId": "Workflow1:root:a", "type": "Procedures.Task", "version": 1,
                  "customProperties": { "canStartWorkflow": false, "logPersistenceConfig": { "default": {} } },
                  "metadata": { "designer": { "size": {} }, "showDescription": true, "colour": "red" },
                  "ports": { "typeName": "Object", "expression": { "type": "Object", "value": "[]" } },
                  "Who": { "typeName": "Object", "memoryReference": { "id": "1" },
                    "expression": { "type": "Literal", "value": { "$values": [{ "Role": "clerk" }] } } } },
                { "id": "b", "type": "Elsa.FlowJoin", "result": { "typeName": "Object" } },
                { "id": "c", "type": "Elsa.WriteLine", "text": "unknown kinds have a check of their own" }
                """
            )
            .ShouldBeEmpty();

    [Fact]
    public void A_wrapped_input_is_searched_too() =>
        In(
                """
                { "id": "a", "type": "Procedures.Task",
                  "fields": { "expression": { "type": "Object", "value": "[{ \"id\": \"x\", \"privat\": true }]" } } }
                """
            )
            .ShouldBe(["a fields.expression.value[0].privat"]);

    [Fact]
    public void A_property_of_another_kind_of_step_is_unknown() =>
        In("""{ "id": "a", "type": "Procedures.Task", "quorum": "quorum.cell" }""").ShouldBe(["a quorum"]);

    [Fact]
    public void Two_swapped_letters_are_reported_in_a_random_sample_of_properties()
    {
        var random = new Random(80);
        var document = WorkflowDocument.Parse(Drawing("every-kind"));
        var file = new Source(JsonElement.Parse(Drawing("every-kind")), "$", []);
        var written = (
            from found in ProcedureFormat.File.ObjectsIn(file)
            from property in found.Source.Properties
            where property.Name.Length > 3 && property.Name is not ("type" or "kind")
            where found.Shape.Find(property.Name) is not null
            select (found.Source.Path, property.Name)
        ).ToArray();
        var objects = Objects(document.Json).ToDictionary(@object => @object.GetPath());
        foreach (var (path, name) in random.GetItems(written, 150))
        {
            var at = random.Next(name.Length - 1);
            var swapped = $"{name[..at]}{name[at + 1]}{name[at]}{name[(at + 2)..]}";
            if (swapped.Equals(name, StringComparison.OrdinalIgnoreCase))
                continue;
            Rename(objects[path], name, swapped);
            UnknownProperties
                .List(document)
                .ShouldContain(problem => problem.Sentence.En.EndsWith($"“{name}”?"), $"{path}.{swapped}");
            Rename(objects[path], swapped, name);
        }

        static void Rename(JsonObject owner, string from, string to)
        {
            owner.Remove(from, out var value);
            owner[to] = value;
        }
    }

    [Fact]
    public void The_checks_survive_any_name_and_any_value_in_any_place()
    {
        string[] names =
        [
            "",
            "a[b",
            "x[#y]",
            "[]",
            "a.b",
            "root",
            "customProperties",
            "procedure",
            "activities",
            "type",
            "id",
        ];
        string[] values = ["null", "1", "\"text\"", "[]", "[1]", "{}", """{ "a[": { "b]": 1 } }"""];
        var random = new Random(80);
        var original = File.ReadAllText(Path.Combine(Shipped.Folder, "patterns", "request.json"));
        for (var round = 0; round < 400; round++)
        {
            var document = WorkflowDocument.Parse(original);
            var objects = Objects(document.Json).ToArray();
            // the outer objects come first, and matter most
            var owner = objects[random.Next(random.Next(objects.Length))];
            owner[random.GetItems(names, 1)[0]] = JsonNode.Parse(random.GetItems(values, 1)[0]);
            Should.NotThrow(() => DefinitionChecks.Run(document, CheckFacts.None), document.Json.ToJsonString());
        }
    }

    [Fact]
    public void A_file_of_Elsa_2_is_named_and_gets_no_other_problem() =>
        CheckExamples
            .All(
                """{ "definitionId": "a", "activities": [{ "activityId": "1", "type": "WriteLine" }], "connections": [] }"""
            )
            .ShouldHaveSingleItem()
            .Sentence.En.ShouldStartWith("This is an Elsa 2 file.");

    [Fact]
    public void A_scenario_may_name_its_schema_and_a_typo_in_a_short_form_is_only_a_warning()
    {
        const string json = """
            { "$schema": "../../scenario.schema.json", "name": "a", "procedure": "b", "cases": [{ "name": "c",
              "given": { "clock": "2026-01-05" }, "steps": [{ "vote": { "agianst": 2 } }, { "counts": { "dnoe": 2 } }] }] }
            """;
        Scenario.Read(json).Procedure.ShouldBe("b");
        UnknownProperties
            .CheckScenario(JsonElement.Parse(json))
            .Select(problem => problem.Path)
            .ShouldBe(["$.cases[0].steps[0].vote.agianst", "$.cases[0].steps[1].counts.dnoe"]);
    }

    private static IEnumerable<JsonObject> Objects(JsonNode? node) =>
        node switch
        {
            JsonObject owner => owner.Select(property => property.Value).SelectMany(Objects).Prepend(owner),
            JsonArray list => list.SelectMany(Objects),
            _ => [],
        };
}
