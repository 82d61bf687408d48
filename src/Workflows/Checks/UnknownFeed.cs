using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>A workflow feeds a figure that does not exist, or counts by an outcome that it does not have. The figure would silently be wrong.</summary>
internal sealed class UnknownFeed() : ErrorCheck("unknown-feed")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        if (graph.Definition.Feeds is not { } feed)
            yield break;
        if (FigureFeed.All.All(figure => figure.Id != feed.Figure))
            yield return Error(
                null,
                "feeds.figure",
                $"Không có số liệu “{feed.Figure}”.",
                $"There is no figure “{feed.Figure}”."
            );

        var nodes = graph.Definition.Nodes.Values;
        var outcomes = graph.Steps.SelectMany(step => step.Outcomes).Select(outcome => outcome.Id);
        var resultsOfSubCases = nodes.SelectMany(node => node.Campaign?.Results ?? []).Select(result => result.Id);
        if (feed.Counts is { } counted && !outcomes.Concat(resultsOfSubCases).Contains(counted))
            yield return NoSuchOutcome("feeds.counts", counted);
        if (feed.LeavesOut is { } leftOut && nodes.OfType<FinishNode>().All(finish => finish.Result != leftOut))
            yield return NoSuchOutcome("feeds.leavesOut", leftOut);
    }

    private DefinitionProblem NoSuchOutcome(string path, string outcome) =>
        Error(
            null,
            path,
            $"Số liệu tính theo kết quả “{outcome}”, nhưng quy trình không có kết quả này.",
            $"The figure counts the outcome “{outcome}”, which this procedure does not have."
        );
}
