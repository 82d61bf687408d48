using Procedures.Rules;

namespace Procedures.Own;

/// <summary>One item that an office may override, with its shipped content and its overrides.</summary>
/// <param name="Shipped">the shipped stretches by first day; empty if the office created the item</param>
/// <param name="Standing">the current overrides by first day</param>
public sealed record OwnThing(
    OwnKind Kind,
    string Key,
    ImmutableArray<Stretch> Shipped,
    ImmutableArray<OwnEntry> Standing
)
{
    /// <summary>The stretches that result from the shipped content and the overrides, oldest first.</summary>
    public ImmutableArray<Stretch> Laid { get; } = Stretch.Lay(Shipped, Standing);

    /// <summary>Returns the stretch that applies on a day, or null.</summary>
    public Stretch? On(DateOnly day) => Laid.FirstOrDefault(stretch => stretch.Covers(day));

    /// <summary>Returns the stretch to show in a list: the current one, else the next one, else the last one.</summary>
    public Stretch Shown(DateOnly today) =>
        On(today) ?? Laid.FirstOrDefault(stretch => stretch.From > today) ?? Laid[^1];

    /// <summary>
    /// Returns the first day of the next stretch after a day. A new entry from that day would end there. Null if no stretch begins later.
    /// </summary>
    public DateOnly? NextAfter(DateOnly from) =>
        Laid.Select(stretch => stretch.From).FirstOrDefault(begins => begins > from);

    /// <summary>Returns the office's entry that applies today or later, or null.</summary>
    public OwnEntry? Own(DateOnly today) =>
        Standing
            .Where(entry =>
                entry.Content is not null
                && Laid.Any(stretch => stretch.Entry?.Number == entry.Number && !(stretch.To < today))
            )
            .MaxBy(entry => entry.Number);

    /// <summary>The shipped content in the form in which an entry stores it.</summary>
    public JsonElement? ShippedAsJson =>
        Shipped.IsEmpty
            ? null
            : JsonSerializer.SerializeToElement(new JsonArray([.. Shipped.Select(stretch => ToJson(stretch))]));

    /// <summary>Checks whether the shipped content has changed since the office entered its override. English wording does not count.</summary>
    public bool ChangedByBoth(DateOnly today) => Own(today) is { } entry && !AreEqual(entry.Over, ShippedAsJson);

    /// <summary>Returns the shipped content as it was when the override was entered.</summary>
    public static ImmutableArray<Stretch> Remembered(OwnEntry entry) =>
        entry.Over is not { ValueKind: JsonValueKind.Array } over
            ? []
            :
            [
                .. over.EnumerateArray()
                    .Select(element => new Stretch(
                        Day(element, "from"),
                        Day(element, "to"),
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

    private static JsonObject ToJson(Stretch stretch) =>
        new()
        {
            ["from"] = JsonSerializer.SerializeToNode(stretch.From),
            ["to"] = JsonSerializer.SerializeToNode(stretch.To),
            ["content"] = JsonNode.Parse(stretch.Content.GetRawText()),
            ["basis"] = JsonSerializer.SerializeToNode(stretch.Basis, RuleJson.Strict),
            ["state"] = JsonSerializer.SerializeToNode(stretch.State, RuleJson.Strict),
        };

    private static DateOnly? Day(JsonElement element, string name) =>
        element.TryGetProperty(name, out var day) ? day.Deserialize<DateOnly?>() : null;

    private static bool AreEqual(JsonElement? a, JsonElement? b) =>
        a is { } element && b is { } other
            ? JsonNode.DeepEquals(Translations.WithoutEnglish(element), Translations.WithoutEnglish(other))
            : a is null && b is null;

    /// <summary>Everything of a kind, by key.</summary>
    public static IEnumerable<OwnThing> All(OwnKind kind, Shipped shipped, OwnLayer layer)
    {
        var shippedItems = shipped.Read(kind);
        return shippedItems
            .Keys.Union(layer.Keys(kind.Id))
            .Order(StringComparer.Ordinal)
            .Select(key => Find(kind, key, shipped, layer))
            .OfType<OwnThing>();
    }

    /// <summary>Null: neither the program nor the office has it.</summary>
    public static OwnThing? Find(OwnKind kind, string key, Shipped shipped, OwnLayer layer) =>
        new OwnThing(kind, key, shipped.Read(kind).GetValueOrDefault(key, []), layer.Standing(kind.Id, key))
            is { Laid.IsEmpty: false } thing
            ? thing
            : null;
}
