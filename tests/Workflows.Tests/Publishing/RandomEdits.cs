using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Publishing;

/// <summary>Edits a shipped workflow as an administrator might. Each edit leaves a mark by which a test finds it again.</summary>
internal sealed class RandomEdits(int seed, string side)
{
    private readonly Random random = new(seed);
    private int count;

    /// <summary>For each edit: the step, and a check that a workflow has the edit.</summary>
    public List<(string Step, Func<JsonObject, bool> IsIn)> Made { get; } = [];

    public static JsonObject ShippedFile(int seed)
    {
        var procedure = Shipped.Definitions[seed % Shipped.Definitions.Length].Id;
        return JsonNode.Parse(File.ReadAllText(Path.Combine(Shipped.Folder, procedure, "workflow.json")))!.AsObject();
    }

    public static WorkflowDocument Document(JsonObject workflow) => WorkflowDocument.Parse(workflow.ToJsonString());

    public static string[] HumanSteps(JsonObject workflow) =>
        [
            .. Steps(workflow)
                .OfType<JsonObject>()
                .Where(step => step["who"] is not null)
                .Select(step => $"{step["id"]}"),
        ];

    /// <param name="steps">the steps that may be edited</param>
    public JsonObject Apply(JsonObject original, string[] steps, int edits)
    {
        var workflow = original.DeepClone().AsObject();
        Action<JsonObject, JsonObject>[] kinds =
        [
            Rename,
            RenameInEnglish,
            AddField,
            RemoveField,
            ChangeField,
            ReverseFields,
            SetDeadline,
            InsertStep,
        ];
        // one edit for each step, so that none undoes another
        foreach (var id in steps.Length == 0 ? [] : random.GetItems(steps, edits).Distinct())
            kinds[random.Next(kinds.Length)](workflow, Step(workflow, id)!);
        return workflow;
    }

    private string Mark() => $"{side}-{++count}";

    private void Expect(JsonObject step, Func<JsonObject, bool> isInStep)
    {
        var id = $"{step["id"]}";
        Made.Add((id, workflow => Step(workflow, id) is { } found && isInStep(found)));
    }

    private void Rename(JsonObject workflow, JsonObject step)
    {
        var name = Mark();
        step["metadata"]!["displayText"] = name;
        Expect(step, found => $"{found["metadata"]!["displayText"]}" == name);
    }

    private void RenameInEnglish(JsonObject workflow, JsonObject step)
    {
        var name = Mark();
        step["en"]!["displayText"] = name;
        Expect(step, found => $"{found["en"]!["displayText"]}" == name);
    }

    private void AddField(JsonObject workflow, JsonObject step)
    {
        var id = Mark();
        var fields = (step["fields"] ??= new JsonArray()).AsArray();
        fields.Insert(
            random.Next(fields.Count + 1),
            new JsonObject
            {
                ["id"] = id,
                ["type"] = "text",
                ["vi"] = id,
            }
        );
        Expect(step, found => FieldIds(found).Contains(id));
    }

    private void RemoveField(JsonObject workflow, JsonObject step)
    {
        if (AnyField(step) is not { } field)
            return;
        step["fields"]!.AsArray().Remove(field);
        Expect(step, found => !FieldIds(found).Contains($"{field["id"]}"));
    }

    private void ChangeField(JsonObject workflow, JsonObject step)
    {
        if (AnyField(step) is not { } field)
            return;
        var help = Mark();
        field["help"] = help;
        Expect(step, found =>
            Fields(found).Any(other => $"{other["id"]}" == $"{field["id"]}" && $"{other["help"]}" == help)
        );
    }

    private void ReverseFields(JsonObject workflow, JsonObject step)
    {
        if (Fields(step).Length < 2)
            return;
        step["fields"] = new JsonArray([.. Enumerable.Reverse(Fields(step)).Select(field => field.DeepClone())]);
        var order = FieldIds(step);
        Expect(step, found => FieldIds(found).Intersect(order).SequenceEqual(order.Intersect(FieldIds(found))));
    }

    private void SetDeadline(JsonObject workflow, JsonObject step)
    {
        var days = random.Next(400, 1000);
        var deadline = (step["deadline"] ??= new JsonObject()).AsObject();
        deadline.Remove("rule");
        deadline.Remove("due");
        deadline["lasts"] = new JsonObject { ["amount"] = days, ["unit"] = "days" };
        Expect(step, found =>
            JsonNode.DeepEquals(found["deadline"]?["lasts"], deadline["lasts"]) && found["deadline"]!["rule"] is null
        );
    }

    private void InsertStep(JsonObject workflow, JsonObject step)
    {
        var lines = workflow["root"]!["connections"]!.AsArray();
        if (lines.FirstOrDefault(line => $"{line!["source"]!["activity"]}" == $"{step["id"]}") is not { } line)
            return;
        var id = Mark();
        Steps(workflow)
            .Add(
                new JsonObject
                {
                    ["id"] = id,
                    ["type"] = "Procedures.Task",
                    ["name"] = id,
                    ["who"] = step["who"]!.DeepClone(),
                }
            );
        var onward = line.DeepClone();
        onward["source"] = new JsonObject { ["activity"] = id, ["port"] = "done" };
        line["target"]!["activity"] = id;
        lines.Add(onward);
        var from = $"{step["id"]}";
        Made.Add((from, merged => Document(merged).ToDefinition().Map.Leads(from, id)));
    }

    private JsonObject? AnyField(JsonObject step) =>
        Fields(step) is [_, ..] fields ? fields[random.Next(fields.Length)] : null;

    private static JsonObject[] Fields(JsonObject step) =>
        [.. (step["fields"] as JsonArray ?? []).OfType<JsonObject>()];

    private static string[] FieldIds(JsonObject step) => [.. Fields(step).Select(field => $"{field["id"]}")];

    private static JsonArray Steps(JsonObject workflow) => workflow["root"]!["activities"]!.AsArray();

    private static JsonObject? Step(JsonObject workflow, string id) =>
        Steps(workflow).OfType<JsonObject>().FirstOrDefault(step => $"{step["id"]}" == id);
}
