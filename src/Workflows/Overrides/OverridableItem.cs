using Procedures.Rules;

namespace Procedures.Overrides;

/// <summary>One item that an office may override, with its shipped content and its overrides.</summary>
/// <param name="Shipped">the shipped periods by first day; empty if the office created the item</param>
/// <param name="Standing">the current overrides by first day</param>
public sealed record OverridableItem(
    OverrideKind Kind,
    string Key,
    ImmutableArray<ContentPeriod> Shipped,
    ImmutableArray<OverrideEntry> Standing
)
{
    /// <summary>The periods that result from the shipped content and the overrides, oldest first.</summary>
    public ImmutableArray<ContentPeriod> Laid { get; } = ContentPeriod.ApplyOverrides(Shipped, Standing);

    /// <summary>Returns the period that applies on a day, or null.</summary>
    public ContentPeriod? On(DateOnly day) => Laid.FirstOrDefault(period => period.Covers(day));

    /// <summary>Returns the period to show in a list: the current one, else the next one, else the last one.</summary>
    public ContentPeriod PeriodToShow(DateOnly today) =>
        On(today) ?? Laid.FirstOrDefault(period => period.From > today) ?? Laid[^1];

    /// <summary>
    /// Returns the first day of the next period after a day. A new entry from that day would end there. Null if no
    /// period begins later.
    /// </summary>
    public DateOnly? NextPeriodStartAfter(DateOnly from) =>
        Laid.Select(period => period.From).FirstOrDefault(begins => begins > from);

    /// <summary>Returns the office's entry that applies today or later, or null.</summary>
    public OverrideEntry? FindActiveOverride(DateOnly today) =>
        Standing
            .Where(entry =>
                entry.Content is not null
                && Laid.Any(period => period.Entry?.Number == entry.Number && !(period.To < today))
            )
            .MaxBy(entry => entry.Number);

    /// <summary>The shipped content in the form in which an entry stores it.</summary>
    public JsonElement? ShippedAsJson =>
        Shipped.IsEmpty
            ? null
            : JsonSerializer.SerializeToElement(new JsonArray([.. Shipped.Select(period => ToJson(period))]));

    /// <summary>Checks whether the shipped content has changed since the office entered its override. English wording does not count.</summary>
    public bool HasShippedChangedSinceOverride(DateOnly today) =>
        FindActiveOverride(today) is { } entry && !AreEqual(entry.Over, ShippedAsJson);

    /// <summary>Returns the shipped content as it was when the override was entered.</summary>
    public static ImmutableArray<ContentPeriod> ReadShippedAtEntry(OverrideEntry entry) =>
        entry.Over is not { ValueKind: JsonValueKind.Array } over
            ? []
            :
            [
                .. over.EnumerateArray()
                    .Select(element => new ContentPeriod(
                        ReadDay(element, "from"),
                        ReadDay(element, "to"),
                        element.GetProperty("content")
                    )
                    {
                        Basis =
                            element.TryGetProperty("basis", out var basis) && basis.ValueKind == JsonValueKind.Object
                                ? basis.Deserialize<LegalBasis>(RuleJson.Strict)
                                : null,
                        State = element.GetProperty("state").Deserialize<Confidence>(RuleJson.Strict),
                    }),
            ];

    private static JsonObject ToJson(ContentPeriod period) =>
        new()
        {
            ["from"] = JsonSerializer.SerializeToNode(period.From),
            ["to"] = JsonSerializer.SerializeToNode(period.To),
            ["content"] = JsonNode.Parse(period.Content.GetRawText()),
            ["basis"] = JsonSerializer.SerializeToNode(period.Basis, RuleJson.Strict),
            ["state"] = JsonSerializer.SerializeToNode(period.State, RuleJson.Strict),
        };

    private static DateOnly? ReadDay(JsonElement element, string name) =>
        element.TryGetProperty(name, out var day) ? day.Deserialize<DateOnly?>() : null;

    private static bool AreEqual(JsonElement? a, JsonElement? b) =>
        a is { } element && b is { } other
            ? JsonNode.DeepEquals(Translations.WithoutEnglish(element), Translations.WithoutEnglish(other))
            : a is null && b is null;

    /// <summary>Returns all items of a kind, ordered by key.</summary>
    public static IEnumerable<OverridableItem> All(OverrideKind kind, Shipped shipped, OverrideSet overrides)
    {
        var shippedItems = shipped.Read(kind);
        return shippedItems
            .Keys.Union(overrides.Keys(kind.Id))
            .Order(StringComparer.Ordinal)
            .Select(key => Find(kind, key, shipped, overrides))
            .OfType<OverridableItem>();
    }

    /// <summary>Returns the item, or null if it is neither shipped nor entered by the office.</summary>
    public static OverridableItem? Find(OverrideKind kind, string key, Shipped shipped, OverrideSet overrides) =>
        new OverridableItem(
            kind,
            key,
            shipped.Read(kind).GetValueOrDefault(key, []),
            overrides.CurrentEntriesOf(kind.Id, key)
        )
            is { Laid.IsEmpty: false } item
            ? item
            : null;
}
