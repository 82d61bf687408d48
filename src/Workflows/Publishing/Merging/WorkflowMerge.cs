using Procedures.Definitions;

namespace Procedures.Publishing;

public enum MergeSide
{
    Update,
    Office,
}

/// <summary>A place that the office and the update have changed in different ways. Each side's value is given in words.</summary>
/// <param name="Path">identifies the conflict; see <see cref="DefinitionChange.Path"/></param>
/// <param name="Before">the value in the origin; null if there is nothing to say about it</param>
public sealed record MergeConflict(string Path, Text Place, Text Update, Text Office, Text? Before);

/// <summary>
/// Combines an office's workflow with a shipped update of the version from which it came. Steps, fields, outcomes and connections
/// are matched by their ids. Changes that do not touch each other are all kept.
/// </summary>
public sealed class WorkflowMerge
{
    private readonly WorkflowDocument office;
    private readonly WorkflowDocument update;
    private readonly ChangeContext context;
    private readonly PartVersions workflows;
    private readonly List<PartConflict> conflicts;

    /// <param name="origin">null if the two have no common origin; every part that both have with different values is
    /// then a conflict</param>
    public WorkflowMerge(
        WorkflowDocument? origin,
        WorkflowDocument office,
        WorkflowDocument update,
        ChangeContext context
    )
    {
        this.office = office;
        this.update = update;
        this.context = context;
        workflows = new(
            origin is null ? null : PartReader.Read(origin),
            PartReader.Read(office),
            PartReader.Read(update)
        );
        var trial = new PartMerge(_ => MergeSide.Update);
        trial.Run(workflows);
        conflicts = trial.Conflicts;
    }

    public ImmutableArray<MergeConflict> Conflicts => [.. conflicts.Select(Describe)];

    /// <summary>Describes the changes of one side that need no choice.</summary>
    public ImmutableArray<DefinitionChange> ChangesOf(MergeSide side)
    {
        var changes = PartChange.Between(workflows.Origin, workflows.Get(side));
        var nonConflicting = changes.Where(change =>
            !conflicts.Any(conflict => ChangePaths.Contains(conflict.Change.Path, change.Path))
        );
        return DefinitionChanges.Describe(
            nonConflicting,
            (side == MergeSide.Office ? office : update).ToDefinition(),
            context
        );
    }

    /// <summary>Returns the merged workflow. It has the id and number of the office's version.</summary>
    /// <param name="choose">decides the conflict with a given path</param>
    public WorkflowDocument Merge(Func<string, MergeSide> choose)
    {
        var merged = Outline.ToDocument(new PartMerge(choose).Run(workflows), office);
        MergedLayout.Apply(merged.Json, office.Json, update.Json);
        return merged;
    }

    private MergeConflict Describe(PartConflict conflict)
    {
        var origin = conflict.Versions.Origin;
        var hasOneValue = origin is not null && !IsAboutItem(conflict);
        return new(
            conflict.Change.Path,
            ChangeWords.InBothLanguages(context, words => words.DescribeLocation(conflict.Change)),
            DescribeChoice(conflict, MergeSide.Update),
            DescribeChoice(conflict, MergeSide.Office),
            hasOneValue
                ? ChangeWords.InBothLanguages(context, words =>
                    words.DescribeValues(origin, conflict.Versions.Office).First
                )
                : null
        );
    }

    /// <summary>Checks whether the conflict is about a whole step, field or the like, and not about one setting.</summary>
    private static bool IsAboutItem(PartConflict conflict) =>
        !conflict.IsOrder && conflict.Versions.Any.Parent?.Form == PartForm.Items;

    private Text DescribeChoice(PartConflict conflict, MergeSide side)
    {
        var origin = conflict.Versions.Origin;
        var chosen = conflict.Versions.Get(side);
        var other = conflict.Versions.Get(side == MergeSide.Office ? MergeSide.Update : MergeSide.Office);
        if (IsAboutItem(conflict) && chosen is null)
            return new("bỏ đi", "remove it");
        if (IsAboutItem(conflict) && other is null)
            return DescribeKeeping([.. PartChange.Between(origin, chosen)]);
        var value = ChangeWords.InBothLanguages(context, words => words.DescribeValues(chosen, other).First);
        if (!conflict.IsExit || other is null || Exits.InsertionAt(origin, chosen) is null)
            return value;
        var next = ChangeWords.InBothLanguages(context, words =>
            words.StepNames(other.Workflow, Exits.TargetsOf(other))
        );
        return new($"{value.Vi}, rồi đến {next.Vi}", $"{value.En}, and then {next.En}");
    }

    private Text DescribeKeeping(PartChange[] changes)
    {
        if (changes is [])
            return new("giữ lại, vì có đường nối mới dẫn tới", "keep it, because a new connection leads to it");
        var details = ChangeWords.InBothLanguages(context, words =>
            string.Join("; ", changes.Select(words.DescribeAsPhrase))
        );
        return new($"giữ lại ({details.Vi})", $"keep it ({details.En})");
    }
}
