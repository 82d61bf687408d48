using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>
/// Discarding a case and reopening it from a step. GET previews what would be voided, and POST does it.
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
            .Describe("PreviewDiscard", "Preview discarding a case");
        cases
            .MapPost("{id}/discard", (string id, UndoRequest body, Caller caller, UndoCommands commands) =>
                Undo(id, null, body, caller, commands)
            )
            .Describe("DiscardCase", "Discard a case and exclude it from all figures")
            .Idempotent();
        cases
            .MapGet("{id}/reopen-from/{step}", Preview)
            .Describe("PreviewReopenFrom", "Preview reopening a case from a step");
        cases
            .MapPost("{id}/reopen-from/{step}", Undo)
            .Describe("ReopenFromStep", "Void a step and all later steps")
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
        return caller.OkOrRefuse(await commands.PreviewAsync(caller.Viewer, @case, step, caller.Language));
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
        return caller.NoContentOrRefuse(result.Refusal);
    }
}
