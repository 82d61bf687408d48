using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Steps;

namespace Procedures.Journeys.Designer;

/// <summary>A procedure, read as what somebody would have to draw: its steps in their order, each property with the editor it has in the inspector, the lines, and what belongs to the procedure as a whole.</summary>
internal sealed record Blueprint
{
    /// <summary>The host or the export adds these, and nobody draws them.</summary>
    private static readonly string[] Stamps =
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

    private readonly JsonObject _whole;

    private Blueprint(JsonObject whole) => _whole = whole;

    /// <summary>The name it is drawn under; the shipped one unless told otherwise.</summary>
    public required string Name { get; init; }
    public required string Description { get; init; }

    /// <summary>What belongs to the procedure: prefix, subject, class, start, terms, dossier, spans, papers, interrupts, and its English.</summary>
    public required JsonObject Procedure { get; init; }
    public required IReadOnlyList<BlueprintStep> Steps { get; init; }
    public required IReadOnlyList<BlueprintLine> Lines { get; init; }

    /// <summary>A comparison passes over differences of <see cref="Notation"/>.</summary>
    public bool IgnoresNotation { get; init; }

    public static Blueprint Of(string procedure) => Read("workflows", procedure, "workflow.json");

    /// <summary>A small procedure with every kind of step and every editor that the shipped ones need.</summary>
    public static Blueprint OfEveryKind() => Read("tests", "Examples", "drawings", "every-kind.json");

    /// <summary>A cell meets and elects: as small as such a procedure can be.</summary>
    public static Blueprint OfSmallElection() => Read("tests", "Examples", "drawings", "small-election.json");

    private static Blueprint Read(params ReadOnlySpan<string> path)
    {
        var whole = JsonNode.Parse(File.ReadAllText(Path.Combine([Repository.Root, .. path])))!.AsObject();
        var steps = Activities(whole).Select(BlueprintStep.Of).ToList();
        return new(whole)
        {
            Name = whole["name"]!.GetValue<string>(),
            Description = whole["description"]!.GetValue<string>(),
            Procedure = whole["customProperties"]!["procedure"]!.AsObject(),
            Steps = steps,
            Lines = [.. Connections(whole).Select(line => Line(line, steps))],
        };
    }

    public BlueprintStep Step(string id) => Steps.Single(step => step.Id == id);

    /// <summary>Where a drawing differs from this, each as a path with both values; none when it is the same procedure. Steps and lines stand in no order, properties neither.</summary>
    public IReadOnlyList<string> Differences(JsonElement drawn)
    {
        var found = new List<string>();
        var shipped = _whole.DeepClone().AsObject();
        shipped["name"] = Name;
        var wanted = Bare(shipped);
        var made = Bare(JsonNode.Parse(drawn.GetRawText())!.AsObject());
        // like a position, the designer adds this hint for the layout by itself
        foreach (var step in Steps.Where(step => step.MainWay is null))
            made["root"]!["activities"]![step.Id]?["metadata"]!.AsObject().Remove("mainWay");
        if (IgnoresNotation)
        {
            // only Elsa Studio reads the name of the flowchart
            wanted["root"]!["name"] ??= made["root"]!["name"]!.DeepClone();
            Compare("", Notation.Plain(wanted), Notation.Plain(made), found);
        }
        else
            Compare("", wanted, made, found);
        return found;
    }

    private static BlueprintLine Line(JsonObject line, IReadOnlyList<BlueprintStep> steps)
    {
        var from = line["source"]!["activity"]!.GetValue<string>();
        var port = line["source"]!["port"]!.GetValue<string>();
        return new(
            from,
            port,
            steps.Single(step => step.Id == from).WordsOf(port),
            line["target"]!["activity"]!.GetValue<string>()
        );
    }

    private static JsonObject Bare(JsonObject whole)
    {
        foreach (var stamp in Stamps)
            whole.Remove(stamp);
        var root = whole["root"]!.AsObject();
        root.Remove("nodeId");
        root["metadata"]?.AsObject().Remove("arranged");
        var activities = new JsonObject();
        foreach (var activity in Activities(whole))
        {
            activity.Remove("nodeId");
            activity.Remove("ports"); // told to Elsa Studio, never stored
            activity["metadata"]!.AsObject().Remove("designer");
            activities[activity["id"]!.GetValue<string>()] = activity.DeepClone();
        }
        var lines = new JsonObject();
        foreach (var line in Connections(whole))
        {
            line.Remove("vertices");
            lines[$"{line["source"]!["activity"]}:{line["source"]!["port"]}>{line["target"]!["activity"]}"] =
                line.DeepClone();
        }
        root["activities"] = activities;
        root["connections"] = lines;
        return whole;
    }

