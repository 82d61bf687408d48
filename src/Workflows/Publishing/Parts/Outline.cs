using Procedures.Definitions;
using Procedures.Formats;

namespace Procedures.Publishing;

/// <summary>
/// A workflow's JSON, rearranged for comparing: each step holds the connections that leave it, and the version's id and number are
/// left out.
/// </summary>
internal static class Outline
{
    public const string Steps = "steps",
        Procedure = "procedure";

    /// <summary>The property of a step that maps each port to the ids of the steps that follow.</summary>
    public const string LeadsTo = "leadsTo";

    private static readonly string[] FileProperties = ["name", "description", "outcomes"];

    public static Shape Shape { get; } =
        Shapes.Closed(
            new("name", Shapes.AText),
            new("description", Shapes.AText),
            new("outcomes", Shapes.Texts),
            new(Procedure, ProcedureFormat.Procedure),
            new(Steps, Shapes.ListOf(StepFormat.AStep))
        );

    public static JsonElement Build(WorkflowDocument document)
    {
        var file = SourceOf(document);
        var lines = document.ToDefinition().Lines.ToLookup(line => line.From);
        var steps = file["root"]["activities"].Items.Where(step => step.IsObject);
        var outline = new JsonObject
        {
            [Procedure] = CopyOf(file["customProperties"][Procedure].Json),
            [Steps] = new JsonArray([.. steps.Select(step => WithExits(step, lines[step["id"].Text ?? ""]))]),
        };
        foreach (var name in FileProperties)
            outline[name] = CopyOf(file[name].Json);
        return JsonElement.Parse(outline.ToJsonString());
    }

    /// <summary>Turns an outline back into a file.</summary>
    /// <param name="baseDocument">supplies everything that an outline leaves out</param>
    public static WorkflowDocument ToDocument(JsonObject outline, WorkflowDocument baseDocument)
    {
        var file = baseDocument.Json.DeepClone().AsObject();
        foreach (var name in FileProperties)
            Set(file, name, outline[name]?.DeepClone());
        Set(ObjectAt(file, "customProperties"), Procedure, outline[Procedure]?.DeepClone());

        var steps = outline[Steps]?.DeepClone().AsArray() ?? [];
        var lines = steps.OfType<JsonObject>().SelectMany(TakeExits).ToArray();
        var root = ObjectAt(file, "root");
        Set(root, "activities", steps);
        Set(root, "connections", new JsonArray());

        // a connection may have lost its outcome or its target
        var nodes = WorkflowDocument.Parse(file.ToJsonString()).ToDefinition().Nodes;
        var valid = lines.Where(line => nodes.ContainsKey(line.To) && nodes[line.From].Ports.Contains(line.Port));
        Set(root, "connections", new JsonArray([.. valid.Select(ConnectionOf)]));
        return WorkflowDocument.Parse(file.ToJsonString());
    }

    public static JsonNode? CopyOf(JsonElement json) =>
        json.ValueKind == JsonValueKind.Undefined ? null : JsonNode.Parse(json.GetRawText());

    /// <summary>Sets a property, also if the file spells its name in PascalCase. Null removes it.</summary>
    public static void Set(JsonObject owner, string name, JsonNode? value)
    {
        var spelling = SpellingOf(owner, name);
        if (value is null)
            owner.Remove(spelling);
        else
            owner[spelling] = value;
    }

    private static string SpellingOf(JsonObject owner, string name) =>
        owner.ContainsKey(name)
            ? name
            : owner.Select(pair => pair.Key).FirstOrDefault(key => key.Equals(name, StringComparison.OrdinalIgnoreCase))
                ?? name;

    private static JsonObject ObjectAt(JsonObject owner, string name)
    {
        if (owner[SpellingOf(owner, name)] is JsonObject existing)
            return existing;
        JsonObject added = [];
        Set(owner, name, added);
        return added;
    }

    private static Source SourceOf(WorkflowDocument document) =>
        new(JsonElement.Parse(document.Json.ToJsonString()), "$", Problems: []);

    private static JsonObject WithExits(Source source, IEnumerable<Line> lines)
    {
        var step = CopyOf(source.Json)!.AsObject();
        if (source["metadata"]["displayText"].Text is not { Length: > 0 } && source["name"].Text is { } name)
            Set(ObjectAt(step, "metadata"), "displayText", name);
        JsonObject exits = [];
        foreach (var port in lines.GroupBy(line => line.Port))
            exits[port.Key] = TargetsOf(port.Select(line => line.To));
        step[LeadsTo] = exits;
        return step;
    }

    public static JsonArray TargetsOf(IEnumerable<string> steps) =>
        [.. steps.Distinct().Order(StringComparer.Ordinal).Select(step => (JsonNode)step)];

    private static IEnumerable<Line> TakeExits(JsonObject step)
    {
        step.Remove(LeadsTo, out var exits);
        if (step[SpellingOf(step, "id")]?.ToString() is not { Length: > 0 } id)
            return [];
        return from port in exits as JsonObject ?? []
            from target in port.Value!.AsArray()
            select new Line(id, port.Key, target!.ToString());
    }

    private static JsonNode ConnectionOf(Line line) =>
        new JsonObject
        {
            ["source"] = new JsonObject { ["activity"] = line.From, ["port"] = line.Port },
            ["target"] = new JsonObject { ["activity"] = line.To, ["port"] = "In" },
            ["vertices"] = new JsonArray(),
        };
}
