namespace Procedures.Api.Application.Designing;

/// <summary>
/// Replaces the random ids of Elsa's tools, such as "Ab3-xYzQ9kLmN0pRsTuVwA", with ids made from names, because URLs, conditions and emails
/// contain ids. The workflow keeps Elsa's id of the procedure, so that a changed file is imported as the same procedure.
/// </summary>
internal static class ForeignIds
{
    private const string ElsaIdProperty = "elsaDefinitionId";

    /// <summary>Whether a workflow came from Elsa's procedure of that id.</summary>
    public static bool HasElsaId(JsonObject workflow, string elsaId) =>
        IncomingDefinition.Text((workflow["customProperties"] as JsonObject)?[ElsaIdProperty]) == elsaId;

    public static void StoreElsaId(JsonObject workflow, string elsaId)
    {
        if (workflow["customProperties"] is not JsonObject custom)
            workflow["customProperties"] = custom = [];
        custom[ElsaIdProperty] = elsaId;
    }

    /// <summary>Renames the steps of a workflow from another tool and updates their connections. Returns each step's new id and label.</summary>
    public static ImmutableArray<(string Id, string Label)> ReplaceInSteps(JsonObject workflow)
    {
        if (
            (workflow["customProperties"] as JsonObject)?["procedure"] is not null
            || workflow["root"] is not JsonObject root
        )
            return [];
        var steps = IncomingDefinition.Activities(root).ToArray();
        var usedIds = steps
            .Select(step => IncomingDefinition.Text(step["id"]))
            .OfType<string>()
            .ToHashSet(StringComparer.Ordinal);
        var renamed = new Dictionary<string, string>(StringComparer.Ordinal);
        var changed = ImmutableArray.CreateBuilder<(string, string)>();
        foreach (var step in steps)
        {
            if (
                IncomingDefinition.Text(step["id"]) is not { Length: > 0 } elsaId
                || HasOurFormat(elsaId)
                || renamed.ContainsKey(elsaId)
            )
                continue;
            var baseId = IncomingDefinition.IdOf(IncomingDefinition.Label(step));
            var id = baseId;
            for (var i = 2; !usedIds.Add(id); i++)
                id = $"{baseId}-{i}";
            renamed[elsaId] = id;
            step["id"] = id;
            changed.Add((id, IncomingDefinition.Label(step)));
        }
        foreach (var connection in (root["connections"] as JsonArray ?? []).OfType<JsonObject>())
        foreach (var end in new[] { connection["source"], connection["target"] }.OfType<JsonObject>())
            if (IncomingDefinition.Text(end["activity"]) is { } oldId && renamed.TryGetValue(oldId, out var id))
                end["activity"] = id;
        return changed.ToImmutable();
    }

    /// <summary>Whether the id consists of lowercase ASCII letters and digits, joined by hyphens.</summary>
    public static bool HasOurFormat(string id) =>
        id.Length <= 100
        && id.Split('-') is var parts
        && parts.All(part =>
            part.Length > 0 && part.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter))
        );
}
