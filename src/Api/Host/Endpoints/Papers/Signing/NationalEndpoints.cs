using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Papers.Issuing;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Papers.Signing.National;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Papers.Signing;

/// <summary>A draft is sent to the national system as Word, and comes back as a signed PDF with its number and date.</summary>
internal static class NationalEndpoints
{
    /// <summary>The paper is either issued or pending, so one of the two properties is null.</summary>
    public sealed record TakenBackPaper(NumberedPaperView? Issued, NationalPaperView? Waiting);

    public static void MapNationalIssuing(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Signing papers");
        var work = api.MapGroup("work-items/{id}/national");
        work.MapGet("", Read).Describe("GetNationalPaper", "Get the status of a paper issued in the national system");
        work.MapPost("draft", StoreDraft).Describe("HandOutDraft", "Save the draft without a number or date");
        work.MapGet("word", DownloadDraft).Describe("DownloadDraftAsWord", "Download the saved draft as a Word file");
        work.MapPost("signed", UploadSigned)
            .Describe("TakeBackSignedPaper", "Verify the signed PDF and issue the paper if it matches the draft")
            .WithMetadata(new RequestSizeLimitAttribute(SignedFiles.MaxBytes))
            .Accepts<Stream>("application/pdf", "application/octet-stream");
        work.MapPost("issue", Issue)
            .Describe("IssueAcceptedPaper", "Issue a paper after its differences have been accepted");
        api.MapGet("signing/drafts/{id}/signed", DownloadDiffering)
            .Describe("DownloadDifferingPaper", "Download the signed PDF awaiting your review");

        var pages = routes.MapGroup("").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        pages.MapGet("/work-items/{id}/national/word", DownloadDraft);
        pages.MapGet("/signing/drafts/{id}/signed", DownloadDiffering);
    }

    private static async Task<Results<Ok<NationalPaperView>, ProblemHttpResult>> Read(
        string id,
        Caller caller,
        NationalQueries queries
    ) => caller.OkOrNotFound(await queries.ReadAsync(caller.Viewer, id, caller.Language));

    /// <summary>Stores the draft from the step's saved form.</summary>
    private static async Task<Results<Ok<NationalPaperView>, ProblemHttpResult>> StoreDraft(
        string id,
        Caller caller,
        NationalDrafts drafts,
        NationalQueries queries
    ) =>
        await drafts.HandOutAsync(caller.Viewer, id) is { } refusal
            ? caller.Refuse(refusal)
            : await Read(id, caller, queries);

    private static async Task<IResult> DownloadDraft(string id, Caller caller, NationalQueries queries) =>
        await queries.ReadAsync(caller.Viewer, id, Language.Vietnamese) is { Html: { } html } view
            ? PaperFiles.DownloadExact(caller.Http, $"Dự thảo {view.Name} {view.CaseNumber}", [new(html)])
            : PaperFileEndpoints.NotFound(caller.Http);

    /// <summary>
    /// Send the PDF as the body. The response contains either <c>issued</c>, or <c>waiting</c> with the differences in
    /// the text. A <c>number</c> or <c>date</c> that does not match the paper's heading is refused with <c>invalid</c>.
    /// </summary>
    private static async Task<Results<Ok<TakenBackPaper>, ProblemHttpResult>> UploadSigned(
        string id,
        string? number,
        DateOnly? date,
        Caller caller,
        NationalReturns returns,
        NationalQueries queries,
        IssueQueries issued
    )
    {
        var refusal = await returns.ReceiveSignedAsync(caller.Viewer, id, new(number, date), caller.Http.Request.Body);
        return await RespondAsync(refusal, id, caller, queries, issued);
    }

    /// <summary>
    /// Issues the pending file after <c>POST /api/signing/approve</c> has accepted it with a <c>reason</c>. If
    /// <c>mayAccept</c> is true, give the <c>reason</c> here.
    /// </summary>
    private static async Task<Results<Ok<TakenBackPaper>, ProblemHttpResult>> Issue(
        string id,
        TakeBackPaperRequest request,
        Caller caller,
        NationalReturns returns,
        NationalQueries queries,
        IssueQueries issued
    )
    {
        var refusal = await returns.ReceiveSignedAsync(caller.Viewer, id, request, upload: null);
        return await RespondAsync(refusal, id, caller, queries, issued);
    }

    private static async Task<IResult> DownloadDiffering(string id, Caller caller, ApprovalQueries queries) =>
        await queries.SignedFileAsync(caller.Viewer, id) is { } pdf
            ? PaperFiles.Download(caller.Http, pdf)
            : PaperFileEndpoints.NotFound(caller.Http);

    private static async Task<Results<Ok<TakenBackPaper>, ProblemHttpResult>> RespondAsync(
        Refusal? refusal,
        string id,
        Caller caller,
        NationalQueries queries,
        IssueQueries issued
    )
    {
        if (refusal is not null)
            return caller.Refuse(refusal);
        var papers = await issued.IssuedAsync(caller.Viewer, [WorkItemKey.Parse(id, null)], caller.Language);
        return TypedResults.Ok(
            papers.Items is [var paper, ..]
                ? new TakenBackPaper(paper, Waiting: null)
                : new TakenBackPaper(Issued: null, await queries.ReadAsync(caller.Viewer, id, caller.Language))
        );
    }
}
