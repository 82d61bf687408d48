using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Formats;

namespace Procedures.Workflows.Tests.Formats;

/// <summary>Writes a shape as a JSON Schema of draft 7, which editors know best. The readers take null for any value.</summary>
internal sealed class SchemaWriter
{
    private static readonly JsonSerializerOptions OneLine = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly JsonObject definitions = [];
    private readonly HashSet<NamedShape> written = [];

    public static string Write(string title, Shape file)
    {
        var writer = new SchemaWriter();
        var schema = writer.Of(file);
        schema["type"] = "object";
        schema.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        schema.Insert(1, "$comment", "Generated. To renew it: UPDATE_EXAMPLES=1 ./test FileSchemaTests");
        schema.Insert(2, "title", title);
        if (writer.definitions.Count > 0)
            schema["definitions"] = writer.definitions;
        return Print(schema, "") + "\n";
    }

    private JsonObject Of(Shape shape) =>
        shape switch
        {
            ValueShape value => Of(value),
            ObjectShape @object => Of(@object),
            MapShape map => new() { ["type"] = Types("object"), ["additionalProperties"] = Of(map.Value) },
            ListShape { TakesSingle: true } list => ListOrSingle(list.Item),
            ListShape list => new() { ["type"] = Types("array"), ["items"] = Of(list.Item) },
            InputShape { IsWrapped: true } input => Wrapped(input.Value),
            InputShape input => Of(input.Value),
            NamedShape named => Reference(named),
            KindShape kinds => Of(kinds),
            OperatorShape operators => Of(operators),
            _ => throw new NotSupportedException(shape.GetType().Name),
        };

    private static JsonObject Of(ValueShape value)
    {
        if (value.IsClosed)
            return new() { ["enum"] = List([.. value.Values, null]) };
        var schema = value.Types.IsEmpty ? [] : new JsonObject { ["type"] = Types(value.Types) };
        if (!value.Values.IsEmpty)
            schema["examples"] = List(value.Values);
        return schema;
    }

    private JsonObject Of(ObjectShape shape)
    {
        var schema = new JsonObject
        {
            ["type"] = shape.HasShortForm ? Types("object", "string") : Types("object"),
            ["properties"] = Map(shape.Properties, property => property.Name, Of),
        };
        var required = List(shape.Properties.Where(property => property.IsRequired).Select(property => property.Name));
        if (required.Count > 0)
            schema["required"] = required;
        if (!shape.IsOpen)
            schema["additionalProperties"] = false;
        return schema;
    }

    private JsonObject Of(Property property) =>
        Described(Of(property.Shape), property.Description ?? CodeComments.Of(property.Member));

    private JsonObject ListOrSingle(Shape item) =>
        new()
        {
            ["items"] = Of(item),
            ["if"] = new JsonObject { ["type"] = "array" },
            ["else"] = Of(item),
        };

    private JsonObject Of(KindShape shape)
    {
        var names = shape.Kinds.Select(kind => Described(new() { ["const"] = kind.Name }, kind.Description));
        var kinds = shape.Kinds.Select(kind => new JsonObject
        {
            ["if"] = Having(shape.Discriminator, new() { ["const"] = kind.Name }),
            ["then"] = Of(kind.Shape),
        });
        var schema = Having(shape.Discriminator, new() { ["anyOf"] = new JsonArray([.. names]) });
        schema["allOf"] = new JsonArray([.. kinds]);
        return schema;
    }

    private JsonObject Of(OperatorShape shape) =>
        new()
        {
            ["type"] = Types(["object", .. shape.PlainTypes]),
            ["properties"] = Map(
                shape.Operators,
                @operator => @operator.Name,
                @operator => Described([], @operator.Description)
            ),
            ["anyOf"] = new JsonArray([
                .. shape.Operators.Select(@operator => new JsonObject { ["required"] = List([@operator.Name]) }),
            ]),
            ["dependencies"] = Map(shape.Operators, @operator => @operator.Name, @operator => Of(@operator.Shape)),
        };

    /// <summary>The value stands bare, as an expression, or as an input with an expression. An expression may hold it as text.</summary>
    private JsonObject Wrapped(Shape shape)
    {
        var value = new JsonObject
        {
            ["if"] = new JsonObject { ["type"] = "string" },
            ["else"] = Of(shape),
        };
        var expression = Having("value", value);
        return new()
        {
            ["if"] = Having("expression", []),
            ["then"] = Having("expression", new() { ["properties"] = expression["properties"]!.DeepClone() }),
            ["else"] = new JsonObject
            {
                ["if"] = Having("type", []),
                ["then"] = expression,
                ["else"] = Of(shape),
            },
        };
    }

    private JsonObject Reference(NamedShape shape)
    {
        var isNew = written.Add(shape);
        // the placeholder ends the recursion of a shape that contains itself
        if (definitions.TryAdd(shape.Name, null))
            definitions[shape.Name] = Of(shape.Content);
        else if (isNew && definitions[shape.Name] is { } first)
            JsonNode.DeepEquals(first, Of(shape.Content)).ShouldBeTrue($"Two shapes are called “{shape.Name}”.");
        return new() { ["$ref"] = $"#/definitions/{shape.Name}" };
    }

    private static JsonObject Having(string name, JsonObject schema) =>
        new()
        {
            ["type"] = "object",
            ["required"] = List([name]),
            ["properties"] = new JsonObject { [name] = schema },
        };

    private static JsonObject Described(JsonObject schema, string? description)
    {
        if (description is not null)
            schema.Insert(0, "description", description);
        return schema;
    }

    private static JsonArray Types(params IEnumerable<string> types) => List([.. types, "null"]);

    private static JsonArray List(IEnumerable<string?> texts) => [.. texts.Select(text => (JsonNode?)text)];

    private static JsonObject Map<T>(IEnumerable<T> items, Func<T, string> name, Func<T, JsonNode> schema) =>
        new(items.Select(item => KeyValuePair.Create(name(item), (JsonNode?)schema(item))));

    /// <summary>What is short stays on one line, so that a new property is one line of a diff.</summary>
    private static string Print(JsonNode? node, string indent)
    {
        var line = node?.ToJsonString(OneLine) ?? "null";
        if (line.Length <= 200 || node is JsonValue)
            return line;
        var inner = indent + "  ";
        var parts = node is JsonObject properties
            ? properties.Select(property => $"{inner}\"{property.Key}\": {Print(property.Value, inner)}")
            : node!.AsArray().Select(item => inner + Print(item, inner));
        return $"{line[0]}\n{string.Join(",\n", parts)}\n{indent}{line[^1]}";
    }
}
