using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>The caller's sessions. A program signs out by ending its current one.</summary>
internal static class SessionEndpoints
{
    public static void MapSessions(this IEndpointRouteBuilder routes)
    {
        var sessions = routes
            .MapGroup("/api/account/sessions")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Own account");
        sessions.MapGet("", List).Describe("ListOwnSessions", "Get your sessions and last sign-in");
        sessions.MapPost("{id}/end", End).Describe("EndOwnSession", "End one of your sessions");
    }

    /// <summary>To sign out, end the session that is <c>current</c>.</summary>
    private static async Task<Ok<SessionsView>> List(Caller caller, SessionQueries sessions) =>
        TypedResults.Ok(await sessions.ListForViewerAsync(caller.Viewer));

    private static async Task<Results<NoContent, ProblemHttpResult>> End(string id, Caller caller, Sessions sessions) =>
        await sessions.EndAsync(caller.Viewer.Account, id)
            ? TypedResults.NoContent()
            : caller.Refuse(Refusals.NotFound);
}
