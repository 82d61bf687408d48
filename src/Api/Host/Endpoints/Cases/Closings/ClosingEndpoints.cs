using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases.Closings;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Cases.Closings;

/// <summary>Closing stale cases in bulk, and undoing that. A GET says what the POST would do.</summary>
internal static class ClosingEndpoints
{
    /// <param name="Case">only this case and its sub-cases; null for all cases</param>
    public sealed record UndoClosingRequest(string? Case);

    public static void MapClosings(this IEndpointRouteBuilder routes)
    {
        var closings = routes
            .MapGroup("/api/closings")
            .RequireAuthorization(Policies.Closing)
            .WithTags("Closing in bulk");
        closings.MapGet("preview", Preview).Describe("PreviewClosing", "Preview closing inactive cases");
        closings.MapPost("", Close).Describe("CloseCases", "Close cases in bulk").Idempotent();
        closings.MapGet("", List).Describe("ListClosings", "List recent bulk closures");
        closings.MapGet("{id:guid}", Get).Describe("GetClosing", "Get a bulk closure and its cases");
        closings.MapGet("{id:guid}/undo", PreviewUndo).Describe("PreviewUndoClosing", "Preview undoing a bulk closure");
        closings.MapPost("{id:guid}/undo", Undo).Describe("UndoClosing", "Undo a bulk closure").Idempotent();
    }

    /// <summary>
    /// The response lists the <c>cases</c> that would be closed and those that would be <c>left</c> open.
    /// </summary>
    /// <param name="reason"><c>done-on-paper</c>, <c>lapsed</c> or <c>opened-by-mistake</c></param>
    /// <param name="idleDays">days without activity; the default is 30, and 0 includes every open case</param>
    private static async Task<Results<Ok<ClosingPreview>, ProblemHttpResult>> Preview(
        string? reason,
        string? procedure,
        int? organisation,
        int? idleDays,
        Caller caller,
        ClosingQueries closings
    )
    {
        var filter = new ClosingFilter(reason, procedure, organisation, idleDays);
        return caller.OkOrRefuse(await closings.PreviewAsync(caller.Viewer, filter, caller.Language));
    }

    /// <summary>
    /// Send each case's <c>id</c> and <c>mark</c> from the preview. A case whose mark has changed is listed in
    /// <c>left</c> as <c>changed-meanwhile</c>. A closed case has the state <c>withdrawn</c>, with the reason as its
    /// <c>outcome</c>. If no cases can be closed, the request fails with the first case's error code. Repeating a
    /// request with the same <c>Idempotency-Key</c> returns the same <c>id</c> and <c>count</c>, with <c>left</c>
    /// empty.
    /// </summary>
    private static async Task<Results<Ok<ClosingResult>, ProblemHttpResult>> Close(
        ClosingRequest body,
        Caller caller,
        ClosingCommands closings
    ) => caller.OkOrRefuse(await closings.CloseAsync(caller.Viewer, body, caller.Language, caller.Idempotency()));

    /// <summary>Returns the 20 most recent that you can access.</summary>
    private static async Task<Ok<Page<ClosingView>>> List(Caller caller, ClosingQueries closings) =>
        TypedResults.Ok(new Page<ClosingView>(await closings.LatestAsync(caller.Viewer, caller.Language), null));

    private static async Task<Results<Ok<ClosingDetails>, ProblemHttpResult>> Get(
        Guid id,
        string? cursor,
        Caller caller,
        ClosingQueries closings
    ) => caller.OkOrNotFound(await closings.FindAsync(caller.Viewer, id, cursor, caller.Language));

    /// <param name="case">only this case and its sub-cases</param>
    private static async Task<Results<Ok<ClosingPreview>, ProblemHttpResult>> PreviewUndo(
        Guid id,
        string? @case,
        Caller caller,
        ClosingUndo undo
    ) => caller.OkOrRefuse(await undo.PreviewAsync(caller.Viewer, id, CaseOf(@case), caller.Language));

    /// <summary>
    /// A case's <c>may.undoClosing</c> contains the ID of its bulk closure. If no cases can be restored, the request
    /// fails with the first case's error code.
    /// </summary>
    private static async Task<Results<Ok<ClosingResult>, ProblemHttpResult>> Undo(
        Guid id,
        UndoClosingRequest body,
        Caller caller,
        ClosingUndo undo
    ) =>
        caller.OkOrRefuse(
            await undo.UndoAsync(caller.Viewer, id, CaseOf(body.Case), caller.Language, caller.Idempotency())
        );

    /// <summary>An invalid id becomes one that matches no case. Null would undo the whole closing.</summary>
    private static CaseId? CaseOf(string? id) =>
        id is null ? null : CaseEndpoints.ParseId(id) ?? new CaseId(Guid.Empty);
}
