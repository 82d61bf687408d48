using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Cases.WorkItems.Inbox;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Portal.Meetings.Campaigns;

/// <summary>
/// Handles what a user types in the table of a unit's cases. The table is the shared sheet of the first step of these cases. Filled rows
/// are completed, each in its own case. The other rows stay unchanged.
/// </summary>
internal static class CampaignTableInput
{
    /// <summary>Returns the sheet that most of these cases are on, or null if the viewer has nothing to type for them.</summary>
    public static async Task<BulkCompletionView?> FindSheetAsync(
        IReadOnlyList<SubCaseView> cases,
        BulkCompletionQueries queries,
        Viewer viewer,
        Language language
    )
    {
        if (
            cases
                .Where(subCase => subCase.Sheet is not null)
                .GroupBy(subCase => subCase.Sheet)
                .MaxBy(rows => rows.Count())
                is not { } rows
            || SheetKey.Read(rows.Key) is not { } key
        )
            return null;
        var sheet = await queries.ReadAsync(
            viewer,
            key,
            [.. rows.Select(subCase => WorkItemKey.Parse(subCase.Work!, null))],
            language
        );
        // the fields shared by a whole sheet are already in each form, and have no place in the table
        return sheet with { Shared = [], Lines = [.. sheet.Lines.Select(line => line with { More = [] })] };
    }

    /// <summary>Merges what was typed into the sheet's draft. Fields that are not in the table stay unchanged.</summary>
    public static async Task SaveDraftAsync(
        BulkCompletionView sheet,
        IFormCollection form,
        SheetDrafts drafts,
        Viewer viewer
    )
    {
        var key = sheet.Sheet!.Value;
        var draft = JsonNode.Parse((await drafts.FindAsync(viewer, key))?.Data.GetRawText() ?? "{}")!.AsObject();
        foreach (var (name, value) in JsonNode.Parse(new SheetForm(sheet, form).ToDraft().GetRawText())!.AsObject())
            draft[name] = value?.DeepClone();
        await drafts.SaveAsync(viewer, key, JsonSerializer.SerializeToElement(draft), null);
    }

    /// <returns>how many were completed, and what is wrong with the others</returns>
    public static async Task<(int Saved, FormErrors Errors)> SaveAsync(
        BulkCompletionView sheet,
        IFormCollection form,
        WorkItemCommands commands,
        Viewer viewer,
        Language language
    )
    {
        var typed = new SheetForm(sheet, form);
        var saved = 0;
        var refusals = new Dictionary<int, Refusal>();
        var keys = sheet.Rows.Select(row => row.Key).ToList();
        // a row with a ticked yes/no field, such as a pilot cell, goes first, because the others are checked against it
        foreach (
            var line in sheet
                .Lines.Where(line => line is { IsOpen: true, IsAlone: false } && typed.IsFilled(line))
                .OrderByDescending(HasTickedYesNo)
        )
        foreach (var row in line.Rows.Where(row => row.IsOpen))
            if (
                (await commands.CompleteAsync(viewer, row.Key, typed.BuildCompletion(line, row))).Refusal is { } refusal
            )
                refusals[keys.IndexOf(row.Key)] = refusal;
            else
                saved++;
        return (
            saved,
            refusals.Count == 0 ? FormErrors.None : new SheetErrors(sheet, refusals, FormErrors.None, language).AtFields
        );

        bool HasTickedYesNo(BulkLineView line) =>
            sheet.Own.Any(field =>
                field.Type == FieldType.YesNo
                && form[FieldPath.Name(SheetForm.Path(line, field.Id))].LastOrDefault() == "true"
            );
    }
}
