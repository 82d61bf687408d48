using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Requests;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>
/// Requests to the units below. A request and its answers are cases, so all other actions on them use the case routes.
/// </summary>
internal static class RequestEndpoints
{
    public static void MapRequests(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/api/requests", Send)
            .Describe("SendRequest", "Ask the units below")
            .Idempotent()
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Campaigns");

    /// <summary>
    /// Each unit gets a case, and completes its task with the outcome <c>send</c> or <c>pass-on</c>. With
    /// <c>POST /api/cases/{id}/interrupt</c>, <c>return</c> returns an answer, <c>close</c> closes the request, and
    /// <c>stop-repeating</c> stops its repetition.
    /// </summary>
    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Send(
        NewRequest request,
        Caller caller,
        UnitRequestCommands commands,
        CaseQueries queries
    )
    {
        var result = await commands.SendAsync(caller.Viewer, request, caller.Idempotency());
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        return await queries.CaseAsync(caller.Viewer, result.Case!.Value, caller.Language) is { } sent
            ? TypedResults.Created($"/api/cases/{sent.Id}", sent)
            : caller.Refuse(Refusal.NoSuchCase);
    }
}
