using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>The circle of a case over HTTP.</summary>
internal static class CircleEndpoints
{
    public sealed record AskRequest(string? Reason);

    public static void MapCircle(this RouteGroupBuilder cases)
    {
        cases
            .MapGet("{id}/circle", One)
            .Describe("GetCircle", "Who may know a need-to-know case, and who has looked at it");
        cases
            .MapPost("{id}/circle", Ask)
            .Describe("ChangeCircle", "Change who may know a need-to-know case")
            .Idempotent();
    }

    private static async Task<Results<Ok<CircleView>, ProblemHttpResult>> One(
        string id,
        string? cursor,
        Asking asking,
        CircleQueries circles
    ) =>
        CaseEndpoints.Id(id) is { } @case
        && await circles.FindAsync(asking.Viewer, @case, cursor, asking.Language) is { } circle
            ? TypedResults.Ok(circle)
            : asking.Refuse(Refusal.NoSuchCase);

    private static async Task<Results<Ok<CircleView>, ProblemHttpResult>> Ask(
        string id,
        AskRequest request,
        Asking asking,
        CircleQueries circles
    )
    {
        if (CaseEndpoints.Id(id) is not { } @case)
            return asking.Refuse(Refusal.NoSuchCase);
        if ((await circles.AskAsync(asking.Viewer, @case, request.Reason, asking.Idempotency())).Refusal is { } refusal)
            return asking.Refuse(refusal);
        return await circles.FindAsync(asking.Viewer, @case, null, asking.Language) is { } circle
            ? TypedResults.Ok(circle)
            : asking.Refuse(Refusal.NoSuchCase);
    }
}
