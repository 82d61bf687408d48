namespace Procedures.Api.Application.Designing;

/// <summary>
/// Applies to a stored workflow only what its editor changed. Elsa Studio sends the whole workflow back in another
/// order, with its own defaults and the measured sizes of its cards, and without the properties that it does not know.
/// </summary>
internal static class Edits
{
    /// <summary>
    /// The top-level properties that Studio keeps. It drops all others, so if one of those is missing, the user did not
    /// remove it.
    /// </summary>
    private static readonly string[] ElsaContent =
    [
        "description",
        "variables",
        "inputs",
        "outputs",
        "outcomes",
        "options",
        "customProperties",
    ];

    /// <summary>These objects are compared property by property. Any other value is taken whole.</summary>
    private static readonly string[] Containers = ["root", "options", "customProperties", "metadata", "designer"];

    /// <param name="opened">what an editor would send for the stored workflow if it changed nothing at all</param>
    public static JsonObject Apply(JsonObject stored, JsonObject opened, JsonObject sent)
    {
        var result = Merge(stored, opened, sent, isStep: false);
        foreach (var (name, value) in stored)
            if (!sent.ContainsKey(name) && !ElsaContent.Contains(name))
                result[name] = value?.DeepClone();
        return result;
    }

    private static JsonObject Merge(JsonObject stored, JsonObject opened, JsonObject sent, bool isStep)
    {
        JsonObject result = [];
        foreach (var name in stored.Concat(sent).Select(property => property.Key).Distinct())
        {
            // in a step's own inputs, false and an empty list can differ from the default
            var areBothEmpty = (!isStep || Containers.Contains(name)) && IsEmpty(opened[name]) && IsEmpty(sent[name]);
            var isUnedited = name == "size" || areBothEmpty || JsonNode.DeepEquals(opened[name], sent[name]);
            if (!(isUnedited ? stored : sent).ContainsKey(name))
                continue;
            var value = isUnedited
                ? stored[name]?.DeepClone()
                : MergeEditedValue(name, stored[name], opened[name], sent[name]);
            if (stored.ContainsKey(name) || !Containers.Contains(name) || !IsEmpty(value))
                result[name] = value;
        }
        return result;
    }

    private static JsonNode? MergeEditedValue(string name, JsonNode? stored, JsonNode? opened, JsonNode? sent) =>
        (name, stored, opened, sent) switch
        {
            ("activities" or "connections", JsonArray storedList, JsonArray openedList, JsonArray sentList) =>
                MergeItems(storedList, openedList, sentList, areSteps: name == "activities"),
            (_, _, _, JsonObject sentPart) when Containers.Contains(name) => Merge(
                stored as JsonObject ?? [],
                opened as JsonObject ?? [],
                sentPart,
                isStep: false
            ),
            _ => sent?.DeepClone(),
        };

    /// <summary>
    /// Keeps the stored order, and puts new items last. The stored and the opened list have the same order.
    /// </summary>
    private static JsonArray MergeItems(JsonArray stored, JsonArray opened, JsonArray sent, bool areSteps)
    {
        var remaining = sent.ToList();
        JsonArray result = [];
        foreach (var (storedItem, openedItem) in stored.Zip(opened))
        {
            var key = KeyOf(openedItem, areSteps);
            var index = remaining.FindIndex(item => KeyOf(item, areSteps) == key);
            if (index < 0)
                continue;
            result.Add(
                (storedItem, openedItem, remaining[index])
                    is (JsonObject storedObject, JsonObject openedObject, JsonObject sentObject)
                    ? Merge(storedObject, openedObject, sentObject, areSteps)
                    : remaining[index]?.DeepClone()
            );
            remaining.RemoveAt(index);
        }
        foreach (var added in remaining)
            result.Add(added?.DeepClone());
        return result;
    }

    private static (string?, string?, string?) KeyOf(JsonNode? item, bool isStep) =>
        isStep
            ? (TextAt(item, "id"), null, null)
            : (TextAt(item, "source", "activity"), TextAt(item, "source", "port"), TextAt(item, "target", "activity"));

    private static string? TextAt(JsonNode? node, params string[] path) =>
        IncomingDefinition.Text(path.Aggregate(node, (owner, name) => (owner as JsonObject)?[name]));

    private static bool IsEmpty(JsonNode? value) =>
        value switch
        {
            JsonObject properties => properties.All(property => IsEmpty(property.Value)),
            JsonArray items => items.Count == 0,
            _ => value is null || value.GetValueKind() == JsonValueKind.False || IncomingDefinition.Text(value) is "",
        };
}
