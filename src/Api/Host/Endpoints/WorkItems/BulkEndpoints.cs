using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Choosing;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.WorkItems;

using Answer = Results<Ok<BulkView>, ProblemHttpResult>;

/// <summary>Acts on many work items at once over HTTP. The response lists the result of each, in the order of the request.</summary>
internal static class BulkEndpoints
{
    /// <param name="To">the colleague's id or user name</param>
    public sealed record HandOverRequest([Required] IReadOnlyList<string>? Items, JsonElement To, string? Reason);

    /// <summary>Work items to take, or to give back.</summary>
    public sealed record ReleaseRequest([Required] IReadOnlyList<string>? Items);

    public static void MapBulk(this RouteGroupBuilder items)
    {
        items
            .MapPost("complete", Complete)
            .Describe("CompleteManyWorkItems", "Complete several work items")
            .Idempotent();
        items.MapPost("claim", Claim).Describe("ClaimManyWorkItems", "Claim several work items").Idempotent();
        items.MapPost("release", Release).Describe("ReleaseManyWorkItems", "Give several work items back").Idempotent();
        items
            .MapPost("hand-over", HandOver)
            .Describe("HandOverWorkItems", "Hand several work items to a colleague")
            .Idempotent();
    }

    private static async Task<Answer> Complete(CompleteManyRequest request, Asking asking, BulkCommands acts) =>
        Fits(request.Items?.Count)
            ? TypedResults.Ok(await acts.CompleteAsync(asking.Viewer, request, asking.Idempotency(), asking.Language))
            : asking.Refuse(PickedItems.TooMany);

    private static async Task<Answer> Claim(ReleaseRequest request, Asking asking, BulkCommands acts) =>
        Fits(request.Items?.Count)
            ? TypedResults.Ok(
                await acts.ClaimAsync(asking.Viewer, request.Items!, asking.Idempotency(), asking.Language)
            )
            : asking.Refuse(PickedItems.TooMany);

    private static async Task<Answer> Release(ReleaseRequest request, Asking asking, BulkCommands acts) =>
        Fits(request.Items?.Count)
            ? TypedResults.Ok(
                await acts.ReleaseAsync(asking.Viewer, request.Items!, asking.Idempotency(), asking.Language)
            )
            : asking.Refuse(PickedItems.TooMany);

    private static async Task<Answer> HandOver(HandOverRequest request, Asking asking, BulkCommands acts, People people)
    {
        if (!Fits(request.Items?.Count))
            return asking.Refuse(PickedItems.TooMany);
        if (await people.FindAsync(request.To) is not { } to)
            return asking.Refuse(People.Unknown);
        var key = asking.Idempotency();
        return TypedResults.Ok(
            await acts.HandOverAsync(asking.Viewer, request.Items!, to, request.Reason, key, asking.Language)
        );
    }

    private static bool Fits(int? count) => count is > 0 and <= PickedItems.Most;
}
