using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases.WorkItems;

/// <summary>The papers of a work item, before it is completed.</summary>
internal static class PreviewEndpoints
{
    /// <param name="Passages">the paragraphs that the office can edit</param>
    public sealed record PreviewedPaperView(string Name, string Html, IReadOnlyList<FreePassage> Passages)
    {
        /// <summary>The unfilled blanks. Empty until the draft is ready.</summary>
        public IReadOnlyList<PaperBlank> Blanks { get; init; } = [];
    }

    /// <param name="Ready">the draft is ready to submit. If not, the papers show dotted lines for missing values</param>
    public sealed record StepPreviewView(IReadOnlyList<PreviewedPaperView> Papers, bool Ready);

    public static void MapPreview(this RouteGroupBuilder items) =>
        items
            .MapGet("{id}/preview", Preview)
            .Describe("PreviewWorkItem", "Preview your draft's papers, with their editable passages and blanks");

    /// <summary>
    /// Previews the papers for your draft, or for the unedited form, with their editable passages and blanks.
    /// </summary>
    /// <param name="outcome">previews the papers for a different outcome</param>
    private static async Task<Results<Ok<StepPreviewView>, ProblemHttpResult>> Preview(
        string id,
        string? outcome,
        Caller caller,
        WorkItemQueries work,
        WorkItemCommands commands,
        StepPreviews previews
    )
    {
        if (
            !WorkItemKey.TryParse(id, out var key)
            || await work.WorkItemAsync(caller.Viewer, key, caller.Language) is not { } item
        )
            return caller.Refuse(Refusals.NotFound);
        if (!item.Mine)
            return caller.Refuse(item.State is "done" or "closed" ? Refusal.AlreadyDone : Refusal.NotYours);

        var form = await commands.RequestFromDraftAsync(caller.Viewer, key)
            ?? CompleteRequest.WithInitialValues(item.Form);
        var request = form with { Outcome = outcome ?? form.Outcome ?? item.UsualOutcome };
        var preview = await previews.PreviewAsync(caller.Viewer, key, request, caller.Language);
        var papers = preview.Papers.Select(paper => new PreviewedPaperView(
            paper.Printed.Paper.Name,
            paper.Printed.Html,
            [.. paper.Passages]
        )
        {
            Blanks = paper.Blanks,
        });
        return TypedResults.Ok(new StepPreviewView([.. papers], Ready: preview.Refusal is null));
    }
}
