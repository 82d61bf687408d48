using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

/// <summary>A workflow file, read as instructions for a test that redraws it in the designer.</summary>
internal sealed record Blueprint
{
    /// <summary>The host or the export adds these, and nobody draws them.</summary>
    private static readonly string[] GeneratedProperties =
    [
        "id",
        "definitionId",
        "version",
        "createdAt",
        "isLatest",
        "isPublished",
        "links",
        "revision",
        "state",
        "savedAt",
        "savedBy",
        "$schema",
        "procedureBundle",
    ];

    private readonly JsonObject _definition;

    private Blueprint(JsonObject definition) => _definition = definition;

    /// <summary>The name of the redrawn procedure. It defaults to the name in the file.</summary>
    public required string Name { get; init; }
    public required string Description { get; init; }

    /// <summary>The procedure's own properties, such as its prefix, subject, dossier and papers.</summary>
    public required JsonObject Procedure { get; init; }
    public required IReadOnlyList<BlueprintStep> Steps { get; init; }
    public required IReadOnlyList<BlueprintLine> Lines { get; init; }

    /// <summary>Whether a comparison ignores differences of <see cref="Notation"/>.</summary>
    public bool IgnoresNotation { get; init; }

    public static Blueprint Of(string procedure) => Read("workflows", procedure, "workflow.json");

    /// <summary>A small procedure with every kind of step and every editor that the shipped ones need.</summary>
    public static Blueprint OfEveryKind() => Read("tests", "Examples", "drawings", "every-kind.json");

    /// <summary>The smallest procedure in which a cell meets and holds an election.</summary>
    public static Blueprint OfSmallElection() => Read("tests", "Examples", "drawings", "small-election.json");

    private static Blueprint Read(params ReadOnlySpan<string> path)
    {
        var definition = JsonNode.Parse(File.ReadAllText(Path.Combine([Repository.Root, .. path])))!.AsObject();
        var steps = Activities(definition).Select(BlueprintStep.Of).ToList();
        return new(definition)
        {
            Name = definition["name"]!.GetValue<string>(),
            Description = definition["description"]!.GetValue<string>(),
            Procedure = definition["customProperties"]!["procedure"]!.AsObject(),
            Steps = steps,
            Lines = [.. Connections(definition).Select(line => Line(line, steps))],
        };
    }

    public BlueprintStep Step(string id) => Steps.Single(step => step.Id == id);

    /// <summary>
    /// Lists each difference as a JSON path with both values. It ignores the order of steps, lines and properties.
    /// </summary>
    public IReadOnlyList<string> Differences(JsonElement draft)
    {
        var differences = new List<string>();
        var shipped = _definition.DeepClone().AsObject();
        shipped["name"] = Name;
        var expected = Normalise(shipped);
        var actual = Normalise(JsonNode.Parse(draft.GetRawText())!.AsObject());
        // like a position, the designer adds this hint for the layout by itself
        foreach (var step in Steps.Where(step => step.MainPath is null))
            actual["root"]!["activities"]![step.Id]?["metadata"]!.AsObject().Remove("mainWay");
        if (IgnoresNotation)
        {
            // only Elsa Studio reads the name of the flowchart
            expected["root"]!["name"] ??= actual["root"]!["name"]!.DeepClone();
            Compare("", Notation.Normalise(expected), Notation.Normalise(actual), differences);
        }
        else
            Compare("", expected, actual, differences);
        return differences;
    }

    private static BlueprintLine Line(JsonObject line, IReadOnlyList<BlueprintStep> steps)
    {
        var from = line["source"]!["activity"]!.GetValue<string>();
        var port = line["source"]!["port"]!.GetValue<string>();
        return new(
            from,
            port,
            steps.Single(step => step.Id == from).PortLabel(port),
            line["target"]!["activity"]!.GetValue<string>()
        );
    }

