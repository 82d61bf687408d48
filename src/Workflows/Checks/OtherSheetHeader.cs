using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>
/// Finds steps of one shared sheet that have different header fields.
/// The header is typed once for all rows, so it would give answers to rows that do not ask for them.
/// </summary>
internal sealed class OtherSheetHeader() : ErrorCheck("other-sheet-header")
{
    public override IEnumerable<DefinitionProblem> Find(WorkflowGraph graph)
    {
        var headersBySheet = graph
            .Facts.Sheets.Where(sheet => sheet.Procedure != graph.Definition.Id)
            .Select(sheet => sheet.Sheet)
            .GroupBy(sheet => sheet.Sheet)
            .ToDictionary(same => same.Key, same => same.First().Header);
        foreach (var step in graph.Steps)
        {
            if (
                step.Together is not { } together
                || headersBySheet.TryAdd(together.Sheet, together.Header)
                || headersBySheet[together.Sheet].ToImmutableHashSet().SetEquals(together.Header)
            )
                continue;
            yield return Error(
                step.Id,
                "together.header",
                $"{DescribePlace(step).Vi}: phần ghi một lần của phiếu chung “{together.Sheet}” phải giống các bước khác ({string.Join(", ", headersBySheet[together.Sheet])}).",
                $"{DescribePlace(step).En}: the common fields of the shared sheet “{together.Sheet}” must match those of "
                    + $"its other steps ({string.Join(", ", headersBySheet[together.Sheet])})."
            );
        }
    }
}
