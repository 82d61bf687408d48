using System.Diagnostics.CodeAnalysis;
using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Shared;
using Procedures.Definitions;
using Procedures.Formats;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// A workflow that comes from an editor or a file. Unknown properties are kept. Properties that belong only to the server's response are
/// removed. Placeholders are turned back into their original steps.
/// </summary>
public sealed class IncomingDefinition
{
    public const int MaxBytes = 20 * 1024 * 1024;
    public const int MaxSteps = 1000;
    private const int MaxNameLength = 200;

    private static readonly string[] ResponseProperties =
    [
        "links",
        "revision",
        "state",
        "savedAt",
        "savedBy",
        "importNotes",
        ProcedureBundle.Property,
    ];
    private static readonly string[] VersionProperties =
    [
        "id",
        "version",
        "isLatest",
        "isPublished",
        "createdAt",
        "toolVersion",
        "$schema",
    ];
    private static readonly HashSet<string> SupportedExpressions =
    [
        "Literal",
        "Object",
        "Condition",
        "Variable",
        "Input",
    ];

    private readonly WorkflowDocument file;
    private string? storedJson;

    private IncomingDefinition(WorkflowDocument file) => this.file = file;

    public JsonObject Json => file.Json;
    public string Name { get; private init; } = "";
    public string? DefinitionId { get; private set; }

    /// <summary>The steps whose Elsa ids were replaced.</summary>
    private ImmutableArray<(string Id, string Label)> Renamed { get; init; } = [];

    /// <summary>The version that was edited.</summary>
    public string? VersionId { get; private init; }

    /// <summary>Reads a body up to the limit; null: it is larger.</summary>
    public static async Task<string?> ReadBodyAsync(Stream body, long? length, CancellationToken cancel)
    {
        if (length > MaxBytes)
            return null;
        using var buffer = new MemoryStream();
        var chunk = new byte[64 * 1024];
        int read;
        while ((read = await body.ReadAsync(chunk, cancel)) > 0)
        {
            if (buffer.Length + read > MaxBytes)
                return null;
            buffer.Write(chunk, 0, read);
        }
        buffer.Position = 0;
        // text in an old code page is refused like an empty file
        return UnicodeText.Read(buffer) ?? "";
    }

    /// <summary>
    /// Reads a workflow, or returns a refusal that says what is wrong. An <paramref name="imported"/> file is checked more strictly.
    /// </summary>
    public static bool TryRead(
        string json,
        bool imported,
        [NotNullWhen(true)] out IncomingDefinition? definition,
        [NotNullWhen(false)] out Refusal? refusal
    )
    {
        definition = null;
        refusal = null;
        WorkflowDocument file;
        try
        {
            file = WorkflowDocument.Parse(json);
        }
        catch (DefinitionException exception)
        {
            refusal =
                json.Length == 0
                    ? DefinitionRefusals.EmptyOrNotUtf8
                    : DefinitionRefusals.NotJson with
                    {
                        Sentence = exception.Problem.Sentence,
                    };
            return false;
        }
        var document = file.Json;
        if (imported && !IsElsa3(document))
            refusal = WithElsa2Hint(DefinitionRefusals.UnknownFormat, file);
        else if (document["root"] is not JsonObject root || Text(root["type"]) is not ElsaFormat.Flowchart)
            refusal = WithElsa2Hint(DefinitionRefusals.NotAFlowchart, file);
        else if (MemberActs.NormalizeName(Text(document["name"])) is not { Length: > 0 and <= MaxNameLength } name)
            refusal = DefinitionRefusals.NameMissing;
        else if (Activities(root).Count() is > MaxSteps and var steps)
            refusal = DefinitionRefusals.TooManySteps(steps, MaxSteps);
        else if (imported && UnsupportedExpressions(root).Take(5).ToArray() is { Length: > 0 } scripts)
            refusal = DefinitionRefusals.HasScriptExpressions(scripts);
        else
        {
            if (imported)
                ElsaDefaults.Apply(root);
            definition = new IncomingDefinition(file)
            {
                Name = name,
                DefinitionId = Text(document["definitionId"]),
                VersionId = Text(document["id"]),
                Renamed = imported ? ForeignIds.ReplaceInSteps(document) : [],
            };
        }
        return definition is not null;
    }

