using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Operation.Setup;

/// <summary>The rollout settings, for administrators.</summary>
internal static class RolloutEndpoints
{
    /// <param name="Accept">the ids of the values that the caller has read and accepts</param>
    public sealed record AcceptAssumptionsRequest([Required] IReadOnlyList<string>? Accept);

    public static void MapRollout(this IEndpointRouteBuilder routes)
    {
        var rollout = routes.MapGroup("/api/rollout").RequireAuthorization(Policies.Administrator).WithTags("Setup");
        rollout.MapGet("", GetRollout).Describe("GetRollout", "List the procedure groups each unit uses");
        rollout.MapPost("preview", Preview).Describe("PreviewRollout", "Preview a rollout change");
        rollout
            .MapPost("", Change)
            .Describe("ChangeRollout", "Turn procedure groups on or off, or schedule their start");
        rollout
            .MapGet("assumptions", ListAssumptions)
            .Describe("ListAssumptions", "List the assumed quorums and thresholds that are in use");
        rollout.MapPost("assumptions", Accept).Describe("AcceptAssumptions", "Accept assumed quorums and thresholds");
    }

    private static async Task<Ok<Page<AssumptionView>>> ListAssumptions(Caller caller, Assumptions assumptions) =>
        TypedResults.Ok(new Page<AssumptionView>(await assumptions.InUseAsync(caller.Language), null));

    private static async Task<Results<NoContent, ProblemHttpResult>> Accept(
        AcceptAssumptionsRequest request,
        Caller caller,
        Assumptions assumptions
    ) => caller.NoContentOrRefuse(await assumptions.AcceptAsync(ActingUser.From(caller.Viewer), request.Accept ?? []));

    private static Ok<RolloutView> GetRollout(Caller caller, RolloutQueries queries) =>
        TypedResults.Ok(queries.GetTable(separateUnits: [], caller.Language));

    private static async Task<Results<Ok<RolloutPreviewView>, ProblemHttpResult>> Preview(
        RolloutChange change,
        Caller caller,
        RolloutPreviews previews
    ) => caller.OkOrRefuse(await previews.PreviewAsync(change, caller.Language));

    private static async Task<Results<Ok<RolloutView>, ProblemHttpResult>> Change(
        RolloutChange change,
        Caller caller,
        RolloutCommands commands,
        RolloutQueries queries
    ) =>
        await commands.ChangeAsync(ActingUser.From(caller.Viewer), change) is { } refusal
            ? caller.Refuse(refusal)
            : GetRollout(caller, queries);
}
