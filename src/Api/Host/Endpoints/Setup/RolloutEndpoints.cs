using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Setup;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.Setup;

/// <summary>The switchboard of the rollout, for administrators.</summary>
internal static class RolloutEndpoints
{
    public static void MapRollout(this IEndpointRouteBuilder routes)
    {
        var rollout = routes.MapGroup("/api/rollout").RequireAuthorization(Policies.Administrator).WithTags("Setup");
        rollout.MapGet("", Board).Describe("GetRollout", "Which units use which groups of procedures");
        rollout.MapPost("preview", Preview).Describe("PreviewRollout", "What a change of the rollout would do");
        rollout.MapPost("", Change).Describe("ChangeRollout", "Switch groups of procedures off, on, or on from a day");
    }

    private static Ok<RolloutView> Board(Caller caller, RolloutQueries queries) =>
        TypedResults.Ok(queries.Board(apart: [], caller.Language));

    private static async Task<Results<Ok<RolloutPreviewView>, ProblemHttpResult>> Preview(
        RolloutChange change,
        Caller caller,
        RolloutPreviews previews
    ) => caller.OkOrRefuse(await previews.OfAsync(change, caller.Language));

    private static async Task<Results<Ok<RolloutView>, ProblemHttpResult>> Change(
        RolloutChange change,
        Caller caller,
        RolloutCommands commands,
        RolloutQueries queries
    ) =>
        await commands.ChangeAsync(ActingUser.Of(caller.Viewer), change) is { } refusal
            ? caller.Refuse(refusal)
            : Board(caller, queries);
}
