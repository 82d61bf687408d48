using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Finds a meeting whose agenda is a shared sheet that no step uses. The agenda would always be empty.</summary>
internal sealed class AgendaWithoutWork() : WarningCheck("agenda-without-work")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        // without the published procedures we cannot know which steps use a sheet
        if (graph.Facts.Sheets.Count == 0)
            yield break;
        var sheets = graph
            .Facts.Sheets.Select(sheet => sheet.Sheet.Sheet)
            .Concat(graph.Steps.Select(step => step.Together?.Sheet))
            .ToHashSet();
        foreach (var step in graph.Steps.Where(step => step.Agenda is { } agenda && !sheets.Contains(agenda)))
            yield return Warning(
                step.Id,
                "lines",
                $"{DescribePlace(step).Vi}: không bước nào nằm trên phiếu chung “{step.Agenda}”.",
                $"{DescribePlace(step).En}: no step uses the shared sheet “{step.Agenda}”."
            );
    }
}
