using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>
/// Discarding a case and reopening it from a step. GET says what would become void, and POST does it.
/// </summary>
internal static class UndoEndpoints
{
    public sealed record UndoRequest(string? Reason);

    public static void MapUndoing(this RouteGroupBuilder cases)
    {
        cases
            .MapGet("{id}/discard", (string id, Caller caller, UndoCommands commands) =>
                Preview(id, null, caller, commands)
            )
            .Describe("PreviewDiscard", "What discarding a case would void");
        cases
            .MapPost("{id}/discard", (string id, UndoRequest body, Caller caller, UndoCommands commands) =>
                Undo(id, null, body, caller, commands)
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
        Caller caller,
        UndoCommands commands
    )
    {
        if (CaseEndpoints.ParseId(id) is not { } @case)
            return caller.Refuse(Refusal.NoSuchCase);
        var (preview, refusal) = await commands.PreviewAsync(caller.Viewer, @case, step, caller.Language);
        return refusal is null ? TypedResults.Ok(preview!) : caller.Refuse(refusal);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Undo(
        string id,
        string? step,
        UndoRequest body,
        Caller caller,
        UndoCommands commands
    )
    {
        if (CaseEndpoints.ParseId(id) is not { } @case)
            return caller.Refuse(Refusal.NoSuchCase);
        var result = await commands.UndoAsync(caller.Viewer, @case, step, body.Reason, caller.Idempotency());
        return result.Refusal is { } refusal ? caller.Refuse(refusal) : TypedResults.NoContent();
    }
}
