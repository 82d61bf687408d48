namespace Procedures.Publishing;

/// <summary>One part in the common origin and on both sides. Null: that version lacks it.</summary>
internal sealed record PartVersions(WorkflowPart? Origin, WorkflowPart? Office, WorkflowPart? Update)
{
    public WorkflowPart Any => (Office ?? Update ?? Origin)!;

    public PartVersions this[string key] => new(Origin?[key], Office?[key], Update?[key]);

    public WorkflowPart? Get(MergeSide side) => side == MergeSide.Office ? Office : Update;
}

/// <param name="IsOrder">both sides have sorted the part's children differently</param>
internal sealed record PartConflict(PartVersions Versions, bool IsOrder)
{
    public PartChange Change => new(Versions.Origin, Versions.Office ?? Versions.Update, IsOrder);
    public bool IsExit => Versions.Any.Parent?.Key == Outline.LeadsTo;
}

/// <summary>One run of a three-way merge over the parts of a workflow.</summary>
/// <param name="choose">decides the conflict at a path</param>
internal sealed class PartMerge(Func<string, MergeSide> choose)
{
    private readonly List<(Insertion Insertion, string[] Targets)> redirections = [];

    public List<PartConflict> Conflicts { get; } = [];

    /// <returns>the merged outline</returns>
    public JsonObject Run(PartVersions workflows)
    {
        var outline = Merge(workflows)?.AsObject() ?? [];
        foreach (var (insertion, targets) in redirections)
            Exits.Redirect(outline[Outline.Steps]!.AsArray(), insertion, targets);
        return outline;
    }

    private JsonNode? Merge(PartVersions versions)
    {
        var (origin, office, update) = versions;
        if (LosesTarget(versions))
            return Resolve(versions);
        if (WorkflowPart.AreSame(origin, update) || WorkflowPart.AreSame(office, update))
            return JsonOf(office);
        if (WorkflowPart.AreSame(origin, office))
            return JsonOf(update);
        if (!WorkflowPart.CanSplit(origin, office, update) || BothReplaceSameText(versions))
            return Resolve(versions);
        var merged = versions.Any.Form is PartForm.Object or PartForm.Map
            ? (JsonNode)MergeProperties(versions)
            : MergeItems(versions);
        return WrapInExpression(merged, versions.Any);
    }

    /// <summary>Checks whether one side has removed a step to which the other has drawn an arrow.</summary>
    private static bool LosesTarget(PartVersions versions) =>
        versions is { Origin.IsStep: true }
        && (versions.Office is null) != (versions.Update is null)
        && Exits.HasNewArrowTo(versions.Any.Key, versions.Origin.Parent!, versions.Any.Parent!);

    /// <summary>
    /// Checks whether both sides replaced the same text in a list. If one replaced a with b and the other with c, a
    /// merge would give both b and c, which neither side wanted.
    /// </summary>
    private static bool BothReplaceSameText(PartVersions versions)
    {
        if (versions.Any.Form != PartForm.Texts)
            return false;
        var (origin, office, update) = versions;
        var removedByBoth = WorkflowPart.KeysOf(origin).Except(WorkflowPart.KeysOf(office, update));
        return removedByBoth.Any() && AddsText(office) && AddsText(update);

        bool AddsText(WorkflowPart? side) => WorkflowPart.KeysOf(side).Except(WorkflowPart.KeysOf(origin)).Any();
    }

    private JsonNode? Resolve(PartVersions versions)
    {
        var conflict = new PartConflict(versions, IsOrder: false);
        var side = Choose(conflict);
        var other = versions.Get(side == MergeSide.Office ? MergeSide.Update : MergeSide.Office);
        // if the chosen side inserted steps into a connection, they lead to the other side's new target
        if (
            conflict.IsExit
            && other is not null
            && Exits.InsertionAt(versions.Origin, versions.Get(side)) is { } insertion
        )
            redirections.Add((insertion, Exits.TargetsOf(other)));
        return JsonOf(versions.Get(side));
    }

    private MergeSide Choose(PartConflict conflict)
    {
        Conflicts.Add(conflict);
        return choose(conflict.Change.Path);
    }

    private JsonObject MergeProperties(PartVersions versions)
    {
        // the office's object keeps the properties that are not compared
        var merged = Outline.CopyOf(versions.Any.Value) as JsonObject ?? [];
        foreach (var key in WorkflowPart.KeysOf(versions.Office, versions.Update, versions.Origin))
        {
            var value = Merge(versions[key]);
            if (versions[key].Any.IsGroup)
                foreach (var member in PartReader.Groups[key])
                    Outline.Set(merged, member, value?[member]?.DeepClone());
            else
                Outline.Set(merged, key, value);
        }
        return merged;
    }

    private JsonArray MergeItems(PartVersions versions) =>
        [.. OrderOf(versions).Select(key => Merge(versions[key])).OfType<JsonNode>()];

    /// <summary>
    /// Follows the side that has sorted the items. An item that only the other side has stays after its predecessor.
    /// </summary>
    private List<string> OrderOf(PartVersions versions)
    {
        var (origin, office, update) = versions;
        var officeLeads = WorkflowPart.IsReordered(origin, office);
        if (officeLeads && WorkflowPart.IsReordered(origin, update) && WorkflowPart.IsReordered(office, update))
            officeLeads = Choose(new(versions, IsOrder: true)) == MergeSide.Office;
        var order = WorkflowPart.KeysOf(officeLeads ? office : update).ToList();
        var position = 0;
        foreach (var key in WorkflowPart.KeysOf(officeLeads ? update : office))
        {
            if (!order.Contains(key))
                order.Insert(position, key);
            position = order.IndexOf(key) + 1;
        }
        return order;
    }

    private static JsonNode? JsonOf(WorkflowPart? part) =>
        part switch
        {
            null => null,
            { IsGroup: true } => new JsonObject(
                part.Children.Select(member => KeyValuePair.Create(member.Key, JsonOf(member.Value)))
            ),
            _ => Outline.CopyOf(part.Json),
        };

    /// <summary>Puts a merged value into the expression in which Elsa stores that input.</summary>
    private static JsonNode WrapInExpression(JsonNode value, WorkflowPart part)
    {
        if (
            part.Input is null
            || Outline.CopyOf(part.Json) is not JsonObject wrapper
            || wrapper["expression"] is not JsonObject expression
        )
            return value;
        var isText = expression["value"]?.GetValueKind() == JsonValueKind.String;
        expression["value"] = isText ? value.ToJsonString() : value;
        return wrapper;
    }
}
