using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>The activities of a workflow as JSON, used to find which of them another version has changed.</summary>
internal readonly record struct NodeSources(JsonElement Activities)
{
    /// <summary>Properties that may change without changing a node's form or behaviour.</summary>
    private static readonly string[] IgnoredProperties =
    [
        "metadata",
        "nodeId",
        "name",
        "version",
        "customProperties",
        "en",
        "instructions",
        "who",
        "deadline",
        "reminders",
    ];

    private static readonly string[] PaperTextProperties = ["html", "wording"];

    /// <summary>The ids of the nodes that the next version has dropped, and of the steps whose forms it has changed.</summary>
    public static ImmutableArray<string> ChangedNodeIds(Definition version, Definition next)
    {
        var before = version.Sources.ById();
        var after = next.Sources.ById();
        var changed = version.Nodes.Values.Where(node =>
            !next.Nodes.ContainsKey(node.Id) || node is HumanStep && !IsSame(node.Id)
        );
        return [.. changed.Select(node => node.Id).Order(StringComparer.Ordinal)];

        bool IsSame(string id) =>
            before.TryGetValue(id, out var oldNode)
            && after.TryGetValue(id, out var newNode)
            && AreEquivalent(oldNode, newNode);
    }

    /// <summary>Returns the ids of the nodes that have the same form and behaviour in both versions.</summary>
    public static IEnumerable<string> UnchangedNodeIds(Definition version, Definition next)
    {
        var before = version.Sources.ById();
        return from node in next.Sources.ById()
            where before.TryGetValue(node.Key, out var oldNode) && AreEquivalent(oldNode, node.Value)
            select node.Key;
    }

    /// <summary>Whether both versions have the same nodes, each with the same form and behaviour.</summary>
    public static bool AreSame(Definition version, Definition next)
    {
        var before = version.Sources.ById();
        var after = next.Sources.ById();
        return before.Count == after.Count
            && before.All(oldNode =>
                after.TryGetValue(oldNode.Key, out var newNode) && AreEquivalent(oldNode.Value, newNode)
            );
    }

    private static bool AreEquivalent(JsonElement oldNode, JsonElement newNode) =>
        ContainsPropertiesOf(oldNode, newNode, IgnoredProperties)
        && ContainsPropertiesOf(newNode, oldNode, IgnoredProperties);

    private static bool ContainsPropertiesOf(JsonElement node, JsonElement other, string[] ignored) =>
        other
            .EnumerateObject()
            .Where(property => !ignored.Contains(property.Name) && property.Value.ValueKind != JsonValueKind.Null)
            .All(property => node.TryGetProperty(property.Name, out var value) && HasSameValue(value, property));

    private static bool HasSameValue(JsonElement value, JsonProperty property) =>
        property is { Name: "document", Value.ValueKind: JsonValueKind.Object }
        && value.ValueKind == JsonValueKind.Object
            ? ContainsPropertiesOf(value, property.Value, PaperTextProperties)
            : JsonElement.DeepEquals(value, property.Value);

    private Dictionary<string, JsonElement> ById()
    {
        var nodes = new Dictionary<string, JsonElement>();
        foreach (var activity in Activities.ValueKind == JsonValueKind.Array ? Activities.EnumerateArray() : [])
        {
            if (Value.TextAt(activity, "id") is { } id)
                nodes[id] = activity;
        }
        return nodes;
    }
}
