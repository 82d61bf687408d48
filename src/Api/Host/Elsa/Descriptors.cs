using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Designing;
using Procedures.Steps;

namespace Procedures.Api.Host.Elsa;

/// <summary>
/// The step kinds as Elsa describes activities; computed once from <see cref="StepKinds.All"/>. Studio requests them
/// after every save, so they have an ETag.
/// </summary>
internal static class Descriptors
{
    public static byte[] Activities { get; } = Write();
    public static string ETag { get; } = $"\"{Convert.ToHexStringLower(SHA256.HashData(Activities))[..16]}\"";

    private static byte[] Write()
    {
        JsonObject[] all =
        [
            .. StepKinds.All.Select(Build),
            BaseDescriptor(ElsaFormat.Flowchart, "Sơ đồ", isContainer: true),
            BaseDescriptor(ElsaFormat.NotFound, "Loại bước không có", isContainer: false),
        ];
        return Encoding.UTF8.GetBytes(
            ElsaFormat.Compact(new JsonObject { ["items"] = new JsonArray([.. all]), ["count"] = all.Length })
        );
    }

    private static JsonObject Build(StepKind kind)
    {
        var descriptor = BaseDescriptor(kind.TypeName, kind.Name.Vi, isContainer: false);
        descriptor["category"] = kind.Category;
        descriptor["description"] = kind.Description.Vi;
        descriptor["isBrowsable"] = true;
        descriptor["isStart"] = kind.IsStart;
        descriptor["isTerminal"] = kind.IsTerminal;
        descriptor["ports"] = new JsonArray([
            .. kind.Outcomes.Select(outcome => PortOf(outcome.Id, outcome.Label)),
            .. kind.Ports.Select(port => PortOf(port.Id, port.Label)),
        ]);
        descriptor["inputs"] = new JsonArray([
            .. kind.Inputs.Select((input, order) => InputOf(input, order, kind)),
            .. kind.DrawsOutcomes ? [PortLists.Descriptor()] : Array.Empty<JsonObject>(),
        ]);
        if (kind.DrawsOutcomes)
            descriptor["constructionProperties"] = new JsonObject { [PortLists.Name] = PortLists.Build(kind, null) };
        descriptor["customProperties"] = new JsonObject
        {
            ["procedures"] = new JsonObject
            {
                ["en"] = new JsonObject { ["displayName"] = kind.Name.En, ["description"] = kind.Description.En },
                ["icon"] = kind.Icon,
                ["isHuman"] = kind.IsHuman,
                ["parts"] = new JsonArray([.. kind.Parts.Select(part => IdAndLabel(part.Id, part.Label))]),
                ["drawsOutcomes"] = kind.DrawsOutcomes,
                ["outcomes"] = new JsonArray([.. kind.Outcomes.Select(OutcomeOf)]),
                ["ports"] = new JsonArray([.. kind.Ports.Select(port => IdAndLabel(port.Id, port.Label))]),
            },
        };
        var extensions = descriptor["customProperties"]!["procedures"]!.AsObject();
        if (!kind.Paths.IsEmpty)
            extensions["paths"] = new JsonArray([.. kind.Paths.Select(PathOf)]);
        if (kind.Fresh is { } fresh)
            extensions["fresh"] = JsonNode.Parse(fresh);
        if (kind.Unattended is { } unattended)
            extensions["unattended"] = Bilingual(unattended);
        return descriptor;
    }

    private static JsonObject BaseDescriptor(string typeName, string name, bool isContainer) =>
        new()
        {
            ["typeName"] = typeName,
            ["namespace"] = typeName[..typeName.LastIndexOf('.')],
            ["name"] = typeName[(typeName.LastIndexOf('.') + 1)..],
            ["version"] = 1,
            ["category"] = StepKind.FlowCategory,
            ["displayName"] = name,
            ["description"] = "",
            ["kind"] = "Action",
            ["runAsynchronously"] = false,
            ["isContainer"] = isContainer,
            ["isBrowsable"] = false,
            ["isStart"] = false,
            ["isTerminal"] = false,
            ["customProperties"] = new JsonObject(),
            ["constructionProperties"] = new JsonObject(),
            ["ports"] = new JsonArray(),
            ["inputs"] = new JsonArray(),
            ["outputs"] = new JsonArray(),
        };

