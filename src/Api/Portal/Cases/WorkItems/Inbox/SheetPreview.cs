using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>Chooses the rows of a sheet that would print a paper, and previews them.</summary>
internal static class SheetPreview
{
    public static bool PrintsPapers(BulkCompletionView sheet) => PrintingRows(sheet).Any();

    /// <summary>True if a row issues a numbered paper. That cannot be undone, so the sheet always previews it.</summary>
    public static bool IssuesNumbers(BulkCompletionView sheet) => PrintingRows(sheet).Any(row => row.Item!.Issues);

    /// <param name="typed">null to preview the sheet with its initial values</param>
    public static Task<StepPreview> BuildAsync(
        RowPreviews previews,
        Viewer viewer,
        BulkCompletionView sheet,
        SheetForm? typed,
        Language language
    )
    {
        var rows =
            from row in PrintingRows(sheet)
            let line = sheet.LineOf(row)
            where typed?.IsCompleted(line) ?? !line.IsAlone
            select (row.Key, typed?.BuildCompletion(line, row) ?? DefaultRequestFor(row.Item!));
        return previews.PreviewSheetAsync(viewer, rows, [.. sheet.Shared.Select(field => field.Id)], language);
    }

    /// <summary>
    /// Leaves out rows that wait for confirmation, because the second person cannot change their papers.
    /// </summary>
    private static IEnumerable<BulkCompletionRowView> PrintingRows(BulkCompletionView sheet) =>
        sheet
            .RowsInOrder.Select(row => row.Item)
            .Where(row => row is { IsOpen: true, Item: { Prints: true, ToConfirm: null } });

    private static CompleteRequest DefaultRequestFor(WorkItemView item) =>
        CompleteRequest.WithInitialValues(item.Form) with
        {
            Outcome = item.UsualOutcome,
            OnSheet = true,
        };
}
