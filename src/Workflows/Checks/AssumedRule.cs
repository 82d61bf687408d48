using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Checks;

/// <summary>Finds a rule whose current value is our own assumption. Nobody has confirmed it, but it will decide cases.</summary>
internal sealed class AssumedRule() : WarningCheck("assumed-rule")
{
    internal override bool IsAboutOfficeData => true;

    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        UnknownRule
            .RulesIn(graph)
            .Distinct()
            .Select(use => (use.Node, use.Path, Value: graph.Facts.Rule(use.Rule)))
            .Where(use => use.Value?.State == Confidence.Assumed)
            .Select(use =>
                Warning(
                    use.Node,
                    use.Path,
                    $"{DescribePlace(graph, use.Node).Vi} dùng giá trị giả định, chờ xác nhận: {use.Value!.Vi}.",
                    $"{DescribePlace(graph, use.Node).En} uses an assumed value, to be confirmed: {use.Value.En}."
                )
            );
}
