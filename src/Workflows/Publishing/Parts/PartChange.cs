namespace Procedures.Publishing;

/// <summary>A part that was added, removed or replaced, or whose children have a new order.</summary>
internal sealed record PartChange(WorkflowPart? Before, WorkflowPart? After, bool IsOrder = false)
{
    /// <summary>Ends the path of a change of order.</summary>
    public const string OrderSuffix = "(order)";

    /// <summary>Settings that only hold text for readers. Any other setting can change what a case does.</summary>
    private static readonly string[] WordingKeys =
    [
        "vi",
        "en",
        "name",
        "description",
        "instructions",
        "metadata",
        "termNames",
        "situations",
        "example",
    ];

    public WorkflowPart Part => (After ?? Before)!;
    public string Path => IsOrder ? $"{Part.Path}/{OrderSuffix}" : Part.Path;

    public bool IsWording =>
        Part.Upwards.Any(part =>
            part.ShapeName == "words" || part.Parent?.Form == PartForm.Object && WordingKeys.Contains(part.Key)
        );

    public static IEnumerable<PartChange> Between(WorkflowPart? before, WorkflowPart? after)
    {
        if (WorkflowPart.AreSame(before, after))
            return [];
        if (!WorkflowPart.CanSplit(before, after) || (after ?? before)!.Form == PartForm.Texts)
            return [new(before, after)];
        var changes = WorkflowPart.KeysOf(after, before).SelectMany(key => Between(before?[key], after?[key]));
        return WorkflowPart.IsReordered(before, after) ? changes.Append(new(before, after, IsOrder: true)) : changes;
    }
}
