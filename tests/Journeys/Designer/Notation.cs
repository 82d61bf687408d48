using System.Text.Json;
using System.Text.Json.Nodes;

namespace Procedures.Journeys.Designer;

/// <summary>The format has several notations for the same value. This converts a workflow to one of them.</summary>
internal static class Notation
{
    /// <summary>Removes empty properties, and unwraps constant numbers and booleans from <c>value</c>.</summary>
    public static JsonNode? Normalise(JsonNode? node) =>
        node switch
        {
            JsonObject { Count: 1 } term
                when term["value"] is JsonValue value && value.GetValueKind() != JsonValueKind.String =>
                value.DeepClone(),
            JsonObject owner => new JsonObject(
                owner
                    .Where(property => !IsEmpty(property.Value))
                    .Select(property => KeyValuePair.Create(property.Key, Normalise(property.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(Normalise)]),
            _ => node?.DeepClone(),
        };

    private static bool IsEmpty(JsonNode? node) => node is null or JsonArray { Count: 0 } or JsonObject { Count: 0 };
}
