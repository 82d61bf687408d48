namespace Procedures.Overrides;

/// <summary>Separates shipped content from its English translation. Only the Vietnamese text is binding.</summary>
public static class Translations
{
    /// <summary>"one" is the English singular of a text in an email.</summary>
    private static readonly string[] EnglishProperties = ["en", "english", "shortEn", "oneEn", "doesEn", "one"];

    /// <summary>Returns a copy of the content without its English texts, at any depth.</summary>
    public static JsonNode? WithoutEnglish(JsonElement content) =>
        content.ValueKind switch
        {
            JsonValueKind.Object => new JsonObject(
                content
                    .EnumerateObject()
                    .Where(property => !IsEnglish(property))
                    .Select(property => KeyValuePair.Create(property.Name, WithoutEnglish(property.Value)))
            ),
            JsonValueKind.Array => new JsonArray([.. content.EnumerateArray().Select(WithoutEnglish)]),
            _ => JsonValue.Create(content),
        };

    private static bool IsEnglish(JsonProperty property) =>
        property.Value.ValueKind is JsonValueKind.String or JsonValueKind.Null
        && EnglishProperties.Contains(property.Name);
}
