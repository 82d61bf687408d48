using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Running;

namespace Procedures.Api.Application.Designing.Updates;

internal sealed record GuardedCaseMove(string Procedure, string Reason) : GuardedAct(GuardedKind.MoveCases);

internal sealed record GuardedCaseMoveUndo(string Procedure) : GuardedAct(GuardedKind.UndoCaseMove);

/// <summary>Records what the administrator has decided about the cases of corrected versions, with a second person where needed.</summary>
[Singleton]
public sealed class CaseDecisionLog(
    IDatabase database,
    WaitingUpdates updates,
    TwoPersonRule twoPersonRule,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct Moved = new("cases-updated", (row, words) =>
        new(
            $"Chuyển hồ sơ đang chạy của quy trình {row.OtherName} sang phiên bản {row.Detail}.",
            $"Moved the running cases of the procedure {words.ProcedureInEnglish} to version {row.Detail}."
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly AuditAct LeftOnOldVersion = new("cases-not-updated", (row, words) =>
        new(
            $"Để hồ sơ đang chạy của quy trình {row.OtherName} ở bản cũ, không chuyển sang phiên bản {row.Detail}.",
            $"Left the running cases of the procedure {words.ProcedureInEnglish} on their versions instead of version {row.Detail}."
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly AuditAct MovedBack = new("cases-update-undone", (row, words) =>
        new(
            $"Hoàn tác việc chuyển hồ sơ của quy trình {row.OtherName} sang phiên bản {row.Detail}.",
            $"Undid the move of the cases of the procedure {words.ProcedureInEnglish} to version {row.Detail}."
        )
    )
    {
        ConcernsAllCommittees = true,
    };

    internal Task<Refusal?> AllowMoveAsync(CorrectedProcedure procedure, string reason, Viewer by) =>
        twoPersonRule.GuardAsync(ActingUser.From(by), async guard =>
        {
            var inForce = procedure.InForce;
            var move = new CorrectionMove(inForce.Id, inForce.VersionId, [.. procedure.Versions], reason);
            var change = await NeedsApprovalAsync(procedure.Lineage, move, isUndo: false)
                ? DescribeMove(procedure, reason)
                : null;
            var refusal = by.Administrator
                ? guard.Check(new GuardedCaseMove(inForce.Id, reason), change)
                : Refusal.NotAllowed;
            if (refusal is null)
                await WriteAsync(
                    guard,
                    by,
                    Moved,
                    EntryOf(inForce) with
                    {
                        Reason = reason,
                    },
                    [PublicationStore.BuildRecordMoveCall(move)]
                );
            return refusal;
        });

    internal Task<Refusal?> AllowUndoAsync(Lineage lineage, Definition inForce, CorrectionMove move, Viewer by) =>
        twoPersonRule.GuardAsync(ActingUser.From(by), async guard =>
        {
            var change = await NeedsApprovalAsync(lineage, move, isUndo: true) ? DescribeUndo(inForce) : null;
            var refusal = by.Administrator
                ? guard.Check(new GuardedCaseMoveUndo(inForce.Id), change)
                : Refusal.NotAllowed;
            if (refusal is null)
                await WriteAsync(guard, by, MovedBack, EntryOf(inForce), []);
            return refusal;
        });

    internal Task ForgetAsync(CorrectionMove move) => database.WriteAsync([PublicationStore.BuildForgetMoveCall(move)]);

    internal Task SettleAsync(CorrectedProcedure procedure) => database.WriteAsync([MarkSettledCall(procedure)]);

    internal Task LeaveAsync(CorrectedProcedure procedure, string reason, Viewer by) =>
        WriteAsync(
            guard: null,
            by,
            LeftOnOldVersion,
            EntryOf(procedure.InForce) with
            {
                Reason = reason,
            },
            [MarkSettledCall(procedure)]
        );

    private static Call MarkSettledCall(CorrectedProcedure procedure) =>
        PublicationStore.BuildSettleCall(procedure.InForce.Id, procedure.Lineage.InForce!.Origin!);

    private static AuditLogEntry EntryOf(Definition inForce) =>
        new(Other: inForce.Name.Vi, Detail: $"{inForce.Version}");

    /// <summary>No administrator has written a shipped version, so a move between two of them needs no second person.</summary>
    private async Task<bool> NeedsApprovalAsync(Lineage lineage, CorrectionMove move, bool isUndo)
    {
        var inForce = lineage.InForce!;
        var published = referenceData.Current.Definitions.AllOf(inForce.Procedure);
        var earlier = lineage.Versions.Where(version => move.From.Contains(version.Id));
        foreach (var version in earlier.Where(version => !version.IsShipped || !inForce.IsShipped))
        {
            var before = await updates.ReadVersionAsync(isUndo ? inForce : version, default);
            var after = await updates.ReadVersionAsync(isUndo ? version : inForce, default);
            if (GuardedWorkflows.CanChangeAccess(published, before, after) || GuardedVotes.Differ(before, after))
                return true;
        }
        return false;
    }

    private AccessChange DescribeUndo(Definition inForce) =>
        new(
            new(
                $"Hoàn tác việc chuyển hồ sơ của quy trình {inForce.Name.Vi} sang phiên bản {inForce.Version}",
                $"Undo the move of the cases of {inForce.Name.En} to version {inForce.Version}"
            ),
            [
                new(
                    "Hồ sơ chưa được xử lý tiếp, kể cả hồ sơ hạn chế, trở lại các bước và người xử lý của bản cũ.",
                    "Cases that nobody has worked on since, also restricted ones, return to the steps and assignees of their old version."
                ),
            ],
            referenceData.Current.Directory.Root,
            []
        );

    private AccessChange DescribeMove(CorrectedProcedure procedure, string reason)
    {
        var (name, number) = (procedure.InForce.Name, procedure.InForce.Version);
        return new(
            new(
                $"Chuyển hồ sơ đang chạy của quy trình {name.Vi} sang phiên bản {number}",
                $"Move the running cases of {name.En} to version {number}"
            ),
            [
                new(
                    "Hồ sơ, kể cả hồ sơ hạn chế, sẽ theo các bước và người xử lý của bản này, gồm cả phần đơn vị đã sửa.",
                    "Cases, also restricted ones, will follow this version's steps and assignees, including the office's changes."
                ),
                .. procedure.Corrections.Select(note => new Text(
                    $"{note.Vi} ({note.Clause})",
                    $"{note.En} ({note.Clause})"
                )),
                RequestLines.Because(reason),
            ],
            referenceData.Current.Directory.Root,
            []
        );
    }

    private Task<bool> WriteAsync(
        AccessGuard? guard,
        Viewer by,
        AuditAct act,
        AuditLogEntry entry,
        Call[] otherCalls
    ) =>
        database.RunAsync(
            async transaction =>
            {
                await (guard?.BeginAsync(transaction) ?? Task.CompletedTask);
                var audit = await AuditLog.BuildAddCallsAsync(transaction, clock.Now, by.Person, by.Name, act, entry);
                await transaction.CommitAsync([audit, .. otherCalls]);
                return true;
            },
            alone: true
        );
}
