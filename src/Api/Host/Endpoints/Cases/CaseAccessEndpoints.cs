using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>The people with access to a restricted case. The routes call them its "circle".</summary>
internal static class CaseAccessEndpoints
{
    public sealed record AskRequest(string? Reason);

    public static void MapCaseAccess(this RouteGroupBuilder cases)
    {
        cases
            .MapGet("{id}/circle", Get)
            .Describe("GetCircle", "List who has access to a restricted case and who has viewed it");
        cases
            .MapPost("{id}/circle", RequestAccess)
            .Describe("ChangeCircle", "Change who has access to a restricted case")
            .Idempotent();
    }

    private static async Task<Results<Ok<CaseAccessView>, ProblemHttpResult>> Get(
        string id,
        string? cursor,
        Caller caller,
        RestrictedCaseAccess circles
    ) =>
        CaseEndpoints.ParseId(id) is { } @case
        && await circles.FindAsync(caller.Viewer, @case, cursor, caller.Language) is { } access
            ? TypedResults.Ok(access)
            : caller.Refuse(Refusal.NoSuchCase);

    private static async Task<Results<Ok<CaseAccessView>, ProblemHttpResult>> RequestAccess(
        string id,
        AskRequest request,
        Caller caller,
        RestrictedCaseAccess circles
    )
    {
        if (CaseEndpoints.ParseId(id) is not { } @case)
            return caller.Refuse(Refusal.NoSuchCase);
        var result = await circles.RequestAccessAsync(caller.Viewer, @case, request.Reason, caller.Idempotency());
        return result.Refusal is { } refusal ? caller.Refuse(refusal) : await Get(id, cursor: null, caller, circles);
    }
}
