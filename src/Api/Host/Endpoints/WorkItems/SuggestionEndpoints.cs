using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Occasions;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Host.Endpoints.WorkItems;

/// <summary>Suggestions over HTTP. Every user gets the suggestions for their own posts.</summary>
internal static class SuggestionEndpoints
{
    /// <param name="Reason">why it is not done</param>
    public sealed record DismissRequest([Required] string? Reason);

    public static void MapSuggestions(this IEndpointRouteBuilder routes)
    {
        var suggestions = routes
            .MapGroup("/api/suggestions")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Suggestions");
        suggestions
            .MapGet("", async (string? cursor, Asking asking, SuggestedWork reads) =>
                TypedResults.Ok(
                    await reads.WaitingAsync(asking.Viewer, cursor, asking.Language, cancel: asking.Aborted)
                )
            )
            .Describe("ListSuggestions", "Cases that are suggested to the caller");
        suggestions.MapPost("{id:long}/open", Open).Describe("OpenSuggestion", "Open a suggested case").Idempotent();
        suggestions
            .MapPost(
                "{id:long}/dismiss",
                async Task<Results<NoContent, ProblemHttpResult>> (
                    long id,
                    DismissRequest request,
                    Asking asking,
                    SuggestedWork acts
                ) =>
                    await acts.DismissAsync(asking.Viewer, id, request.Reason, asking.Aborted) is { } refusal
                        ? asking.Refuse(refusal)
                        : TypedResults.NoContent()
            )
            .Describe("DismissSuggestion", "Dismiss a suggestion with a reason");
    }

    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Open(
        long id,
        Asking asking,
        SuggestedWork acts,
        CaseQueries reads
    )
    {
        var result = await acts.OpenAsync(asking.Viewer, id, asking.Idempotency(), asking.Aborted);
        if (result.Refusal is { } refusal)
            return asking.Refuse(refusal);
        return await reads.CaseAsync(asking.Viewer, result.Case!.Value, asking.Language) is { } opened
            ? TypedResults.Created($"/api/cases/{opened.Id}", opened)
            : asking.Refuse(Refusals.NotFound);
    }
}
