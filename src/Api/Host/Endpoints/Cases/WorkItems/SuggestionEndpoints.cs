using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Cases.WorkItems;

/// <summary>Suggestions over HTTP. Every user gets the suggestions for their own posts.</summary>
internal static class SuggestionEndpoints
{
    /// <param name="Reason">the reason for dismissing the suggestion</param>
    public sealed record DismissRequest([Required] string? Reason);

    public static void MapSuggestions(this IEndpointRouteBuilder routes)
    {
        var suggestions = routes
            .MapGroup("/api/suggestions")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Suggestions");
        suggestions
            .MapGet("", async (string? cursor, Caller caller, SuggestedWork suggested) =>
                TypedResults.Ok(
                    await suggested.ListAsync(caller.Viewer, cursor, caller.Language, cancel: caller.Aborted)
                )
            )
            .Describe("ListSuggestions", "List the cases suggested to you");
        suggestions.MapPost("{id:long}/open", Open).Describe("OpenSuggestion", "Open a suggested case").Idempotent();
        suggestions
            .MapPost(
                "{id:long}/dismiss",
                async (long id, DismissRequest request, Caller caller, SuggestedWork commands) =>
                    caller.NoContentOrRefuse(
                        await commands.DismissAsync(caller.Viewer, id, request.Reason, caller.Aborted)
                    )
            )
            .Describe("DismissSuggestion", "Dismiss a suggestion with a reason");
    }

    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Open(
        long id,
        Caller caller,
        SuggestedWork commands,
        CaseQueries queries
    )
    {
        var result = await commands.OpenAsync(caller.Viewer, id, caller.Idempotency(), caller.Aborted);
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        return await queries.CaseAsync(caller.Viewer, result.Case!.Value, caller.Language) is { } opened
            ? TypedResults.Created($"/api/cases/{opened.Id}", opened)
            : caller.Refuse(Refusals.NotFound);
    }
}
