using System.Text.Json;
using System.Text.Json.Nodes;

namespace Procedures.Journeys.Designer;

/// <summary>The format can say one thing in several ways. This brings a drawing into one of them.</summary>
internal static class Notation
{
    /// <summary>An empty property is left out, and a fixed number, yes or no stands without <c>value</c>.</summary>
    public static JsonNode? Plain(JsonNode? node) =>
        node switch
        {
            JsonObject { Count: 1 } term
                when term["value"] is JsonValue value && value.GetValueKind() != JsonValueKind.String =>
                value.DeepClone(),
            JsonObject owner => new JsonObject(
                owner
                    .Where(property => !IsEmpty(property.Value))
                    .Select(property => KeyValuePair.Create(property.Key, Plain(property.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(Plain)]),
            _ => node?.DeepClone(),
        };

    private static bool IsEmpty(JsonNode? node) => node is null or JsonArray { Count: 0 } or JsonObject { Count: 0 };
}
