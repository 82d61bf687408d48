using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Host.Endpoints.WorkItems;

/// <summary>Acts on many work items at once over HTTP. The response lists the result of each, in the order of the request.</summary>
internal static class BulkEndpoints
{
    public sealed record HandOverRequest(IReadOnlyList<string>? Items, JsonElement To, string? Reason);

    /// <summary>Work items to take, or to give back.</summary>
    public sealed record ReleaseRequest(IReadOnlyList<string>? Items);

    public static void MapBulk(this RouteGroupBuilder items)
    {
        items
            .MapPost(
                "complete",
                async Task<Results<Ok<BulkView>, ProblemHttpResult>> (
                    CompleteManyRequest request,
                    Asking asking,
                    BulkCommands acts,
                    HttpContext http
                ) =>
                    Fits(request.Items?.Count)
                        ? TypedResults.Ok(
                            await acts.CompleteAsync(
                                asking.Viewer,
                                request,
                                http.IdempotencyOf(asking.Viewer),
                                asking.Language
                            )
                        )
                        : Problems.Of(BulkCommands.TooMany, http)
            )
            .Describe("CompleteManyWorkItems", "Complete several work items");
        items
            .MapPost(
                "claim",
                async Task<Results<Ok<BulkView>, ProblemHttpResult>> (
                    ReleaseRequest request,
                    Asking asking,
                    BulkCommands acts,
                    HttpContext http
                ) =>
                    Fits(request.Items?.Count)
                        ? TypedResults.Ok(
                            await acts.ClaimAsync(
                                asking.Viewer,
                                request.Items!,
                                http.IdempotencyOf(asking.Viewer),
                                asking.Language
                            )
                        )
                        : Problems.Of(BulkCommands.TooMany, http)
            )
            .Describe("ClaimManyWorkItems", "Claim several work items");
        items
            .MapPost(
                "release",
                async Task<Results<Ok<BulkView>, ProblemHttpResult>> (
                    ReleaseRequest request,
                    Asking asking,
                    BulkCommands acts,
                    HttpContext http
                ) =>
                    Fits(request.Items?.Count)
                        ? TypedResults.Ok(
                            await acts.ReleaseAsync(
                                asking.Viewer,
                                request.Items!,
                                http.IdempotencyOf(asking.Viewer),
                                asking.Language
                            )
                        )
                        : Problems.Of(BulkCommands.TooMany, http)
            )
            .Describe("ReleaseManyWorkItems", "Give several work items back");
        items.MapPost("hand-over", HandOver).Describe("HandOverWorkItems", "Hand several work items to a colleague");
    }

    private static async Task<Results<Ok<BulkView>, ProblemHttpResult>> HandOver(
        HandOverRequest request,
        Asking asking,
        BulkCommands acts,
        AccountStore accounts,
        HttpContext http
    ) =>
        !Fits(request.Items?.Count) ? Problems.Of(BulkCommands.TooMany, http)
        : await People.FindAsync(request.To, accounts) is { } to
            ? TypedResults.Ok(
                await acts.HandOverAsync(
                    asking.Viewer,
                    request.Items!,
                    to,
                    request.Reason,
                    http.IdempotencyOf(asking.Viewer),
                    asking.Language
                )
            )
        : Problems.Of(People.Unknown, http);

    private static bool Fits(int? count) => count is > 0 and <= PickedItems.Most;
}
