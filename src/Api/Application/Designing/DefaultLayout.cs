using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// Positions the steps of a workflow that has no positions, such as a generated file. Steps go one below the other in reading order, with
/// lettered steps to the right. The real layout runs in the designer. If any step has a position, nothing changes.
/// </summary>
internal static class DefaultLayout
{
    private const double SidePathOffset = 480;
    private const double RowHeight = 240;

    public static void Apply(JsonObject root, Func<Definition> readDefinition)
    {
        var activities = IncomingDefinition.Activities(root).ToArray();
        if (
            activities.Any(activity =>
                activity["metadata"] is JsonObject { } known
                && known["designer"] is JsonObject { } designer
                && designer["position"] is JsonObject
            )
        )
            return;
        var spots = Of(readDefinition());
        foreach (var activity in activities)
        {
            if (IncomingDefinition.Text(activity["id"]) is not { } id || !spots.TryGetValue(id, out var spot))
                continue;
            if (activity["metadata"] is not JsonObject metadata)
                activity["metadata"] = metadata = [];
            metadata["designer"] = new JsonObject
            {
                ["position"] = new JsonObject { ["x"] = spot.X, ["y"] = spot.Y },
            };
        }
    }

    /// <summary>Returns a position for each node. Cards do not overlap, and the first is at the origin.</summary>
    public static IReadOnlyDictionary<string, Spot> Of(Definition definition)
    {
        var starts = definition.Nodes.Values.OfType<StartNode>().Select(start => (start.Id, IsMain: true));
        var steps = definition.Layout.Phases.SelectMany(phase => phase.Steps).Select(step => (step.Id, step.IsMain));
        return starts
            .Concat(steps)
            .Index()
            .ToDictionary(
                row => row.Item.Id,
                row => new Spot(row.Item.IsMain ? 0 : SidePathOffset, row.Index * RowHeight)
            );
    }
}
