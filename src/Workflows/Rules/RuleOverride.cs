using System.Text.Json.Serialization;
using Procedures.Overrides;

namespace Procedures.Rules;

/// <summary>
/// A rule value as an office's override stores it. Its dates, legal basis and confidence are in the entry, as for all kinds of content.
/// </summary>
internal sealed record RuleOverride(
    RuleContent Content,
    string Vi,
    string En,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Note = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? ShortVi = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? ShortEn = null
)
{
    public const string Kind = "rule";

    /// <summary>Returns the key of a value. A province's value of a national rule has its own key: "vote.admission@17".</summary>
    public static string Key(string id, string scope) => scope == RuleValue.Country ? id : $"{id}@{scope}";

    public static (string Id, string Scope) ParseKey(string key) =>
        key.IndexOf('@', StringComparison.Ordinal) is > 0 and var at
            ? (key[..at], key[(at + 1)..])
            : (key, RuleValue.Country);

    /// <summary>Returns the version that distinguishes the values of one rule.</summary>
    private static string Version(OverrideEntry entry) =>
        string.Create(CultureInfo.InvariantCulture, $"own.{entry.Number}");

    public static string RecordedIdOf(OverrideEntry entry) => $"{ParseKey(entry.Key).Id}@{Version(entry)}";

    /// <exception cref="FormatException">The content is not a rule value.</exception>
    public static RuleOverride Read(JsonElement content)
    {
        try
        {
            return content.Deserialize<RuleOverride>(RuleJson.Strict)
                ?? throw new FormatException("a rule value must not be empty");
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    public static RuleValue ToRuleValue(OverrideEntry entry)
    {
        var (id, scope) = ParseKey(entry.Key);
        var rule = Read(entry.Content!.Value);
        return new(
            id,
            Version(entry),
            rule.Content,
            entry.Basis,
            entry.From,
            entry.To,
            scope,
            entry.State,
            rule.Vi,
            rule.En,
            rule.Note,
            rule.ShortVi,
            rule.ShortEn
        );
    }

    public static RuleOverride From(RuleValue value) =>
        new(value.Content, value.Vi, value.En, value.Note, value.ShortVi, value.ShortEn);

    public JsonElement ToJson() => JsonSerializer.SerializeToElement(this, RuleJson.Strict);
}
