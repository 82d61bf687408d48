using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Looks for one kind of mistake in a workflow. Each check has its own file, and is tested with a good and a bad example in
/// tests/Examples/checks. The designer also runs some checks in the browser (src/Designer/checks).
/// </summary>
public abstract class DefinitionCheck
{
    private protected DefinitionCheck() { }

    /// <summary>The check's id, in ASCII kebab-case. Every problem that the check finds carries it. It never changes.</summary>
    public abstract string Id { get; }

    /// <summary>
    /// True if the check is about the office's data, such as vacant posts. Editing the workflow cannot fix that.
    /// </summary>
    internal virtual bool IsAboutOfficeData => false;

    /// <summary>Returns all problems of this kind. Never throws for a definition that could be read, however broken it is.</summary>
    public abstract IEnumerable<DefinitionProblem> Find(WorkflowGraph graph);

    // A path names the items of a list by their id, "outcomes[back].returnsTo", or by their number, "who[#0].role"; see JsonPaths.
    private protected DefinitionProblem Error(string? node, string path, string vi, string en) =>
        DefinitionProblem.Error(path, vi, en) with
        {
            Node = node,
            Check = Id,
        };

    private protected DefinitionProblem Warning(string? node, string path, string vi, string en) =>
        DefinitionProblem.Warning(path, vi, en) with
        {
            Node = node,
            Check = Id,
        };

    /// <summary>Names the location of a problem, for the start of a sentence: "Bước “Thẩm định”".</summary>
    private protected static Text DescribePlace(WorkflowGraph graph, string? node) =>
        node is not null && graph.Definition.Nodes.TryGetValue(node, out var found)
            ? DescribePlace(found)
            : new("Phần chung", "The procedure");

    private protected static Text DescribePlace(Node node) => new($"Bước “{node.Label.Vi}”", $"Step “{node.Label.En}”");
}

/// <summary>A check that can report errors, which block publishing. It may also report warnings.</summary>
internal abstract class ErrorCheck(string id) : DefinitionCheck
{
    public sealed override string Id => id;
}

/// <summary>A check that reports only warnings. It is skipped when the caller asks only for errors.</summary>
internal abstract class WarningCheck(string id) : DefinitionCheck
{
    public sealed override string Id => id;
}
