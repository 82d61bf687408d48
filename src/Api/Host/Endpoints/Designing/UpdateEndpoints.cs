using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Updates;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Designing;

/// <summary>
/// Lists the updates that releases have shipped, merges one into the draft, and moves running cases to it.
/// </summary>
internal static class UpdateEndpoints
{
    /// <param name="Revision">the draft's current revision</param>
    public sealed record UnmergeRequest([Required] int? Revision);

    /// <param name="Reason">why the cases move, or stay on their versions</param>
    public sealed record CorrectedCasesRequest([Required] string? Reason);

    public static void MapUpdates(this RouteGroupBuilder designer)
    {
        var updates = designer.MapGroup("updates").WithTags("Publishing");
        updates.MapGet("", List).Describe("ListUpdates", "List what an upgrade has changed and what waits");
        updates.MapGet("{id}", Find).Describe("GetUpdate", "Compare a procedure with its newest shipped version");
        updates.MapPost("{id}/merge", Merge).Describe("MergeUpdate", "Merge an update into the draft");
        updates
            .MapPost("{id}/unmerge", Unmerge)
            .Describe("UnmergeUpdate", "Return the draft to its state before the merge");
        updates
            .MapPost("{id}/move-cases", MoveCases)
            .Confirmed()
            .Describe("MoveCorrectedCases", "Move running cases to the corrected version");
        updates
            .MapPost("{id}/move-cases/undo", UndoMove)
            .Confirmed()
            .Describe("UndoCorrectedCasesMove", "Undo the move to the corrected version");
        updates
            .MapPost("{id}/leave-cases", LeaveCases)
            .Describe("LeaveCorrectedCases", "Leave running cases on their versions");
    }

    private static async Task<Ok<UpdatesView>> List(Caller caller, UpdateQueries updates) =>
        TypedResults.Ok(await updates.OverviewAsync(caller.Viewer, caller.Language, caller.Aborted));

    private static async Task<Results<Ok<UpdateView>, ProblemHttpResult>> Find(
        string id,
        Caller caller,
        UpdateQueries updates
    ) =>
        await updates.FindAsync(id, caller.Viewer, caller.Language, caller.Aborted) is { } view
            ? TypedResults.Ok(view)
            : caller.Refuse(Refusals.NotFound);

    /// <summary>The result is an ordinary draft. A conflict without a choice is refused with <c>conflicts-open</c>.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Merge(
        string id,
        MergeRequest request,
        Caller caller,
        UpdateCommands updates
    ) => caller.NoContentOrRefuse(await updates.MergeAsync(id, request, caller.Viewer, caller.Aborted));

    private static async Task<Results<NoContent, ProblemHttpResult>> Unmerge(
        string id,
        UnmergeRequest request,
        Caller caller,
        UpdateCommands updates
    ) => caller.NoContentOrRefuse(await updates.UnmergeAsync(id, request.Revision, caller.Viewer, caller.Aborted));

    /// <summary>A case stays if its step was removed, or if it would skip a step or lack a value of the corrected version.</summary>
    private static async Task<Results<Ok<CasesMovedView>, ProblemHttpResult>> MoveCases(
        string id,
        CorrectedCasesRequest request,
        Caller caller,
        CorrectedCaseCommands cases
    ) => caller.OkOrRefuse(await cases.MoveAsync(id, request.Reason, caller.Viewer, caller.Language));

    /// <summary>A case on which somebody has worked since the move stays on the corrected version.</summary>
    private static async Task<Results<Ok<CasesMovedView>, ProblemHttpResult>> UndoMove(
        string id,
        Caller caller,
        CorrectedCaseCommands cases
    ) => caller.OkOrRefuse(await cases.UndoAsync(id, caller.Viewer, caller.Language));

    private static async Task<Results<NoContent, ProblemHttpResult>> LeaveCases(
        string id,
        CorrectedCasesRequest request,
        Caller caller,
        CorrectedCaseCommands cases
    ) => caller.NoContentOrRefuse(await cases.LeaveAsync(id, request.Reason, caller.Viewer));
}
