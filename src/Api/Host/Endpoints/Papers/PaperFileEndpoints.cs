using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.Previews;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Host.Endpoints.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Cases.WorkItems.Steps;
using Procedures.Api.Portal.Rules;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Papers;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>Downloads any paper as a Word or PDF file. Whoever may see a paper on a page may download it.</summary>
internal static class PaperFileEndpoints
{
    public static void MapPaperFiles(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api/cases/{id}").RequireAuthorization(Policies.SignedIn).WithTags("Papers");
        api.MapGet("papers/{paper}/word", DownloadWord)
            .Describe("DownloadPaperAsWord", "Download a paper as a Word file");
        api.MapGet("papers/{paper}/pdf", DownloadPdf)
            .WithMetadata(PaperFormat.Pdf)
            .Describe("DownloadPaperAsPdf", "Download a paper as a PDF");
        api.MapGet("pdf", DownloadCaseFile)
            .Describe("DownloadCaseFile", "Download all of a case's papers as a PDF with a table of contents");

        var pages = routes.MapGroup("").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        pages.MapGet("/cases/{id}/pdf", DownloadCaseFile);
        pages.MapGet("/cases/{id}/papers/{paper}/word", DownloadWord);
        pages.MapGet("/cases/{id}/papers/{paper}/pdf", DownloadPdf).WithMetadata(PaperFormat.Pdf);
        pages.MapGet("/work-items/{id}/preview/word", DownloadDraft);
        pages.MapGet("/work-items/{id}/preview/pdf", DownloadDraft).WithMetadata(PaperFormat.Pdf);
        pages.MapGet("/work-items/{id}/pack/word", DownloadMeetingPack);
        pages.MapGet("/work-items/{id}/pack/pdf", DownloadMeetingPack).WithMetadata(PaperFormat.Pdf);

        var templates = pages.MapGroup("/rules/template").RequireAuthorization(Policies.Rules);
        templates.MapPost("word", DownloadTemplatePreview);
        templates.MapPost("pdf", DownloadTemplatePreview).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<IResult> DownloadWord(string id, string paper, Caller caller, PaperQueries papers) =>
        CaseEndpoints.ParseId(id) is { } @case
        && await papers.FindAsync(caller.Viewer, @case, paper, caller.Language) is { } printed
            ? Download(caller, printed)
            : NotFound(caller.Http);

    /// <summary>A corrected paper has a notice, and ends with its corrections.</summary>
    /// <param name="toSign"><c>true</c> returns the file that a signature must cover, which never has a notice</param>
    private static async Task<IResult> DownloadPdf(
        string id,
        string paper,
        bool? toSign,
        Caller caller,
        PaperQueries papers,
        SigningOriginals signing
    )
    {
        if (
            CaseEndpoints.ParseId(id) is not { } @case
            || await papers.FindAsync(caller.Viewer, @case, paper, caller.Language) is not { } printed
        )
            return NotFound(caller.Http);
        var isAsIssued = toSign == true || printed.Notices.Count == 0;
        return isAsIssued && await signing.OriginalAsync(caller.Viewer, @case, paper) is { } original
            ? PaperFiles.Download(caller.Http, original)
            : Download(caller, printed);
    }

    private static FileStreamHttpResult Download(Caller caller, PrintedPaperView printed) =>
        PaperFiles.Download(
            caller.Http,
            printed.FileName,
            [.. printed.WithCorrections().Select(part => part.ForFile())]
        );

    /// <summary>Returns 404 if the case has no papers that you can access.</summary>
    private static async Task<IResult> DownloadCaseFile(string id, Caller caller, PaperPdfs pdfs) =>
        CaseEndpoints.ParseId(id) is { } @case && await pdfs.CaseFileAsync(caller.Viewer, @case) is { } file
            ? PaperFiles.Download(caller.Http, file)
            : NotFound(caller.Http);

    internal static IResult NotFound(HttpContext http) =>
        http.IsApi() ? Problems.Create(Refusals.NotFound, http) : TypedResults.NotFound();

    /// <summary>Returns the papers that a step would issue with the values typed so far.</summary>
    private static async Task<IResult> DownloadDraft(
        string id,
        Caller caller,
        StepPreviews previews,
        WorkItemCommands commands
    )
    {
        if (
            !WorkItemKey.TryParse(id, out var key)
            || await commands.RequestFromDraftAsync(caller.Viewer, key) is not { } draft
        )
            return TypedResults.NotFound();
        var preview = await previews.PreviewAsync(caller.Viewer, key, draft, caller.Language);
        var printed = preview.Papers.Select(paper => paper.Printed).ToList();
        return preview.Refusal is not null || printed.Count == 0
            ? TypedResults.NotFound()
            : PaperFiles.Download(caller.Http, printed[0].FileName, [.. printed.Select(paper => paper.ForFile())]);
    }

    /// <summary>Returns the printed pack that is taken to a meeting.</summary>
    private static async Task<IResult> DownloadMeetingPack(string id, Caller caller, WorkItemQueries work)
    {
        if (
            !WorkItemKey.TryParse(id, out var key)
            || await work.WorkItemAsync(caller.Viewer, key, Language.Vietnamese) is not { } item
            || !MeetingPack.IsFor(item)
        )
            return TypedResults.NotFound();
        return await PaperFiles.DownloadAsync<MeetingPack>(
            caller.Http,
            $"{item.Step.Name} {item.Case.Organisation.Name}",
            new() { [nameof(MeetingPack.Item)] = item }
        );
    }

    /// <summary>
    /// Returns a preview of a template that is being edited.
    /// If the template has mistakes, there is no file and the page stays unchanged.
    /// </summary>
    private static async Task<IResult> DownloadTemplatePreview(
        IFormCollection form,
        string? key,
        Caller caller,
        TemplatePreviews previews
    )
    {
        var text = form[FieldPath.Name(FieldPath.Under(OverrideSheet.Prefix, TemplateKind.Html))].ToString();
        var preview = await previews.PreviewAsync(
            caller.Viewer,
            key,
            text,
            CaseEndpoints.ParseId(form["on"].ToString()),
            caller.Language,
            caller.Aborted
        );
        return preview.Html is { } html
            ? PaperFiles.Download(caller.Http, key is null ? "" : previews.NameOf(key, caller.Language), [new(html)])
            : TypedResults.NoContent();
    }
}
