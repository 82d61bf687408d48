using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>Giving a case up and reopening it from a step. GET says what would become void, and POST does it.</summary>
internal static class UndoEndpoints
{
    public sealed record UndoRequest(string? Reason);

    public static void MapUndoing(this RouteGroupBuilder cases)
    {
        cases
            .MapGet("{id}/discard", (string id, Asking asking, UndoCommands undoing, HttpContext http) =>
                Preview(id, null, asking, undoing, http)
            )
            .Describe("PreviewDiscard", "What discarding a case would void");
        cases
            .MapPost(
                "{id}/discard",
                (string id, UndoRequest body, Asking asking, UndoCommands undoing, HttpContext http) =>
                    Undo(id, null, body, asking, undoing, http)
            )
            .Describe("DiscardCase", "Give a case up, so that it counts nowhere");
        cases
            .MapGet("{id}/reopen-from/{step}", Preview)
            .Describe("PreviewReopenFrom", "What reopening a case from a step would void");
        cases.MapPost("{id}/reopen-from/{step}", Undo).Describe("ReopenFromStep", "Void a step and all after it");
    }

    private static async Task<Results<Ok<UndoPreview>, ProblemHttpResult>> Preview(
        string id,
        string? step,
        Asking asking,
        UndoCommands undoing,
        HttpContext http
    )
    {
        if (CaseEndpoints.Id(id) is not { } @case)
            return Problems.Of(Refusal.NoSuchCase, http);
        var (preview, refusal) = await undoing.PreviewAsync(asking.Viewer, @case, step, asking.Language);
        return refusal is null ? TypedResults.Ok(preview!) : Problems.Of(refusal, http);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Undo(
        string id,
        string? step,
        UndoRequest body,
        Asking asking,
        UndoCommands undoing,
        HttpContext http
    )
    {
        if (CaseEndpoints.Id(id) is not { } @case)
            return Problems.Of(Refusal.NoSuchCase, http);
        var result = await undoing.DoAsync(asking.Viewer, @case, step, body.Reason, http.IdempotencyOf(asking.Viewer));
        return result.Refusal is { } refusal ? Problems.Of(refusal, http) : TypedResults.NoContent();
    }
}
