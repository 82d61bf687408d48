using Procedures.Api.Application.WorkItems;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>A stored value as an input holds it.</summary>
public static class JsonWords
{
    public static string Plain(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString() ?? "",
            JsonValueKind.Number => value.GetRawText(),
            JsonValueKind.True => "true",
            JsonValueKind.False => "false",
            _ => "",
        };

    /// <summary>A number gets a decimal comma: the form would read 7.125 as thousands.</summary>
    public static string Typed(FieldView field, JsonElement value) =>
        field.Type == "number" && value.ValueKind == JsonValueKind.Number
            ? Plain(value).Replace('.', ',')
            : Plain(value);

    public static IEnumerable<JsonElement> Items(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : new[] { value };

    public static JsonElement? Property(JsonElement? row, string name) =>
        row is { ValueKind: JsonValueKind.Object } known && known.TryGetProperty(name, out var value) ? value : null;
}
