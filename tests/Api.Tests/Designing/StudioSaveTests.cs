using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing;

/// <summary>
/// Elsa Studio sends the whole workflow with every edit. Only the edit may reach the stored workflow.
/// </summary>
[Collection<WithOwnProcedures>]
public sealed class StudioSaveTests(AHost host)
{
    private const string OtherCondition = """{"field":"request.until","op":"is-empty"}""";
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    [Fact]
    public async Task Each_shipped_workflow_is_unchanged_when_Studio_opens_and_saves_it()
    {
        var administrator = await host.AdministratorAsync();
        foreach (var id in Editing.ShippedIds)
        {
            var opened = await administrator.DefinitionAsync(id);
            var saved = await administrator.SaveAsync(AsStudioSends(opened)).SavedAsync();
            // no draft was made: the version and its revision are the same too
            saved.ToJsonString().ShouldBe(opened.ToJsonString(), id);
        }
    }

    [Fact]
    public async Task An_edited_condition_is_the_only_change()
    {
        var (before, after) = await EditAsync(Shipped("exemption", "edited-condition"), sent =>
            sent.Step("has-end")["condition"]!["expression"]!["value"] = OtherCondition
        );
        before.Step("has-end")["condition"]!["expression"]!["value"] = JsonNode.Parse(OtherCondition);
        after.ToJsonString().ShouldBe(before.ToJsonString());
    }

    [Fact]
    public async Task An_edited_case_of_a_switch_leaves_the_other_cases_as_they_were()
    {
        var (before, after) = await EditAsync(Shipped("member-discipline", "edited-case"), sent =>
            FirstCase(sent)["condition"]!["value"] = OtherCondition
        );
        FirstCase(before)["condition"]!["value"] = JsonNode.Parse(OtherCondition);
        after.ToJsonString().ShouldBe(before.ToJsonString());

        static JsonNode FirstCase(JsonObject workflow) =>
            workflow.Steps().Where(step => step.ContainsKey("cases")).MinBy(step => (string?)step["id"])!["cases"]![0]!;
    }

    [Fact]
    public async Task A_half_typed_condition_is_kept_as_typed()
    {
        var (_, after) = await EditAsync(Shipped("exemption", "half-typed"), sent =>
            sent.Step("has-end")["condition"]!["expression"]!["value"] = OtherCondition + "x"
        );
        ((string?)after.Step("has-end")["condition"]!["expression"]!["value"]).ShouldBe(OtherCondition + "x");
    }

    [Fact]
    public async Task A_removed_step_and_a_new_connection_are_saved()
    {
        var (before, after) = await EditAsync(Editing.SmallDefinition("rewired"), sent =>
        {
            sent["root"]!["activities"]!.AsArray().Remove(sent.Step("refused"));
            sent["root"]!["connections"]![0]!["target"]!["activity"] = "granted";
        });
        after.Steps().Select(step => (string?)step["id"]).ShouldBe(["start", "request", "decide", "granted"]);
        after["root"]!["connections"]!
            .AsArray()
            .Select(line => (string?)line!["target"]!["activity"])
            .ShouldBe(["request", "decide", "granted", "granted"]);
        after.Step("decide").ToJsonString().ShouldBe(before.Step("decide").ToJsonString());
    }

    [Fact]
    public async Task A_bare_condition_of_a_file_is_shown_as_an_expression_and_stays_bare()
    {
        var file = Shipped("exemption", "bare-condition");
        file.Step("has-end")["condition"] = JsonNode.Parse(OtherCondition);
        var (before, after) = await EditAsync(file, sent =>
        {
            ((string?)sent.Step("has-end")["condition"]!["expression"]!["value"])!.ShouldContain("is-empty");
            sent["description"] = "Khác";
        });
        before["description"] = "Khác";
        after.ToJsonString().ShouldBe(before.ToJsonString());
    }

    /// <summary>Stores a workflow, saves it as Studio does after an edit, and returns the exported files.</summary>
    private async Task<(JsonObject Before, JsonObject After)> EditAsync(JsonObject workflow, Action<JsonObject> edit)
    {
        var administrator = await host.AdministratorAsync();
        var export = $"/elsa/api/workflow-definitions/{workflow["definitionId"]}/export";
        var sent = AsStudioSends(await administrator.SaveAsync(workflow).SavedAsync());
        var before = JsonNode.Parse(await administrator.GetStringAsync(export))!.AsObject();
        edit(sent);
        await administrator.SaveAsync(sent, ifMatch: "\"1\"").SavedAsync();
        var after = JsonNode.Parse(await administrator.GetStringAsync(export))!.AsObject();
        return (before, after);
    }

    private static JsonObject Shipped(string id, string newId)
    {
        var workflow = JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Workflows, id, "workflow.json")))!;
        workflow["id"] = null;
        workflow["definitionId"] = newId;
        return workflow.AsObject();
    }

    /// <summary>
    /// What Studio 3.8.2 makes of a workflow on its page. StudioJourney checks the same with the real Studio.
    /// </summary>
    private static JsonObject AsStudioSends(JsonObject opened)
    {
        var sent = opened.DeepClone().AsObject();
        foreach (var unknown in new[] { "revision", "state", "savedAt", "savedBy", "$schema" })
            sent.Remove(unknown);
        sent["links"] = null;
        sent["isReadonly"] = false;
        sent["options"]!["autoUpdateConsumingWorkflows"] = false;
        foreach (var option in new[] { "usableAsActivity", "activityCategory", "commitStrategyName" })
            sent["options"]![option] = null;
        foreach (var step in sent.Steps())
        {
            step["metadata"]!["designer"]!["size"] = new JsonObject { ["width"] = 260, ["height"] = 72.5 };
            if (step["condition"]?["expression"] is { } expression)
            {
                expression["type"] = "Literal";
                expression["value"] = expression["value"]!.ToJsonString(Indented);
                step["condition"]!["memoryReference"] = null;
            }
            foreach (var branch in step["cases"]?.AsArray() ?? [])
            {
                branch!["condition"]!["value"] = branch["condition"]!["value"]!.ToJsonString();
                branch["activity"] = null;
            }
        }
        foreach (var line in sent["root"]!["connections"]!.AsArray())
            line!["vertices"] ??= new JsonArray();
        foreach (var list in new[] { "activities", "connections" })
            sent["root"]![list] = new JsonArray([
                .. sent["root"]![list]!.AsArray().Reverse().Select(item => item!.DeepClone()),
            ]);
        return sent;
    }
}
