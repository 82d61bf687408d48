using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Publishing;

/// <summary>One difference between two versions, as a sentence for whoever publishes.</summary>
/// <param name="Node">the step it is about; null: the procedure itself</param>
public sealed record DefinitionChange(string? Node, Text Sentence)
{
    /// <summary>Where it is, by ids: "steps/cv/fields/cvDate/required" or "procedure/spans/decide".</summary>
    public string Path { get; init; } = "";

    /// <summary>It changes only a name, a help text or an example, and not what a case does.</summary>
    public bool IsWording { get; init; }

    /// <summary>Checks whether it is at this path, inside it, or replaces something that contains it.</summary>
    public bool Touches(string path) => ChangePaths.Overlap(Path, path);
}

internal static class ChangePaths
{
    public static bool Overlap(string first, string second) => Contains(first, second) || Contains(second, first);

    public static bool Contains(string outer, string inner) =>
        $"{inner}/".StartsWith($"{outer}/", StringComparison.Ordinal);
}

/// <summary>
/// Describes the changes of a new version in words: "Bước 3 “Thẩm định hồ sơ”: hạn 10 thay vì 15 ngày làm việc".
/// The position of a step on the canvas and the order in which steps are stored do not count as changes.
/// </summary>
public static class DefinitionChanges
{
    /// <param name="on">the day whose rule values the sentences name</param>
    /// <param name="roles">the posts that the sentences name; null for the shipped posts</param>
    public static ImmutableArray<DefinitionChange> Between(
        WorkflowDocument before,
        WorkflowDocument after,
        RuleBook rules,
        DateOnly on,
        string? province = null,
        Roles? roles = null
    ) => Between(before, after, new ChangeContext(rules, on, province, roles ?? Roles.Shipped));

    public static ImmutableArray<DefinitionChange> Between(
        WorkflowDocument before,
        WorkflowDocument after,
        ChangeContext context
    ) => Describe(Find(before, after), after.ToDefinition(), context);

    /// <summary>Returns the paths of the changes, without describing them. Only equal workflows have none.</summary>
    public static ImmutableArray<string> PathsBetween(WorkflowDocument before, WorkflowDocument after) =>
        [.. Find(before, after).Select(change => change.Path)];

    /// <summary>Lists the changes of the procedure first, then those of its steps in reading order, then removed steps.</summary>
    internal static ImmutableArray<DefinitionChange> Describe(
        IEnumerable<PartChange> changes,
        Definition after,
        ChangeContext context
    )
    {
        var steps = after
            .Layout.Phases.SelectMany(phase => phase.Steps)
            .Select(step => step.Id)
            .Prepend(after.First)
            .ToList();
        return
        [
            .. changes
                .OrderBy(change => PositionOf(change.Part.Step))
                .Select(change => new DefinitionChange(
                    change.Part.Step?.Key,
                    ChangeWords.InBothLanguages(context, words => words.DescribeAsSentence(change))
                )
                {
                    Path = change.Path,
                    IsWording = change.IsWording,
                }),
        ];

        int PositionOf(WorkflowPart? step)
        {
            if (step is null)
                return -1;
            return steps.Contains(step.Key) ? steps.IndexOf(step.Key) : steps.Count;
        }
    }

    private static IEnumerable<PartChange> Find(WorkflowDocument before, WorkflowDocument after) =>
        PartChange.Between(PartReader.Read(before), PartReader.Read(after));
}
