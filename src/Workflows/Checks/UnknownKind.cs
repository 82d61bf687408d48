using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A step of a kind that this product does not run.</summary>
internal sealed class UnknownKind() : ErrorCheck("unknown-kind")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .Definition.Nodes.Values.OfType<UnknownNode>()
            .Select(node =>
                Error(
                    node.Id,
                    "type",
                    $"Bước “{node.Label}” thuộc loại “{node.Type[(node.Type.LastIndexOf('.') + 1)..]}” không chạy được ở đây.",
                    $"The step “{node.Label.En}” has an unsupported type, “{node.Type}”."
                )
            );
}