    /// <summary>If Elsa 2 wrote the file, replaces the refusal's sentence with one that says so.</summary>
    private static Refusal WithElsa2Hint(Refusal refusal, WorkflowDocument file) =>
        Elsa2.IsElsa2File(file) ? refusal with { Sentence = Elsa2.UnsupportedMessage } : refusal;

    /// <summary>Gives the workflow our id, and keeps Elsa's id inside it.</summary>
    public void ReplaceId(string id)
    {
        ForeignIds.StoreElsaId(Json, DefinitionId!);
        DefinitionId = id;
    }

    /// <summary>Sets a property of the procedure as a whole. Null removes it.</summary>
    internal void SetInProcedure(string property, JsonNode? value)
    {
        var procedure = (Json["customProperties"] as JsonObject)?["procedure"] as JsonObject;
        procedure?.Remove(property);
        if (value is not null)
            procedure?.Add(property, value);
    }

    /// <summary>
    /// Marks this as an edit of a stored workflow. The parts that the editor has not changed are then written exactly
    /// as they are stored.
    /// </summary>
    internal void BaseOn(string stored) => storedJson = stored;

    /// <summary>The workflow as it is stored under a version.</summary>
    public string Write(string definitionId, string versionId, int version)
    {
        Normalise(Json);
        DefaultLayout.Apply(Json);
        var workflow = storedJson is null ? Json : ApplyEditsTo(storedJson);
        workflow["id"] = versionId;
        workflow["definitionId"] = definitionId;
        workflow["name"] = Name;
        workflow["version"] = version;
        workflow["isLatest"] = true;
        workflow["isPublished"] = false;
        workflow["toolVersion"] ??= ElsaFormat.ToolVersion;
        return ElsaFormat.Compact(workflow);
    }

    private JsonObject ApplyEditsTo(string stored)
    {
        var opened = WorkflowDocument.Parse(stored).Json;
        if (opened["root"] is not JsonObject root)
            return Json;
        ElsaDefaults.Apply((JsonObject)Json["root"]!);
        ElsaDefaults.Apply(root);
        WrappedInputs.Wrap(root);
        Normalise(opened);
        // once somebody moves a step, all steps stay where that person saw them
        var spread = opened.DeepClone().AsObject();
        DefaultLayout.Spread(spread);
        if (DefaultLayout.AreSame(spread, Json))
            opened = spread;
        return Edits.Apply(WorkflowDocument.Parse(stored).Json, opened, Json);
    }

    private static void Normalise(JsonObject workflow)
    {
        foreach (var name in ResponseProperties)
            workflow.Remove(name);
        var root = (JsonObject)workflow["root"]!;
        if (Text(root["id"]) is not { Length: > 0 })
            root["id"] = "root";
        Placeholders.Restore(root);
        foreach (var list in new[] { "activities", "connections" })
            root[list] ??= new JsonArray();
        NodeIds.Assign(root);
        foreach (var activity in Activities(root))
            NormaliseStep(activity);
    }

    /// <summary>What an import changed, what it does not know, and what will run differently here.</summary>
    public ImmutableArray<(string? Node, Text Sentence)> Notes() =>
        [
            .. UnknownProperties.List(file).Select(problem => (problem.Node, problem.Sentence)),
            .. Renamed.Select(step =>
                (
                    (string?)step.Id,
                    new Text(
                        $"“{step.Label}”: mã của Elsa được thay bằng “{step.Id}”.",
                        $"“{step.Label}”: the Elsa ID was replaced with “{step.Id}”."
                    )
                )
            ),
            .. Activities((JsonObject)Json["root"]!)
                .Where(activity => Text(activity["type"]) == "Elsa.End")
                .Select(end =>
                    (
                        Text(end["id"]),
                        new Text(
                            $"“{Label(end)}”: ở đây nhánh dừng và hồ sơ đi tiếp bằng các nhánh khác; Elsa dừng cả sơ đồ. Nếu muốn đóng hồ sơ, hãy dùng bước Kết thúc.",
                            $"“{Label(end)}”: this ends only its own branch, whereas in Elsa it stops the "
                                + "whole flowchart. Use Finish to close the case."
                        )
                    )
                ),
            .. Activities((JsonObject)Json["root"]!)
                .Where(activity => Text(activity["type"]) == "Elsa.FlowJoin" && activity["mode"] is null)
                .Select(join =>
                    (
                        Text(join["id"]),
                        new Text(
                            $"“{Label(join)}”: chưa ghi cách chờ, lấy “mọi nhánh còn chạy”.",
                            $"“{Label(join)}”: no mode was set, so it waits for all active branches."
                        )
                    )
                ),
        ];

