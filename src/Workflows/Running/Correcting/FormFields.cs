using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>Builds and compares forms field by field.</summary>
public static class FormFields
{
    /// <summary>The ids of the fields in which two forms differ.</summary>
    public static string[] FindDifferingIds(JsonElement before, JsonElement after) =>
        [
            .. before
                .EnumerateObject()
                .Concat(after.EnumerateObject())
                .Select(field => field.Name)
                .Distinct()
                .Where(id => !JsonNode.DeepEquals(ValueOf(before, id), ValueOf(after, id))),
        ];

    /// <summary>A form with some of its fields replaced. A null empties a field.</summary>
    public static JsonElement Overlay(JsonElement form, JsonElement given) =>
        given.ValueKind == JsonValueKind.Object ? Build([.. form.EnumerateObject(), .. given.EnumerateObject()]) : form;

    /// <summary>A form of these fields. Of two with the same id the later one counts, and a null empties the field.</summary>
    internal static JsonElement Build(IEnumerable<JsonProperty> fields)
    {
        var form = new JsonObject();
        foreach (var field in fields)
            if (field.Value.ValueKind == JsonValueKind.Null)
                form.Remove(field.Name);
            else
                form[field.Name] = JsonNode.Parse(field.Value.GetRawText());
        return JsonSerializer.SerializeToElement(form, CaseJson.Options);
    }

    private static JsonNode? ValueOf(JsonElement form, string id) =>
        Value.GetValue(form, id) is { IsEmpty: false } value ? value.ToJson() : null;
}
