using Procedures.Definitions;
using Procedures.Formats;

namespace Procedures.Checks;

/// <summary>
/// Finds a property that the program never reads, such as "requierd". Whatever it should have done does not happen.
/// That is an error if it should have kept something secret.
/// </summary>
internal sealed class UnknownProperty() : ErrorCheck("unknown-property")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        UnknownProperties
            .List(graph.Document)
            .Select(problem => JsonPaths.WithRelativePath(problem) with { Check = Id });
}
