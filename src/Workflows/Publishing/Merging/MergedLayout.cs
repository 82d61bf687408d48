namespace Procedures.Publishing;

/// <summary>Positions the steps of a merged workflow for Elsa Studio and BPMN. Our designer draws its own layout.</summary>
internal static class MergedLayout
{
    private const int Gap = 480;

    /// <summary>
    /// Uses the office's positions if it arranged the steps by hand, or else those of the update. The remaining steps
    /// go to the right of them and keep their spacing.
    /// </summary>
    public static void Apply(JsonObject merged, JsonObject office, JsonObject update)
    {
        // the designer stores this checksum after its automatic layout
        var wasArrangedByHand = $"{Metadata(office["root"])?["arranged"]}" != $"{ChecksumOf(office)}";
        var referenceSteps = StepsOf(wasArrangedByHand ? office : update)
            .Where(step => PositionOf(step) is not null)
            .ToArray();
        var right = referenceSteps.Select(step => CoordinateOf(step, "x")).DefaultIfEmpty().Max() + Gap;
        var left = StepsOf(merged).Select(step => CoordinateOf(step, "x")).DefaultIfEmpty().Min();
        foreach (var step in StepsOf(merged))
        {
            var source = referenceSteps.FirstOrDefault(candidate => $"{candidate["id"]}" == $"{step["id"]}");
            if (source is not null && Metadata(step) is { } metadata)
                metadata["designer"] = Metadata(source)!["designer"]!.DeepClone();
            else if (PositionOf(step) is { } position)
                position["x"] = right + CoordinateOf(step, "x") - left;
        }
        if (!wasArrangedByHand)
            Metadata(merged["root"])!["arranged"] = ChecksumOf(merged);
    }

    private static double ChecksumOf(JsonObject workflow) =>
        StepsOf(workflow).Sum(step => 31 * CoordinateOf(step, "x") + CoordinateOf(step, "y"));

    private static IEnumerable<JsonObject> StepsOf(JsonObject workflow) =>
        ((workflow["root"] as JsonObject)?["activities"] as JsonArray ?? []).OfType<JsonObject>();

    private static JsonObject? Metadata(JsonNode? owner) => (owner as JsonObject)?["metadata"] as JsonObject;

    private static JsonObject? PositionOf(JsonObject step) =>
        (Metadata(step)?["designer"] as JsonObject)?["position"] as JsonObject;

    private static double CoordinateOf(JsonObject step, string axis) =>
        PositionOf(step)?[axis] is JsonValue value && value.TryGetValue<double>(out var number) ? number : 0;
}
