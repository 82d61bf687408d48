using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Reports;

/// <summary>The totals of requests to the units below.</summary>
internal static class RequestTotalsEndpoints
{
    public static void MapRequestTotals(this IEndpointRouteBuilder routes) =>
        routes
            .MapGroup("/api/requests")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Campaigns")
            .RefusesUnknownParameters()
            .MapGet("{id}/totals", GetTotals)
            .Describe("GetRequestTotals", "Get the answers to a request, and their totals");

    /// <summary>The caller gets the answers of their own units and of those below them.</summary>
    /// <param name="id">the request's case, or an answer's case that passed the request on</param>
    /// <param name="question">the id of a table, text or file question: only its list is returned, and <c>cursor</c> pages it</param>
    private static async Task<Results<Ok<RequestBoardView>, ProblemHttpResult>> GetTotals(
        string id,
        string? question,
        string? cursor,
        Caller caller,
        RequestBoards boards
    ) =>
        Guid.TryParse(id, out var caseId)
        && await boards.BoardAsync(caller.Viewer, new(caseId), question, cursor, caller.Language, caller.Aborted)
            is { } board
            ? TypedResults.Ok(board)
            : caller.Refuse(Refusals.NotFound);
}