    /// <summary>The name without diacritics, in the form of an id: "Kết nạp đảng viên" → "ket-nap-dang-vien".</summary>
    public static string IdOf(string name)
    {
        var id = string.Join(
            '-',
            new string([
                .. TextFolding.Fold(name).Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : ' '),
            ]).Split(' ', StringSplitOptions.RemoveEmptyEntries)
        );
        if (id.Length == 0)
            return "procedure";
        return id.Length <= 60 ? id : id[..60].TrimEnd('-');
    }

    /// <summary>Whether two workflows have the same content, ignoring their version data.</summary>
    public static bool AreSame(string a, string b) => JsonNode.DeepEquals(WithoutMetadata(a), WithoutMetadata(b));

    private static JsonObject WithoutMetadata(string json)
    {
        var workflow = WorkflowDocument.Parse(json).Json;
        foreach (var name in VersionProperties.Concat(ResponseProperties))
            workflow.Remove(name);
        return workflow;
    }

    /// <summary>Brings a step into the stored format. Studio omits a new step's defaults, wraps plain values, and writes JSON as text.</summary>
    private static void NormaliseStep(JsonObject activity)
    {
        if (StepKinds.Find(Text(activity["type"]) ?? "") is not { } kind)
            return;
        PortLists.RemoveFrom(activity, kind);
        foreach (var input in kind.Inputs)
        {
            if (activity[input.Property] is { } value)
            {
                WrappedInputs.Normalise(input, value);
                if (input.IsWrapped)
                    continue;
                if (Unwrap(input, value) is not { } unwrapped)
                    activity.Remove(input.Property);
                else if (unwrapped != value)
                    activity[input.Property] = unwrapped.DeepClone();
            }
            else if (input.DefaultValue is { } defaultValue)
            {
                activity[input.Property] = WrappedInputs.Wrapped(
                    new() { ["type"] = input.Syntax, ["value"] = defaultValue }
                );
            }
        }
    }

    /// <summary>Unwraps a plain input's value from the wrapper of Studio's JSON editor; null if its field was left empty.</summary>
    private static JsonNode? Unwrap(StepInput input, JsonNode value)
    {
        var inner =
            value is JsonObject wrapped && wrapped["expression"] is JsonObject expression ? expression["value"] : value;
        return input.TypeName switch
        {
            "Object" when Text(inner) is { } text => string.IsNullOrWhiteSpace(text)
                ? null
                : ParseOrNull(text) ?? inner,
            "Boolean" when bool.TryParse(Text(inner), out var flag) => JsonValue.Create(flag),
            // some of these inputs also take a list or an object, which Studio shows as text
            "String" when input.UiHint != "multiline" && Text(inner) is ['[' or '{', ..] text => ParseOrNull(text)
                ?? inner,
            _ => inner,
        };
    }

    internal static JsonNode? ParseOrNull(string text)
    {
        // most texts are paths or ids, and an exception for each would be slow
        if (text.TrimStart() is not ['[' or '{' or '"' or (>= '0' and <= '9'), ..])
            return null;
        try
        {
            return JsonNode.Parse(text, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false });
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsElsa3(JsonObject document) =>
        Text(document["toolVersion"]) is var tool
        && (tool is null || tool.Split('.')[0] == "3")
        && Text(document["$schema"]) is var schema
        && (schema is null || !IsElsaSchema(schema) || schema.Contains("/v3.", StringComparison.Ordinal));

    private static bool IsElsaSchema(string address) => address.Contains("elsaworkflows.io", StringComparison.Ordinal);

    /// <summary>Expressions in a language that does not run here, as "step.input (JavaScript)".</summary>
    private static IEnumerable<string> UnsupportedExpressions(JsonObject root) =>
        Activities(root)
            .SelectMany(activity =>
                activity.SelectMany(property =>
                    ExpressionTypesIn(property.Value)
                        .Where(type => !SupportedExpressions.Contains(type))
                        .Select(type => $"{Label(activity)}.{property.Key}: {type}")
                )
            );

    private static IEnumerable<string> ExpressionTypesIn(JsonNode? value) =>
        value switch
        {
            JsonObject wrapped when wrapped["expression"] is JsonObject expression =>
            [
                Text(expression["type"]) ?? "Literal",
            ],
            JsonObject inner =>
            [
                .. Text(inner["type"]) is { } type && inner.ContainsKey("value") && inner.Count <= 2
                    ? [type]
                    : Array.Empty<string>(),
                .. inner.SelectMany(pair => ExpressionTypesIn(pair.Value)),
            ],
            JsonArray list => list.SelectMany(ExpressionTypesIn),
            _ => [],
        };

    internal static IEnumerable<JsonObject> Activities(JsonObject root) =>
        (
            root["activities"] as JsonArray ?? (root["activities"] as JsonObject)?["$values"] as JsonArray ?? []
        ).OfType<JsonObject>();

    internal static string Label(JsonObject activity) =>
        Text((activity["metadata"] as JsonObject)?["displayText"]) is { Length: > 0 } shown
            ? shown
            : Text(activity["name"]) ?? Text(activity["id"]) ?? "?";

    internal static string? Text(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<string>(out var text) ? text : null;
}

/// <summary>Elsa's names of places in a workflow: "Workflow1:root:step". The instance APIs are keyed by them.</summary>
public static class NodeIds
{
    public static string Root(JsonObject root) => $"Workflow1:{IncomingDefinition.Text(root["id"])}";

    /// <summary>Gives every node a node id. Studio cannot find a node without one, and files from other tools have none.</summary>
    public static void Assign(JsonObject root)
    {
        root["nodeId"] = Root(root);
        foreach (var activity in IncomingDefinition.Activities(root))
            activity["nodeId"] = $"{Root(root)}:{IncomingDefinition.Text(activity["id"])}";
    }

    public static string StepOf(string nodeId) => nodeId[(nodeId.LastIndexOf(':') + 1)..];
}

/// <summary>
/// Steps of a type that this program does not support go to Studio as Elsa.NotFoundActivity, and are restored on
/// saving. Otherwise Studio would show an empty canvas.
/// </summary>
public static class Placeholders
{
    public static void ReplaceUnsupportedSteps(JsonObject root)
    {
        if (root["activities"] is not JsonArray activities)
            return;
        for (var i = 0; i < activities.Count; i++)
        {
            if (
                activities[i] is not JsonObject activity
                || IncomingDefinition.Text(activity["type"]) is not { } type
                || StepKinds.Find(type) is not null
                || type is ElsaFormat.NotFound or ElsaFormat.Flowchart
            )
                continue;
            var metadata = activity["metadata"]?.DeepClone() as JsonObject ?? [];
            metadata["displayText"] = $"Không tìm thấy: {type}";
            activities[i] = new JsonObject
            {
                ["id"] = activity["id"]?.DeepClone(),
                ["nodeId"] = activity["nodeId"]?.DeepClone(),
                ["name"] = activity["name"]?.DeepClone(),
                ["type"] = ElsaFormat.NotFound,
                ["version"] = 1,
                ["missingTypeName"] = type,
                ["missingTypeVersion"] = activity["version"]?.DeepClone() ?? 1,
                ["originalActivityJson"] = ElsaFormat.Compact(activity),
                ["metadata"] = metadata,
                ["customProperties"] = new JsonObject(),
            };
        }
    }

    public static void Restore(JsonObject root)
    {
        if (root["activities"] is not JsonArray activities)
            return;
        for (var i = 0; i < activities.Count; i++)
        {
            if (
                activities[i] is not JsonObject placeholder
                || IncomingDefinition.Text(placeholder["type"]) is not ElsaFormat.NotFound
                || Original(placeholder) is not { } original
            )
                continue;
            // it may have been moved on the canvas
            if ((placeholder["metadata"] as JsonObject)?["designer"] is { } place)
            {
                if (original["metadata"] is not JsonObject)
                    original["metadata"] = new JsonObject();
                original["metadata"]!["designer"] = place.DeepClone();
            }
            original["id"] = placeholder["id"]?.DeepClone();
            activities[i] = original;
        }
    }

    private static JsonObject? Original(JsonObject placeholder)
    {
        try
        {
            return IncomingDefinition.Text(placeholder["originalActivityJson"]) is { } json
                ? JsonNode.Parse(json) as JsonObject
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
