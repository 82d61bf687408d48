using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds a node at which parallel paths meet without a join. It would run once for each path, and not wait for the others.</summary>
internal sealed class MissingJoin() : ErrorCheck("missing-join")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph) =>
        from id in graph.Parallels.SelectMany(paths => paths.Meetings).Distinct()
        let label = graph.Definition[id].Label
        select Error(
            id,
            "",
            $"Các nhánh song song gặp nhau ở “{label.Vi}” mà không gộp lại, nên bước này không chờ đủ các nhánh. Đề nghị chèn chỗ gộp trước bước này.",
            $"Parallel paths meet at “{label.En}” without a join, so it would not wait for all of them. Insert a join before it."
        );
}
