using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>Reads and compares the JSON values of a form.</summary>
public static class FormJson
{
    public static string ToText(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString() ?? "",
            JsonValueKind.Number => value.GetRawText(),
            JsonValueKind.True => "true",
            JsonValueKind.False => "false",
            _ => "",
        };

    /// <summary>A number is written as the reader's language writes it.</summary>
    public static string ToInputText(FieldView field, JsonElement value) =>
        field.IsNumeric ? FormNumbers.ToInput(value, field.Language) : ToText(value);

    /// <summary>
    /// Checks whether a value is filled in. A list with an empty row counts, because somebody has added that row.
    /// </summary>
    public static bool HasContent(JsonElement? value) =>
        value switch
        {
            null => false,
            { ValueKind: JsonValueKind.Array } rows => rows.GetArrayLength() > 0,
            { ValueKind: JsonValueKind.Object } parts => parts.EnumerateObject().Any(),
            { } plain => ToText(plain).Length > 0,
        };

    /// <summary>Compares single values, or lists of them, as an input holds them: 20 equals "20".</summary>
    public static bool AreSame(JsonElement? left, JsonElement? right) =>
        left is { } first
        && right is { } second
        && Items(first).Select(ToText).SequenceEqual(Items(second).Select(ToText));

    public static IEnumerable<JsonElement> Items(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : new[] { value };

    /// <summary>A property as plain text; empty if the row does not have it.</summary>
    public static string TextAt(JsonElement? row, string name) => row.Property(name) is { } value ? ToText(value) : "";
}
