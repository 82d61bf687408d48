using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>
/// Reports what could not be read in the file: broken lines, missing properties, wrong values, duplicate step ids.
/// </summary>
internal sealed class Unreadable() : ErrorCheck("unreadable")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .Document.Problems
            // An unknown kind and a script have their own checks.
            .Where(problem => problem.Check is null && JsonPaths.WithRelativePath(problem).Path != "type")
            .Select(problem => JsonPaths.WithRelativePath(problem) with { Check = Id, Severity = SeverityOf(problem) });

    /// <summary>A step's field of an unknown type is read as a text. Earlier releases published such files, so it blocks nothing.</summary>
    private static Severity SeverityOf(DefinitionProblem problem) =>
        problem.Node is not null && problem.Path.EndsWith("].type", StringComparison.Ordinal)
            ? Severity.Warning
            : problem.Severity;
}