    private static void Compare(string path, JsonNode? shipped, JsonNode? drawn, List<string> found)
    {
        switch (shipped, drawn)
        {
            case (JsonObject a, JsonObject b):
                foreach (var name in a.Select(each => each.Key).Union(b.Select(each => each.Key)))
                    if (a.ContainsKey(name) && b.ContainsKey(name))
                        Compare($"{path}/{name}", a[name], b[name], found);
                    else
                        found.Add(
                            b.ContainsKey(name)
                                ? $"{path}/{name}: drawn {Said(b[name])}, not shipped"
                                : $"{path}/{name}: shipped {Said(a[name])}, not drawn"
                        );
                break;
            case (JsonArray a, JsonArray b) when a.Count == b.Count:
                for (var index = 0; index < a.Count; index++)
                    Compare($"{path}/{index}", a[index], b[index], found);
                break;
            case var _ when JsonNode.DeepEquals(shipped, drawn):
                break;
            default:
                found.Add($"{path}: shipped {Said(shipped)}, drawn {Said(drawn)}");
                break;
        }
    }

    private static string Said(JsonNode? value) =>
        value is null
            ? "null"
            : value.ToJsonString(
                new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping }
            );

    private static IEnumerable<JsonObject> Activities(JsonObject whole) =>
        whole["root"]!["activities"]!.AsArray().Select(each => each!.AsObject());

    private static IEnumerable<JsonObject> Connections(JsonObject whole) =>
        whole["root"]!["connections"]!.AsArray().Select(each => each!.AsObject());
}

/// <summary>A step: its kind as the palette names it, its names, and what its inspector holds.</summary>
/// <param name="Ports">Words of the ways of a switch or fork, by their id: <c>{vi, en}</c>.</param>
/// <param name="English">English words that stand beside the Vietnamese ones: displayText, instructions.</param>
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
    public JsonNode? MainWay { get; private init; }

    /// <summary>The value of a property, without Elsa's wrapping; null when it has none.</summary>
    public JsonNode? this[string property] => Inputs.FirstOrDefault(each => each.Input.Property == property)?.Value;

    /// <summary>The property that says who acts, where nobody does: a new step asks for somebody until it is told so.</summary>
    public StepInput? ForNobody =>
        Kind.Unattended is not null && this["who"] is null
            ? Kind.Inputs.Single(input => input.Property == "who")
            : null;

    /// <summary>What a field of its form is called.</summary>
    internal string FieldName(string id) =>
        this["fields"]!.AsArray().Single(field => field!["id"]!.GetValue<string>() == id)!["vi"]!.GetValue<string>();

    internal static BlueprintStep Of(JsonObject activity)
    {
        var kind = StepKinds.Of(activity["type"]!.GetValue<string>())!;
        var metadata = activity["metadata"]!.AsObject();
        string[] own = ["id", "name", "type", "version", "customProperties", "metadata", "en"];
        var inputs = activity
            .Where(each => !own.Contains(each.Key))
            .Select(each => new BlueprintInput(
                kind.Inputs.SingleOrDefault(input => input.Property == each.Key)
                    ?? throw new InvalidOperationException($"{activity["id"]}: “{each.Key}” is no input of its kind"),
                Unwrapped(each.Value!)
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
            MainWay = metadata["mainWay"],
        };
    }

    /// <summary>A port as the card names it.</summary>
    internal string WordsOf(string port) =>
        Kind.TypeName == "Elsa.FlowDecision"
            ? port == "True"
                ? "Đúng"
                : "Không"
            : this["outcomes"]
                ?.AsArray()
                .FirstOrDefault(each => each!["id"]!.GetValue<string>() == port)
                ?["vi"]!.GetValue<string>()
                ?? Ports[port]?["vi"]?.GetValue<string>()
                ?? Kind.Ports.FirstOrDefault(each => each.Id == port)?.Label.Vi
                ?? Kind.Outcomes.FirstOrDefault(each => each.Id == port)?.Label.Vi
                ?? port;

    private static JsonNode Unwrapped(JsonNode value)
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
    /// <summary>Simple properties stand together under "Chung". Main and compound ones have their own sections.</summary>
    public bool IsPlain =>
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

    /// <summary>Every editor that it takes, those of its objects too.</summary>
    public IEnumerable<InputEditor> Editors =>
        [Input.Editor, .. Objects.SelectMany(PartsOf).SelectMany(part => part.Editors)];

    /// <summary>The one object, or those of the rows.</summary>
    private IEnumerable<JsonNode> Objects =>
        Input.Editor switch
        {
            InputEditor.Object => [Value],
            InputEditor.List => Value.AsArray().Select(row => row!),
            _ => [],
        };

    /// <summary>What an object says, in the order of its editors.</summary>
    public IEnumerable<BlueprintInput> PartsOf(JsonNode one) =>
        Input
            .Fields.Where(field => one[field.Property] is not null)
            .Select(field => new BlueprintInput(field, one[field.Property]!));
}

/// <summary>A line, from a port (id, and its words on the card) to a step.</summary>
internal sealed record BlueprintLine(string From, string Port, string PortWords, string To);
