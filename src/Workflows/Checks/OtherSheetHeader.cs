using System.Collections.Immutable;
using Procedures.Definitions;

namespace Procedures.Checks;

/// <summary>Steps of one shared sheet that ask for different things once: whoever fills it in would answer for rows that were never asked.</summary>
internal sealed class OtherSheetHeader : DefinitionCheck
{
    public override string Id => "other-sheet-header";

    public override IEnumerable<DefinitionProblem> Find(Drawing drawing)
    {
        var header = drawing
            .Facts.Sheets.Where(sheet => sheet.Procedure != drawing.Definition.Id)
            .Select(sheet => sheet.Sheet)
            .GroupBy(sheet => sheet.Sheet)
            .ToDictionary(same => same.Key, same => same.First().Header);
        foreach (var step in drawing.Steps)
        {
            if (
                step.Together is not { } together
                || header.TryAdd(together.Sheet, together.Header)
                || header[together.Sheet].ToImmutableHashSet().SetEquals(together.Header)
            )
                continue;
            yield return Error(
                step.Id,
                "together.header",
                $"{At(step).Vi}: phần ghi một lần của phiếu chung “{together.Sheet}” phải giống các bước khác ({string.Join(", ", header[together.Sheet])}).",
                $"{At(step).En}: what is typed once on the shared sheet “{together.Sheet}” must be the same as at its other steps ({string.Join(", ", header[together.Sheet])})."
            );
        }
    }
}
