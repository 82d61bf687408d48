using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Closings;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Endpoints.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Closings;

/// <summary>Closing stale cases in bulk, and undoing that. A GET says what the POST would do.</summary>
internal static class ClosingEndpoints
{
    /// <param name="Case">only this case with its sub-cases; null: all</param>
    public sealed record UndoClosingRequest(string? Case);

    public static void MapClosings(this IEndpointRouteBuilder routes)
    {
        var closings = routes
            .MapGroup("/api/closings")
            .RequireAuthorization(Policies.Closing)
            .WithTags("Closing in bulk");
        closings.MapGet("preview", Preview).Describe("PreviewClosing", "The stale cases that a closing would take");
        closings.MapPost("", Close).Describe("CloseCases", "Close many cases with one reason").Idempotent();
        closings.MapGet("", List).Describe("ListClosings", "The latest closings");
        closings.MapGet("{id:guid}", Get).Describe("GetClosing", "A closing with its cases");
        closings
            .MapGet("{id:guid}/undo", PreviewUndo)
            .Describe("PreviewUndoClosing", "The cases that an undo would bring back");
        closings
            .MapPost("{id:guid}/undo", Undo)
            .Describe("UndoClosing", "Bring the cases of a closing back")
            .Idempotent();
    }

    /// <summary>The answer has the <c>cases</c> that would be closed, and those that are <c>left</c>.</summary>
    /// <param name="reason"><c>done-on-paper</c>, <c>lapsed</c> or <c>opened-by-mistake</c></param>
    /// <param name="idleDays">the days without any act; the default is 30, and 0 takes every open case</param>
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
    /// Send each case with its <c>id</c> and its <c>mark</c> from the preview. A case whose mark has changed is
    /// <c>left</c> as <c>changed-meanwhile</c>. A closed case has the state <c>withdrawn</c>, and the reason as its
    /// <c>outcome</c>.
    ///
    /// A request that closes no case is refused with the code of its first case. A request that is repeated with
    /// its <c>Idempotency-Key</c> gets the same <c>id</c> and <c>count</c>, with an empty <c>left</c>.
    /// </summary>
    private static async Task<Results<Ok<ClosingResult>, ProblemHttpResult>> Close(
        ClosingRequest body,
        Caller caller,
        ClosingCommands closings
    ) => caller.OkOrRefuse(await closings.CloseAsync(caller.Viewer, body, caller.Language, caller.Idempotency()));

    /// <summary>The latest 20 within the caller's reach.</summary>
    private static async Task<Ok<Page<ClosingView>>> List(Caller caller, ClosingQueries closings) =>
        TypedResults.Ok(new Page<ClosingView>(await closings.LatestAsync(caller.Viewer, caller.Language), null));

    private static async Task<Results<Ok<ClosingDetails>, ProblemHttpResult>> Get(
        Guid id,
        string? cursor,
        Caller caller,
        ClosingQueries closings
    ) => caller.OkOrNotFound(await closings.OneAsync(caller.Viewer, id, cursor, caller.Language));

    /// <param name="case">only this case with its sub-cases</param>
    private static async Task<Results<Ok<ClosingPreview>, ProblemHttpResult>> PreviewUndo(
        Guid id,
        string? @case,
        Caller caller,
        ClosingUndo undo
    ) => caller.OkOrRefuse(await undo.PreviewAsync(caller.Viewer, id, CaseOf(@case), caller.Language));

    /// <summary>
    /// <c>may.undoClosing</c> of a case has the id of its closing. A request that brings back no case is refused
    /// with the code of its first case.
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

    /// <summary>An id that cannot be read names no case, so that it never undoes the whole closing.</summary>
    private static CaseId? CaseOf(string? id) =>
        id is null ? null : CaseEndpoints.ParseId(id) ?? new CaseId(Guid.Empty);
}