    private static JsonObject Normalise(JsonObject definition)
    {
        foreach (var property in GeneratedProperties)
            definition.Remove(property);
        var root = definition["root"]!.AsObject();
        root.Remove("nodeId");
        root["metadata"]?.AsObject().Remove("arranged");
        var activities = new JsonObject();
        foreach (var activity in Activities(definition))
        {
            activity.Remove("nodeId");
            activity.Remove("ports"); // sent to Elsa Studio, never stored
            activity["metadata"]!.AsObject().Remove("designer");
            activities[activity["id"]!.GetValue<string>()] = activity.DeepClone();
        }
        var lines = new JsonObject();
        foreach (var line in Connections(definition))
        {
            line.Remove("vertices");
            lines[$"{line["source"]!["activity"]}:{line["source"]!["port"]}>{line["target"]!["activity"]}"] =
                line.DeepClone();
        }
        root["activities"] = activities;
        root["connections"] = lines;
        return definition;
    }

    private static void Compare(string path, JsonNode? expected, JsonNode? actual, List<string> differences)
    {
        switch (expected, actual)
        {
            case (JsonObject expectedNode, JsonObject actualNode):
                foreach (
                    var name in expectedNode
                        .Select(property => property.Key)
                        .Union(actualNode.Select(property => property.Key))
                )
                    if (expectedNode.ContainsKey(name) && actualNode.ContainsKey(name))
                        Compare($"{path}/{name}", expectedNode[name], actualNode[name], differences);
                    else
                        differences.Add(
                            actualNode.ContainsKey(name)
                                ? $"{path}/{name}: drawn {Format(actualNode[name])}, not shipped"
                                : $"{path}/{name}: shipped {Format(expectedNode[name])}, not drawn"
                        );
                break;
            case (JsonArray expectedNode, JsonArray actualNode) when expectedNode.Count == actualNode.Count:
                for (var index = 0; index < expectedNode.Count; index++)
                    Compare($"{path}/{index}", expectedNode[index], actualNode[index], differences);
                break;
            case var _ when JsonNode.DeepEquals(expected, actual):
                break;
            default:
                differences.Add($"{path}: shipped {Format(expected)}, drawn {Format(actual)}");
                break;
        }
    }

    private static string Format(JsonNode? value) =>
        value is null
            ? "null"
            : value.ToJsonString(
                new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping }
            );

    private static IEnumerable<JsonObject> Activities(JsonObject definition) =>
        definition["root"]!["activities"]!.AsArray().Select(activity => activity!.AsObject());

    private static IEnumerable<JsonObject> Connections(JsonObject definition) =>
        definition["root"]!["connections"]!.AsArray().Select(connection => connection!.AsObject());
}

