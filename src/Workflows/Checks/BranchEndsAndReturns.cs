using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds a branch of a fork that can end alone and can also return to a step before the fork.
/// After the other branches have continued, that return would start a second main path. See docs/reference/engine.md#tokens.
/// </summary>
internal sealed class BranchEndsAndReturns() : WarningCheck("branch-ends-and-returns")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var map = graph.Definition.Map;
        var forks = graph.Definition.Forks;
        foreach (var fork in graph.Definition.Nodes.Keys.Where(forks.OpensScope))
        foreach (var branch in map.Onward(fork).Distinct())
        {
            var inside = forks.NodesOfBranch(fork, branch);
            if (!inside.Any(node => graph.Definition[node] is EndNode))
                continue;
            foreach (var step in inside.Select(node => graph.Definition[node]).OfType<HumanStep>())
            foreach (
                var outcome in step.Outcomes.Where(outcome =>
                    outcome.ReturnsTo.Any(to => to == fork || (!forks.IsInside(fork, to) && map.Leads(to, fork)))
                )
            )
                yield return Warning(
                    step.Id,
                    $"outcomes[{outcome.Id}].returnsTo",
                    $"“{outcome.Label}” của bước “{step.Label}” trở lại trước chỗ tách nhánh “{graph.Definition[fork].Label}”, trong khi nhánh này có thể tự kết thúc: hồ sơ có thể chạy hai đường chính.",
                    $"The outcome “{outcome.Label.En}” of “{step.Label.En}” returns to a step before the fork "
                        + $"“{graph.Definition[fork].Label.En}”, but this branch can also end separately. The "
                        + "case could run along two main paths at once."
                );
        }
    }
}
