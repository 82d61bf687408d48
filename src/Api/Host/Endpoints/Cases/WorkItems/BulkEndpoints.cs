using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Cases.WorkItems;

using Answer = Results<Ok<BulkView>, ProblemHttpResult>;

/// <summary>Acts on many work items at once over HTTP. The response lists the result of each, in the order of the request.</summary>
internal static class BulkEndpoints
{
    /// <param name="To">the colleague's ID or username</param>
    public sealed record HandOverRequest([Required] IReadOnlyList<string>? Items, JsonElement To, string? Reason);

    /// <summary>The work items to claim or release.</summary>
    public sealed record ReleaseRequest([Required] IReadOnlyList<string>? Items);

    public static void MapBulk(this RouteGroupBuilder items)
    {
        items
            .MapPost("complete", Complete)
            .Describe("CompleteManyWorkItems", "Complete several work items")
            .Idempotent();
        items.MapPost("claim", Claim).Describe("ClaimManyWorkItems", "Claim several work items").Idempotent();
        items.MapPost("release", Release).Describe("ReleaseManyWorkItems", "Release several work items").Idempotent();
        items
            .MapPost("hand-over", HandOver)
            .Describe("HandOverWorkItems", "Hand over several work items to a colleague")
            .Idempotent();
    }

    private static async Task<Answer> Complete(CompleteManyRequest request, Caller caller, BulkCommands commands) =>
        IsAllowedCount(request.Items?.Count)
            ? TypedResults.Ok(
                await commands.CompleteAsync(caller.Viewer, request, caller.Idempotency(), caller.Language)
            )
            : caller.Refuse(PickedItems.CountOutOfRange);

    private static async Task<Answer> Claim(ReleaseRequest request, Caller caller, BulkCommands commands) =>
        IsAllowedCount(request.Items?.Count)
            ? TypedResults.Ok(
                await commands.ClaimAsync(caller.Viewer, request.Items!, caller.Idempotency(), caller.Language)
            )
            : caller.Refuse(PickedItems.CountOutOfRange);

    private static async Task<Answer> Release(ReleaseRequest request, Caller caller, BulkCommands commands) =>
        IsAllowedCount(request.Items?.Count)
            ? TypedResults.Ok(
                await commands.ReleaseAsync(caller.Viewer, request.Items!, caller.Idempotency(), caller.Language)
            )
            : caller.Refuse(PickedItems.CountOutOfRange);

    private static async Task<Answer> HandOver(
        HandOverRequest request,
        Caller caller,
        BulkCommands commands,
        PersonLookup people
    )
    {
        if (!IsAllowedCount(request.Items?.Count))
            return caller.Refuse(PickedItems.CountOutOfRange);
        if (await people.FindAsync(request.To) is not { } to)
            return caller.Refuse(PersonLookup.Unknown);
        var key = caller.Idempotency();
        return TypedResults.Ok(
            await commands.HandOverAsync(caller.Viewer, request.Items!, to, request.Reason, key, caller.Language)
        );
    }

    private static bool IsAllowedCount(int? count) => count is > 0 and <= PickedItems.MaxCount;
}
