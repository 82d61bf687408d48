using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Host.Endpoints.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Papers.Signing;

/// <summary>Whether a paper is in force, and its signed PDF files.</summary>
internal static class SignedFileEndpoints
{
    public static void MapSignedFiles(this IEndpointRouteBuilder routes)
    {
        var api = routes
            .MapGroup("/api/cases/{id}/papers/{paper}")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Signing papers");
        api.MapGet("status", GetStatus).Describe("GetPaperStatus", "Get a paper's validity and signers");
        api.MapPost("signed", Upload)
            .Describe("UploadSignedPaper", "Verify and store a signed PDF")
            .WithMetadata(new RequestSizeLimitAttribute(SignedFiles.MaxBytes))
            .Accepts<Stream>("application/pdf", "application/octet-stream");
        api.MapGet("signed/{file}", Download).Describe("DownloadSignedPaper", "Download the original signed PDF");
        api.MapPost("signed/{file}/accept", Accept).Describe("AcceptSignedPaper", "Accept an unconfirmed signed PDF");
        routes
            .MapGet("/cases/{id}/papers/{paper}/signed/{file}", Download)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
    }

    private static async Task<Results<Ok<PaperStatusView>, ProblemHttpResult>> GetStatus(
        string id,
        string paper,
        Caller caller,
        PaperStatusQueries queries
    ) =>
        CaseEndpoints.ParseId(id) is { } @case
        && await queries.FindAsync(caller.Viewer, @case, paper, caller.Language) is { } view
            ? TypedResults.Ok(view)
            : caller.Refuse(Refusals.NotFound);

    /// <summary>Send the PDF file as the body.</summary>
    private static async Task<Results<Ok<PaperStatusView>, ProblemHttpResult>> Upload(
        string id,
        string paper,
        Caller caller,
        SignedFiles files,
        PaperStatusQueries queries
    )
    {
        var refusal = CaseEndpoints.ParseId(id) is { } @case
            ? await files.UploadAsync(caller.Viewer, @case, paper, caller.Http.Request.Body)
            : Refusals.NotFound;
        return refusal is null ? await GetStatus(id, paper, caller, queries) : caller.Refuse(refusal);
    }

    /// <summary>Only the paper's signer may accept a file.</summary>
    private static async Task<Results<Ok<PaperStatusView>, ProblemHttpResult>> Accept(
        string id,
        string paper,
        string file,
        AcceptSignedFileRequest request,
        Caller caller,
        SignedFiles files,
        PaperStatusQueries queries
    )
    {
        var refusal = CaseEndpoints.ParseId(id) is { } @case
            ? await files.AcceptAsync(caller.Viewer, @case, paper, file, request.Reason)
            : Refusals.NotFound;
        return refusal is null ? await GetStatus(id, paper, caller, queries) : caller.Refuse(refusal);
    }

    private static async Task<IResult> Download(
        string id,
        string paper,
        string file,
        Caller caller,
        SignedFiles files
    ) =>
        CaseEndpoints.ParseId(id) is { } @case
        && await files.FindSignedAsync(caller.Viewer, @case, paper, file) is { } pdf
            ? PaperFiles.Download(caller.Http, pdf)
            : PaperFileEndpoints.NotFound(caller.Http);
}