    private static JsonObject PortOf(string id, Text label) =>
        new()
        {
            ["name"] = id,
            ["displayName"] = label.Vi,
            ["type"] = "Flow",
            ["isBrowsable"] = true,
        };

    private static JsonObject InputOf(StepInput input, int order, StepKind kind)
    {
        var specifications = new JsonObject { ["procedures"] = EditorOf(input, input.Property, kind) };
        if (input.UiHint == "dropdown")
            specifications["dropdown"] = new JsonObject
            {
                ["selectList"] = new JsonObject
                {
                    ["items"] = new JsonArray([
                        .. input.Options.Select(option => new JsonObject
                        {
                            ["text"] = option.Label.Vi,
                            ["value"] = option.Id,
                        }),
                    ]),
                    ["isFlagsEnum"] = false,
                },
                ["providerName"] = null,
            };
        return new()
        {
            ["name"] = input.Name,
            ["typeName"] = input.TypeName,
            ["displayName"] = input.Label.Vi,
            ["description"] = input.Description.Vi,
            ["order"] = order,
            ["isWrapped"] = input.IsWrapped,
            ["isBrowsable"] = true,
            ["isSerializable"] = true,
            ["isSynthetic"] = true,
            ["isReadOnly"] = false,
            ["isSensitive"] = false,
            ["uiHint"] = input.UiHint,
            ["category"] = null,
            ["defaultValue"] = input.DefaultValue,
            ["defaultSyntax"] = input.Syntax,
            ["storageDriverType"] = null,
            ["uiSpecifications"] = specifications,
        };
    }

    private static JsonObject PathOf(RecordPath path)
    {
        var json = new JsonObject
        {
            ["path"] = path.Path,
            ["type"] = path.Type,
            ["label"] = Bilingual(path.Label),
        };
        if (path.EachOf is { } list)
            json["eachOf"] = list;
        if (!path.Columns.IsEmpty)
            json["columns"] = new JsonArray([.. path.Columns.Select(PathOf)]);
        return json;
    }

    /// <summary>Describes how our own designer edits an input. For lists and objects, also describes their properties.</summary>
    /// <param name="path">the properties that lead to it: "milestones.due"</param>
    private static JsonObject EditorOf(StepInput input, string path, StepKind kind)
    {
        var editor = new JsonObject
        {
            ["editor"] = JsonNamingPolicy.CamelCase.ConvertName(input.Editor.ToString()),
            ["label"] = Bilingual(input.Label),
            ["help"] = Bilingual(input.Description),
            ["options"] = new JsonArray([.. input.Options.Select(option => IdAndLabel(option.Id, option.Label))]),
        };
        if (input.Known is { } known)
            editor["known"] = known;
        if (input.IsNamed)
            editor["isNamed"] = true;
        if (kind.Asks.TryGetValue(path, out var asks))
            editor["asks"] = JsonNamingPolicy.CamelCase.ConvertName(asks.ToString());
        if (!input.Fields.IsEmpty)
            editor["fields"] = new JsonArray([
                .. input.Fields.Select(field =>
                {
                    var inner = EditorOf(field, $"{path}.{field.Property}", kind);
                    inner["property"] = field.Property;
                    return inner;
                }),
            ]);
        return editor;
    }

    private static JsonObject OutcomeOf(Outcome outcome)
    {
        var json = IdAndLabel(outcome.Id, outcome.Label);
        if (outcome.ReturnsToItself)
            json["returnsToItself"] = true;
        if (outcome.GoesBack)
            json["goesBack"] = true;
        if (outcome.CommentRequired)
            json["commentRequired"] = true;
        if (outcome.Supplement)
            json["supplement"] = true;
        if (outcome.Optional)
            json["optional"] = true;
        return json;
    }

    private static JsonObject IdAndLabel(string id, Text label) => new() { ["id"] = id, ["label"] = Bilingual(label) };

    private static JsonObject Bilingual(Text text) => new() { ["vi"] = text.Vi, ["en"] = text.En };
}
