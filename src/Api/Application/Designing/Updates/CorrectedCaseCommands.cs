using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Designing.Updates;

/// <summary>Decides about the running cases whose version has a corrected legal fault: they move to the version in force, or they stay.</summary>
[Singleton]
public sealed class CorrectedCaseCommands(
    WaitingUpdates updates,
    CorrectedVersions corrected,
    VersionMoves moves,
    CaseDecisionLog log
)
{
    private static readonly Refusal NothingToMove = new(
        "nothing-to-move",
        "Quy trình này không có hồ sơ nào cần chuyển sang bản đã sửa.",
        "This procedure has no cases that need to move to a corrected version."
    );

    private static readonly Refusal NothingToUndo = new(
        "nothing-to-undo",
        "Quy trình này không có lần chuyển hồ sơ nào để hoàn tác.",
        "This procedure has no move of cases to undo."
    );

    public async Task<Result<CasesMovedView>> MoveAsync(
        string procedure,
        string? reason,
        Viewer viewer,
        Language language
    )
    {
        if (await FindAsync(procedure) is not { } found)
            return NothingToMove;
        if (Remarks.CheckReason(reason) is { } invalid)
            return invalid;
        if (await log.AllowMoveAsync(found, reason!.Trim(), viewer) is { } refusal)
            return refusal;
        var move = new VersionMove(procedure, found.InForce.VersionId, reason.Trim(), group =>
            found.Versions.Contains(group.Version)
        );
        var result = await moves.MoveAsync(move, viewer, language);
        await log.SettleAsync(found);
        return result;
    }

    /// <summary>Takes the moved cases back. A case on which somebody has worked since the move stays.</summary>
    public async Task<Result<CasesMovedView>> UndoAsync(string procedure, Viewer viewer, Language language)
    {
        var undoable = await corrected.UndoableMovesAsync(default);
        if (
            undoable.FirstOrDefault(found => found.Move.Procedure == procedure) is not var (move, inForce)
            || await updates.LineageAsync(procedure, default) is not { } lineage
        )
            return NothingToUndo;
        if (await log.AllowUndoAsync(lineage, inForce, move, viewer) is { } refusal)
            return refusal;
        var result = await moves.MoveBackAsync(
            inForce,
            WasMoved,
            $"Hoàn tác việc chuyển: {move.Reason}",
            viewer,
            language
        );
        await log.ForgetAsync(move);
        return result;

        bool WasMoved(CaseState state) =>
            state.Migration is { } last ? move.From.Contains(last.From) : state.RanOn?.Overlaps(move.From) == true;
    }

    /// <summary>Records that the cases stay on their versions, so that the administrator is no longer asked.</summary>
    public async Task<Refusal?> LeaveAsync(string procedure, string? reason, Viewer viewer)
    {
        if (await FindAsync(procedure) is not { } found)
            return NothingToMove;
        if (Remarks.CheckReason(reason) is { } invalid)
            return invalid;
        await log.LeaveAsync(found, reason!.Trim(), viewer);
        return null;
    }

    private async Task<CorrectedProcedure?> FindAsync(string procedure) =>
        await updates.LineageAsync(procedure, default) is { } lineage
            ? await corrected.FindAsync(lineage, default)
            : null;
}