/// <summary>A step: its kind as the palette names it, its names, and what its inspector holds.</summary>
/// <param name="Ports">the labels of a switch's or fork's paths, by id: <c>{vi, en}</c></param>
/// <param name="English">the English displayText and instructions</param>
internal sealed record BlueprintStep(
    string Id,
    StepKind Kind,
    string Name,
    IReadOnlyList<BlueprintInput> Inputs,
    JsonObject Ports,
    JsonObject English
)
{
    public JsonNode? Phase { get; private init; }
    public JsonNode? MainPath { get; private init; }

    /// <summary>The value of a property, without Elsa's wrapping; null when it has none.</summary>
    public JsonNode? this[string property] => Inputs.FirstOrDefault(input => input.Input.Property == property)?.Value;

    /// <summary>The assignee input of an unattended step, which must be set to "nobody". Otherwise null.</summary>
    public StepInput? UnassignedInput =>
        Kind.Unattended is not null && this["who"] is null
            ? Kind.Inputs.Single(input => input.Property == "who")
            : null;

    /// <summary>What a field of its form is called.</summary>
    internal string FieldName(string id) =>
        this["fields"]!.AsArray().Single(field => field!["id"]!.GetValue<string>() == id)!["vi"]!.GetValue<string>();

    internal static BlueprintStep Of(JsonObject activity)
    {
        var kind = StepKinds.Find(activity["type"]!.GetValue<string>())!;
        var metadata = activity["metadata"]!.AsObject();
        string[] nonInputs = ["id", "name", "type", "version", "customProperties", "metadata", "en"];
        var inputs = activity
            .Where(property => !nonInputs.Contains(property.Key))
            .Select(property => new BlueprintInput(
                kind.Inputs.SingleOrDefault(input => input.Property == property.Key)
                    ?? throw new InvalidOperationException(
                        $"{activity["id"]}: “{property.Key}” is no input of its kind"
                    ),
                Unwrap(property.Value!)
            ));
        return new(
            activity["id"]!.GetValue<string>(),
            kind,
            metadata["displayText"]!.GetValue<string>(),
            [.. inputs],
            metadata["ports"]?.AsObject() ?? [],
            activity["en"]?.AsObject() ?? []
        )
        {
            Phase = metadata["phase"],
            MainPath = metadata["mainWay"],
        };
    }

    /// <summary>The label of a port on the step's card.</summary>
    internal string PortLabel(string port) =>
        Kind.TypeName == "Elsa.FlowDecision"
            ? port == "True"
                ? "Đúng"
                : "Không"
            : this["outcomes"]
                ?.AsArray()
                .FirstOrDefault(outcome => outcome!["id"]!.GetValue<string>() == port)
                ?["vi"]!.GetValue<string>()
                ?? Ports[port]?["vi"]?.GetValue<string>()
                ?? Kind.Ports.FirstOrDefault(kindPort => kindPort.Id == port)?.Label.Vi
                ?? Kind.Outcomes.FirstOrDefault(outcome => outcome.Id == port)?.Label.Vi
                ?? port;

    private static JsonNode Unwrap(JsonNode value)
    {
        if (value is not JsonObject { } wrapped || wrapped["expression"] is not JsonObject expression)
            return value;
        return expression["type"]!.GetValue<string>() == "Object"
            ? JsonNode.Parse(expression["value"]!.GetValue<string>())!
            : expression["value"]!;
    }
}

/// <summary>A property of a step, or of an object in one: how it is edited (<see cref="StepInput.Editor"/>) and what it is.</summary>
internal sealed record BlueprintInput(StepInput Input, JsonNode Value)
{
    /// <summary>Simple properties share the section "Chung" (General). The others have their own sections.</summary>
    public bool IsInGeneralSection =>
        Input.Property
            is not ("connection" or "deadline" or "grades" or "meeting" or "names" or "points" or "threshold")
            && Input.Editor
                is InputEditor.Text
                    or InputEditor.LongText
                    or InputEditor.Choice
                    or InputEditor.YesNo
                    or InputEditor.Class
                    or InputEditor.Rule
                    or InputEditor.Step
                    or InputEditor.Words
                    or InputEditor.Path
                    or InputEditor.Place
                    or InputEditor.Number
                    or InputEditor.Procedure
        || Input.Property is "neutral" or "question";

    /// <summary>The editors of this property and of its nested properties.</summary>
    public IEnumerable<InputEditor> Editors =>
        [Input.Editor, .. Objects.SelectMany(PartsOf).SelectMany(part => part.Editors)];

    /// <summary>The value's object, or its rows if it is a list.</summary>
    private IEnumerable<JsonNode> Objects =>
        Input.Editor switch
        {
            InputEditor.Object => [Value],
            InputEditor.List => Value.AsArray().Select(row => row!),
            _ => [],
        };

    /// <summary>The properties that an object sets, in the order of their editors.</summary>
    public IEnumerable<BlueprintInput> PartsOf(JsonNode item) =>
        Input
            .Fields.Where(field => item[field.Property] is not null)
            .Select(field => new BlueprintInput(field, item[field.Property]!));
}

/// <summary>A connection from one step's port to another step.</summary>
internal sealed record BlueprintLine(string From, string Port, string PortLabel, string To);
