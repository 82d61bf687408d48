using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// Finds conflicts with the competence table: a committee votes although it has no part in the matter, a decision is issued without a vote
/// of the competent body, or the table does not know the workflow's matter.
/// </summary>
internal sealed class BodyNotCompetent() : ErrorCheck("body-not-competent")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var definition = graph.Definition;
        if (graph.Facts.Competence is not { } table)
            yield break;
        var parties = table.Parties(definition.Matter, graph.Facts.Today);
        if (parties.IsEmpty)
        {
            if (UsesCompetenceTable(graph))
                yield return Error(
                    null,
                    "matter",
                    "Quy trình có bước theo cấp đề nghị hoặc cấp quyết định. Đề nghị chọn việc mà bảng thẩm quyền hôm nay có nêu.",
                    "Some steps depend on who proposes or decides. Choose a matter from the current competence table."
                );
            yield break;
        }
        foreach (var (node, use) in graph.Uses)
            if (use is BodyUse { Of: var body } && !ProposesOrDecides(body))
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{DescribePlace(node).Vi}: theo bảng thẩm quyền, {graph.Facts.Known.Bodies.NameOf(body.Kind).ToLowerInvariant()} ở cấp này không đề nghị và không quyết định trong quy trình này ({parties[0].Basis}).",
                    $"{DescribePlace(node).En}: under the competence table, the "
                        + $"{graph.Facts.Known.Bodies.LabelOf(body.Kind).En.ToLowerInvariant()} at this level "
                        + $"cannot propose or decide in this procedure ({parties[0].Basis})."
                );
            else if (
                use is MatterUse { Of: { CompetentAs: null } voters }
                && ProposesOrDecides(voters)
                && !parties.Any(row => row.IsByGrade && row.Bodies.Contains((voters.Of ?? Places.Cell, voters.Kind)))
            )
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{DescribePlace(node).Vi} lấy tỷ lệ theo bảng thẩm quyền, nhưng tập thể biểu quyết không lấy theo bảng.",
                    $"{DescribePlace(node).En} takes its threshold from the competence table, but not its voting body."
                );
            else if (use is DecisionUse && !IsDecided(graph, node.Id))
                yield return Error(
                    node.Id,
                    use.Path,
                    $"{DescribePlace(node).Vi} ban hành quyết định, nhưng có đường tới đây mà tập thể có thẩm quyền chưa biểu quyết đạt.",
                    $"{DescribePlace(node).En} issues a decision, but can be reached without a successful vote by the competent body."
                );

        bool ProposesOrDecides(VotingBody body) =>
            body
                is not {
                    Kind: VotingBody.FullCommittee or VotingBody.StandingCommittee or VotingBody.InspectionCommission,
                    Of: { } of
                }
            || parties.Any(row => row.Bodies.Contains((of, body.Kind)));
    }

    /// <summary>Checks whether a case would use the competence table to find a post, a body, a place or the issuer of a paper.</summary>
    private static bool UsesCompetenceTable(WorkflowGraph graph) =>
        graph.Uses.Any(use => use.Use is MatterUse or PlaceUse { Word: Places.Proposer or Places.Decider })
        || UnknownRoleOrPlace.PostsIn(graph).Any(entry => entry.Who.Of is Places.Proposer or Places.Decider)
        || graph.Papers.Any(entry => entry.Paper.Issuer is Places.Proposer or Places.Decider);

    /// <summary>Checks whether every path from the start to the paper passes a successful vote of the deciding body.</summary>
    private static bool IsDecided(WorkflowGraph graph, string issuingStep)
    {
        return !Reach.Search([graph.Definition.First], NextWithoutDecision).Contains(issuingStep);

        IEnumerable<string> NextWithoutDecision(string node) =>
            graph.Definition[node] is HumanStep { DecidesWith: { } outcome }
                ? graph.Next(node).Except(graph.Definition.Map.From(node, outcome).Select(line => line.To))
                : graph.Next(node);
    }
}
