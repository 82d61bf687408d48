using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a rule id that does not exist, or a rule of the wrong kind, such as a duration where the step needs a share.
/// </summary>
internal sealed class UnknownRule() : ErrorCheck("unknown-rule")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (graph.Facts.Rules is not { } rules)
            yield break;
        foreach (var (node, path, rule) in RulesIn(graph).Where(reference => !rules.IsKnown(reference.Rule)))
            yield return Error(
                node,
                path,
                $"{DescribePlace(graph, node).Vi}: không có quy định “{rule}”.",
                $"{DescribePlace(graph, node).En}: there is no rule “{rule}”."
            );
        foreach (var (node, use) in graph.UsesOf<RuleUse>())
            if (graph.Facts.Rule(use.Id) is { } value && !use.Content.IsInstanceOfType(value.Content))
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{DescribePlace(node).Vi}: quy định “{use.Id}” có nội dung khác loại, không dùng được ở đây.",
                    $"{DescribePlace(node).En}: the rule “{use.Id}” is the wrong type for this setting."
                );
    }

    /// <summary>Every rule that a definition names.</summary>
    internal static IEnumerable<(string? Node, string Path, string Rule)> RulesIn(WorkflowGraph graph) =>
        RuleProperties(graph)
            .Where(entry => !string.IsNullOrEmpty(entry.Rule))
            .Select(entry => (entry.Node, entry.Path, entry.Rule!));

    private static IEnumerable<(string? Node, string Path, string? Rule)> RuleProperties(WorkflowGraph graph)
    {
        yield return (null, "circle.afterClose", graph.Definition.Circle?.AfterClose);
        foreach (var (index, span) in graph.Definition.Spans.Index())
        {
            yield return (null, $"spans[#{index}].rule", span.Rule);
            yield return (null, $"spans[#{index}].ladder", span.Ladder);
            yield return (null, $"spans[#{index}].extension", span.Extension);
        }
        foreach (var (index, opening) in graph.Definition.Start.Openings.Index())
        {
            yield return (null, $"start.openings[#{index}].minDays", opening.MinDays);
            yield return (null, $"start.openings[#{index}].alert.after", opening.AlertAfter);
            yield return (null, $"start.openings[#{index}].every.rule", opening.Every?.Rounds);
        }
        foreach (var step in graph.Steps)
        {
            yield return (step.Id, "deadline.rule", step.Deadline?.Rule);
            yield return (step.Id, "deadline.ladder", step.Deadline?.Ladder);
        }
        foreach (var step in graph.Steps)
        foreach (var reminder in step.Reminders)
            yield return (step.Id, $"reminders[{reminder.Id}].rule", reminder.Rule);
        foreach (var (node, use) in graph.UsesOf<RuleUse>())
            yield return (node.Id, use.Path, use.Id);
        foreach (var (node, path, paper) in graph.Papers)
        foreach (var id in paper.Grounds.Where(id => id != PrintedPaper.ByCompetence))
            yield return (node, $"{path}.grounds", id);
        foreach (var mention in graph.Mentions)
        foreach (var reference in mention.References.Where(reference => reference.IsRule))
            yield return (mention.Node, mention.Path, reference.Name);
    }
}
