using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Papers.Issuing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>Many papers are numbered together, and printed as one file.</summary>
internal static class IssueEndpoints
{
    /// <param name="Items">work item IDs, in numbering order</param>
    /// <param name="Date">the default is today</param>
    public sealed record IssuePapersRequest([Required] IReadOnlyList<string>? Items, DateOnly? Date);

    public static void MapIssuing(this IEndpointRouteBuilder routes)
    {
        var papers = routes.MapGroup("/api/papers").RequireAuthorization(Policies.SignedIn).WithTags("Papers");
        papers.MapGet("issue", ListWaiting).Describe("ListPapersToIssue", "List the papers you need to issue");
        papers.MapPost("issue", Issue).Describe("IssuePapers", "Number and issue several papers in one transaction");
        papers
            .MapGet("issued/pdf", DownloadPdf)
            .Describe("DownloadIssuedPapers", "Download papers issued together as one PDF");
        routes
            .MapGet("/papers/issued/pdf", DownloadPdf)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
    }

    private static async Task<Ok<WaitingPapersView>> ListWaiting(
        [FromQuery(Name = "case")] Guid[]? cases,
        Caller caller,
        IssueQueries queries
    ) => TypedResults.Ok(await queries.WaitingAsync(caller.Viewer, cases ?? [], caller.Language));

    /// <summary>
    /// <c>items</c> contains work item IDs. Each step's draft is used, so save it first with
    /// <c>PUT /api/work-items/{id}/draft</c>. <c>pdf</c> in the response is the URL of one file with all the papers. If
    /// signing is on, a paper whose current text has not been approved is refused with <c>paper-not-approved</c>.
    /// </summary>
    private static async Task<Results<Ok<NumberedPapersView>, ProblemHttpResult>> Issue(
        IssuePapersRequest request,
        Caller caller,
        IssueCommands commands,
        IssueQueries queries
    )
    {
        var items = request.Items ?? [];
        if (await commands.IssueAsync(caller.Viewer, items, request.Date ?? caller.Viewer.Today) is { } refusal)
            return caller.Refuse(refusal);
        WorkItemKey[] issued = [.. items.Select(item => WorkItemKey.Parse(item, null))];
        return TypedResults.Ok(await queries.IssuedAsync(caller.Viewer, issued, caller.Language, withGaps: true));
    }

    private static async Task<IResult> DownloadPdf(string? items, Caller caller, IssueQueries queries) =>
        await queries.PdfAsync(caller.Viewer, PickedItems.Read(items)) is { } pdf
            ? PaperFiles.Download(caller.Http, pdf)
            : PaperFileEndpoints.NotFound(caller.Http);
}
