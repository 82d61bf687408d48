namespace Procedures;

/// <summary>Reads the properties of JSON whose shape is not certain.</summary>
public static class JsonProperties
{
    /// <summary>Null if the JSON is not an object, or has no such property.</summary>
    public static JsonElement? Property(this JsonElement json, string name) =>
        json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var value) ? value : null;

    public static JsonElement? Property(this JsonElement? json, string name) => json?.Property(name);

    /// <summary>The items of an array property. Empty if there is no such array.</summary>
    public static IEnumerable<JsonElement> ItemsOf(this JsonElement json, string name) =>
        json.Property(name) is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];
}
