using System.Text;
using System.Text.RegularExpressions;
using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>
/// Converts the paths of checks, which name list items by id, into JSON paths of the file, so that a click in the designer opens the field.
/// For an item that is not in the file (a default outcome, a field of the vote's own sheet), the path names its list.
/// </summary>
internal sealed partial class JsonPaths(WorkflowDocument document)
{
    private static readonly string[] Keys = ["id", "code", "label"];
    private readonly ILookup<string, JsonObject> steps = Items(Property(document.Json["root"], "activities"))
        .OfType<JsonObject>()
        .ToLookup(step => Property(step, "id")?.ToString() ?? "");

    public string Find(string? node, string path)
    {
        if (path.Length == 0)
            return path;
        JsonNode? current = node is not null
            ? steps[node].FirstOrDefault()
            : Property(document.Json["customProperties"], "procedure");
        var jsonPath = new StringBuilder();
        foreach (var (name, key) in Split(path))
        {
            if (name.Length > 0)
                jsonPath.Append(jsonPath.Length > 0 ? "." : "").Append(name);
            if (name.Length > 0)
                current = Property(current, name);
            if (key is null)
                continue;
            var (index, item) = FindItem(current, key);
            if (index < 0)
                return jsonPath.ToString();
            jsonPath.Append(CultureInfo.InvariantCulture, $"[{index}]");
            current = item;
        }
        return jsonPath.ToString();
    }

    /// <summary>"fields[since].notBefore" as (fields, since), (notBefore, null). A key may contain dots: "dossier[1.KNĐ]".</summary>
    private static IEnumerable<(string Name, string? Key)> Split(string path)
    {
        for (var at = 0; at < path.Length; )
        {
            var end = path.IndexOfAny(['.', '['], at);
            if (end < 0)
                end = path.Length;
            var name = path[at..end];
            // a name in the file may have a bracket of its own
            if (end < path.Length && path[end] == '[' && path.IndexOf(']', end) is > 0 and var close)
            {
                yield return (name, path[(end + 1)..close]);
                at = close + 1 < path.Length && path[close + 1] == '.' ? close + 2 : close + 1;
            }
            else
            {
                yield return (name, null);
                at = end + 1;
            }
        }
    }

    private static (int Index, JsonNode? Item) FindItem(JsonNode? list, string key)
    {
        var items = Items(list).ToList();
        var index =
            key.StartsWith('#') && int.TryParse(key[1..], CultureInfo.InvariantCulture, out var number)
                ? number
                : items.FindIndex(item =>
                    item is JsonObject node
                        ? Keys.Any(name => Property(node, name)?.ToString() == key)
                        : item?.ToString() == key
                );
        return index >= 0 && index < items.Count ? (index, items[index]) : (-1, null);
    }

    private static IEnumerable<JsonNode?> Items(JsonNode? list) =>
        list switch
        {
            JsonArray array => array,
            JsonObject wrapper when Property(wrapper, "$values") is JsonArray values => values,
            JsonObject input when Property(input, "expression") is JsonObject expression => Items(
                Property(expression, "value")
            ),
            JsonObject node => [node],
            _ => [],
        };

    private static JsonNode? Property(JsonNode? owner, string name)
    {
        if (owner is not JsonObject from)
            return null;
        return from.TryGetPropertyValue(name, out var found)
            ? found
            : from.FirstOrDefault(pair => pair.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
    }

    /// <summary>Makes the problem's path relative to its step, or to the procedure's own properties.</summary>
    internal static DefinitionProblem WithRelativePath(DefinitionProblem problem)
    {
        var path = ListIndex().Replace(problem.Path, "[#$1]");
        if (StepPrefix().Match(path) is { Success: true } step)
            return problem with { Path = path[step.Length..] };
        const string prefix = "$.customProperties.procedure.";
        if (path.StartsWith(prefix, StringComparison.Ordinal))
            return problem with { Path = path[prefix.Length..], Node = null };
        // A line is not stored inside its source step, so it has no path there.
        return problem with { Path = "" };
    }

    [GeneratedRegex(@"^\$\.root\.activities\[#\d+\]\.?", RegexOptions.CultureInvariant)]
    private static partial Regex StepPrefix();

    [GeneratedRegex(@"\[(\d+)\]", RegexOptions.CultureInvariant)]
    private static partial Regex ListIndex();
}
