using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>Giving a case up and reopening it from a step. GET says what would become void, and POST does it.</summary>
internal static class UndoEndpoints
{
    public sealed record UndoRequest(string? Reason);

    public static void MapUndoing(this RouteGroupBuilder cases)
    {
        cases
            .MapGet("{id}/discard", (string id, Asking asking, UndoCommands undoing) =>
                Preview(id, null, asking, undoing)
            )
            .Describe("PreviewDiscard", "What discarding a case would void");
        cases
            .MapPost("{id}/discard", (string id, UndoRequest body, Asking asking, UndoCommands undoing) =>
                Undo(id, null, body, asking, undoing)
            )
            .Describe("DiscardCase", "Give a case up, so that it counts nowhere")
            .Idempotent();
        cases
            .MapGet("{id}/reopen-from/{step}", Preview)
            .Describe("PreviewReopenFrom", "What reopening a case from a step would void");
        cases
            .MapPost("{id}/reopen-from/{step}", Undo)
            .Describe("ReopenFromStep", "Void a step and all after it")
            .Idempotent();
    }

    private static async Task<Results<Ok<UndoPreview>, ProblemHttpResult>> Preview(
        string id,
        string? step,
        Asking asking,
        UndoCommands undoing
    )
    {
        if (CaseEndpoints.Id(id) is not { } @case)
            return asking.Refuse(Refusal.NoSuchCase);
        var (preview, refusal) = await undoing.PreviewAsync(asking.Viewer, @case, step, asking.Language);
        return refusal is null ? TypedResults.Ok(preview!) : asking.Refuse(refusal);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Undo(
        string id,
        string? step,
        UndoRequest body,
        Asking asking,
        UndoCommands undoing
    )
    {
        if (CaseEndpoints.Id(id) is not { } @case)
            return asking.Refuse(Refusal.NoSuchCase);
        var result = await undoing.DoAsync(asking.Viewer, @case, step, body.Reason, asking.Idempotency());
        return result.Refusal is { } refusal ? asking.Refuse(refusal) : TypedResults.NoContent();
    }
}
