namespace Procedures.Api.Application.Designing;

/// <summary>
/// Replaces the random ids of Elsa's tools, such as "Ab3-xYzQ9kLmN0pRsTuVwA", with ids made from names, because URLs, conditions and mails
/// contain ids. The drawing keeps Elsa's id of the procedure, so that a changed file is imported as the same procedure.
/// </summary>
internal static class ForeignIds
{
    private const string OfProcedure = "elsaDefinitionId";

    /// <summary>Whether a drawing came from Elsa's procedure of that id.</summary>
    public static bool IsOf(JsonObject drawing, string foreign) =>
        IncomingDefinition.Text((drawing["customProperties"] as JsonObject)?[OfProcedure]) == foreign;

    public static void Keep(JsonObject drawing, string foreign)
    {
        if (drawing["customProperties"] is not JsonObject custom)
            drawing["customProperties"] = custom = [];
        custom[OfProcedure] = foreign;
    }

    /// <summary>Renames the steps of a drawing from another tool and updates their connections. Returns each step's new id and label.</summary>
    public static ImmutableArray<(string Id, string Label)> ReplaceInSteps(JsonObject drawing)
    {
        if (
            (drawing["customProperties"] as JsonObject)?["procedure"] is not null
            || drawing["root"] is not JsonObject root
        )
            return [];
        var steps = IncomingDefinition.Activities(root).ToArray();
        var taken = steps
            .Select(step => IncomingDefinition.Text(step["id"]))
            .OfType<string>()
            .ToHashSet(StringComparer.Ordinal);
        var renamed = new Dictionary<string, string>(StringComparer.Ordinal);
        var changed = ImmutableArray.CreateBuilder<(string, string)>();
        foreach (var step in steps)
        {
            if (
                IncomingDefinition.Text(step["id"]) is not { Length: > 0 } foreign
                || IsOurs(foreign)
                || renamed.ContainsKey(foreign)
            )
                continue;
            var made = IncomingDefinition.IdOf(IncomingDefinition.Label(step));
            var id = made;
            for (var i = 2; !taken.Add(id); i++)
                id = $"{made}-{i}";
            renamed[foreign] = id;
            step["id"] = id;
            changed.Add((id, IncomingDefinition.Label(step)));
        }
        foreach (var line in (root["connections"] as JsonArray ?? []).OfType<JsonObject>())
        foreach (var end in new[] { line["source"], line["target"] }.OfType<JsonObject>())
            if (IncomingDefinition.Text(end["activity"]) is { } at && renamed.TryGetValue(at, out var id))
                end["activity"] = id;
        return changed.ToImmutable();
    }

    /// <summary>Whether the id consists of lowercase ASCII letters and digits, joined by hyphens.</summary>
    public static bool IsOurs(string id) =>
        id.Length <= 100
        && id.Split('-') is var parts
        && parts.All(part =>
            part.Length > 0 && part.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter))
        );
}
