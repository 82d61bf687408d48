using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a step that reads the form of another step which can never be completed before it.</summary>
internal sealed class UsedBeforeFilled() : WarningCheck("used-before-filled")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var mention in graph.Mentions.Where(mention => mention.Node is not null))
        foreach (var reference in mention.References.Where(reference => !reference.IsRule))
        {
            var from = reference.Name.Split('.')[0];
            if (
                from == mention.Node
                || mention.Fields.Any(field => field.Id == from)
                || !graph.Definition.Nodes.TryGetValue(from, out var node)
                || node is not HumanStep
            )
                continue;
            // A parallel branch may have been quicker, and an interrupt may have brought the case here.
            if (graph.CanReach(from, mention.Node!) || FollowsInterrupt(graph, mention.Node!))
                continue;
            var label = NamedField.LabelOf(graph.Definition, reference.Name);
            yield return Warning(
                mention.Node,
                mention.Path,
                $"“{graph.Definition[mention.Node!].Label}” dùng “{label.Vi}” trước khi bước “{node.Label}” có thể xong.",
                $"“{graph.Definition[mention.Node!].Label.En}” uses “{label.En}” before the step "
                    + $"“{node.Label.En}” has been completed."
            );
        }
    }

    private static bool FollowsInterrupt(WorkflowGraph graph, string node) =>
        graph.EntryNodes.Skip(1).Any(target => target == node || graph.CanReach(target, node));
}
