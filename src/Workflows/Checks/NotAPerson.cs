using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>Finds a path that must name a person of the register but holds another type.</summary>
internal sealed class NotAPerson() : ErrorCheck("not-a-person")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        graph
            .UsesOf<MemberUse>()
            .Where(entry => TypeOf(graph, entry.Use.Of) is not (null or RecordPath.Member))
            .Select(entry =>
                Error(
                    entry.Node.Id,
                    entry.Use.Path,
                    $"{DescribePlace(entry.Node).Vi}: “{entry.Use.Of}” không phải là một đảng viên.",
                    $"{DescribePlace(entry.Node).En}: “{entry.Use.Of}” does not refer to a member."
                )
            );

    /// <summary>Returns the type of a path's value. Returns null for an unknown path, which another check reports.</summary>
    internal static string? TypeOf(WorkflowGraph graph, string path)
    {
        if (SystemPaths.Find(path, graph.Facts.Known.Roles) is { } system)
            return system.Type;
        var names = path.Split('.');
        var fields = graph.Definition.Nodes.GetValueOrDefault(names[0]) is HumanStep step ? step.Fields : [];
        var found = NamedField.FindIn(fields, names.AsSpan(1));
        return found is null ? null : FieldKind.IdOf(found.Type);
    }
}
