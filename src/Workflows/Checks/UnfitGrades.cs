using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Checks;

/// <summary>
/// Finds a grade that is easier to propose than to decide, or that no body may decide under the competence table.
/// Also finds a “none applies” line that no ballot leads to, or a missing one that a ballot needs.
/// </summary>
internal sealed class UnfitGrades() : ErrorCheck("unfit-grades")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        foreach (var (node, ballot) in graph.UsesOf<BallotUse>())
        {
            if (graph.Facts.Rule(ballot.Grades)?.Content is not GradesRule grades)
                continue;
            if (graph.Facts.Rule(ballot.Threshold)?.Content is ThresholdRule { Threshold: var toDecide })
                foreach (var grade in grades.Grades)
                    if (
                        graph.Facts.Rule(grade.ToPropose)?.Content is ThresholdRule { Threshold: var toPropose }
                        && IsLower(toPropose, toDecide)
                    )
                        yield return Error(
                            node.Id,
                            ballot.Path,
                            $"{DescribePlace(node).Vi}: đề nghị “{grade.Vi}” cần ít phiếu hơn là quyết định mức đó.",
                            $"{DescribePlace(node).En}: “{grade.En}” needs fewer votes to be proposed than to be decided."
                        );
            if (
                graph.Facts.Competence?.Parties(graph.Definition.Matter, graph.Facts.Today) is { IsEmpty: false } rows
                && rows.All(row => row.Grades is not null)
            )
                foreach (
                    var grade in grades.Grades.Where(grade =>
                        grade.Id != Grade.None && !rows.Any(row => row.Grades!.Value.Contains(grade.Id))
                    )
                )
                    yield return Error(
                        node.Id,
                        ballot.Path,
                        $"{DescribePlace(node).Vi}: theo bảng thẩm quyền, không tập thể nào được quyết định “{grade.Vi}”.",
                        $"{DescribePlace(node).En}: the competence table does not allow any body to decide on “{grade.En}”."
                    );
            if (
                !ballot.AsksFirst
                && grades.Find(Grade.None) is null
                && !graph.Definition.Map.From(node.Id, Grade.None).IsEmpty
            )
                yield return Error(
                    node.Id,
                    $"outcomes[{Grade.None}]",
                    $"{DescribePlace(node).Vi}: không có mức “không áp dụng” và không có câu hỏi trước, nên kết quả này không bao giờ đến.",
                    $"{DescribePlace(node).En}: this outcome cannot occur without a “none” grade or a preliminary question."
                );
            if (
                !ballot.AsksFirst
                && grades.Find(Grade.None) is { } none
                && graph.Definition.Map.From(node.Id, Grade.None).IsEmpty
                && node is HumanStep step
                && step.Outcome(Grade.None) is not { ReturnsTo.IsEmpty: false }
            )
                yield return Error(
                    node.Id,
                    $"outcomes[{Grade.None}]",
                    $"{DescribePlace(node).Vi}: kết quả “{none.Vi}” chưa nối tới bước nào.",
                    $"{DescribePlace(node).En}: the outcome “{none.En}” is not connected."
                );
        }
    }

    /// <summary>Checks whether the share is smaller. For equal shares, "at least" is lower than "more than".</summary>
    private static bool IsLower(Threshold threshold, Threshold other)
    {
        var difference = (long)threshold.Part * other.Whole - (long)other.Part * threshold.Whole;
        return difference < 0 || difference == 0 && other.Strict && !threshold.Strict;
    }
}
