using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// Studio knows only the ports of a kind of step, unless the step lists its own in an input with the hint "dynamic-outcomes". So our
/// responses add that list to steps with custom outcomes, and steps from Studio's palette start with it. The list is not part of the workflow
/// and is removed when a workflow comes in.
/// </summary>
public static class PortLists
{
    public const string Name = "Ports";
    private const string Property = "ports";

    public static void AddTo(JsonObject root)
    {
        foreach (var activity in IncomingDefinition.Activities(root))
            if (StepKinds.Find(IncomingDefinition.Text(activity["type"]) ?? "") is { DrawsOutcomes: true } kind)
                activity[Property] = Build(kind, activity["outcomes"] as JsonArray);
    }

    public static void RemoveFrom(JsonObject activity, StepKind kind)
    {
        if (kind.DrawsOutcomes)
            activity.Remove(Property);
    }

    /// <summary>Returns the port list for a step with these outcomes. If there are none, uses the outcomes of its kind.</summary>
    public static JsonObject Build(StepKind kind, JsonArray? outcomes)
    {
        string[] outcomeIds =
        [
            .. (outcomes ?? [])
                .OfType<JsonObject>()
                .Select(outcome => IncomingDefinition.Text(outcome["id"]))
                .OfType<string>(),
        ];
        var ports = new JsonArray([
            .. (outcomeIds.Length > 0 ? outcomeIds : kind.Outcomes.Select(outcome => outcome.Id)).Concat(
                kind.Ports.Select(port => port.Id)
            ),
        ]);
        return new()
        {
            ["typeName"] = "Object",
            ["expression"] = new JsonObject { ["type"] = "Object", ["value"] = ElsaFormat.Compact(ports) },
        };
    }

    public static JsonObject Descriptor() =>
        new()
        {
            ["name"] = Name,
            ["typeName"] = "Object",
            ["displayName"] = "Cổng",
            ["description"] = "",
            ["order"] = 99,
            ["isWrapped"] = true,
            ["isBrowsable"] = false,
            ["isSerializable"] = true,
            ["isSynthetic"] = true,
            ["isReadOnly"] = true,
            ["isSensitive"] = false,
            ["uiHint"] = "dynamic-outcomes",
            ["category"] = null,
            ["defaultValue"] = null,
            ["defaultSyntax"] = "Object",
            ["storageDriverType"] = null,
            ["uiSpecifications"] = new JsonObject(),
        };
}
