using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Figures.Locks;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Figures.Locks;

/// <summary>
/// Locks the figures of a period, and reopens them unless an organisation above has locked that period. The acts run one at a time across
/// all hosts, and each is written to the audit log.
/// </summary>
[Singleton]
public sealed class LockCommands(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    FormReports reports
)
{
    private static readonly AuditAct Locked = new("figures-locked", (row, _) =>
        new(
            $"Chốt số liệu {row.OtherName} của {row.PersonName}{(row.Detail is null ? "" : $"; {row.Detail}")}.",
            $"Locked the {row.OtherName} figures for {row.PersonName}{(row.Detail is null ? "" : $"; {row.Detail}")}."
        )
    );

    private static readonly AuditAct Reopened = new("figures-reopened", (row, _) =>
        new(
            $"Mở lại số liệu {row.OtherName} của {row.PersonName}.",
            $"Unlocked the {row.OtherName} figures for {row.PersonName}."
        )
    );

    private static readonly Refusal LockedByParent =
            new(
                "built-on",
                "Cấp trên đã chốt số liệu kỳ này nên không mở lại được.",
                "The level above has locked this period, so you cannot unlock it."
            ),
        NotLocked = new("not-locked", "Số liệu kỳ này chưa chốt.", "The figures for this period are not locked.");

    /// <param name="forThoseBelow">also lock the lower units that have not locked yet</param>
    /// <returns>how many organisations were locked, or why none was</returns>
    public async Task<Result<int>> LockAsync(
        Viewer viewer,
        OrganisationId unit,
        FigurePeriod period,
        bool forThoseBelow,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        if (CheckAccess(viewer, unit) is { } refusal)
            return refusal;
        while (true)
        {
            // Counting is slow, so it runs outside the transaction. If somebody has locked figures meanwhile, count again.
            var report = await reports.ReadAsync(period, cancel);
            var decision = FigureLocking.Decide(report, unit, forThoseBelow, clock.Today);
            if (decision.Refusal is not null)
            {
                var isRepeat = await IsRepeatedRequestAsync(idempotency, queries =>
                    database.ReadAsync(default, queries)
                );
                return isRepeat ? 0 : decision.Refusal;
            }
            if (await WriteAsync(viewer, unit, period, report, decision, idempotency) is { } written)
                return written;
        }
    }

    /// <summary>Unlocks the figures of a period.</summary>
    public async Task<Refusal?> ReopenAsync(
        Viewer viewer,
        OrganisationId unit,
        FigurePeriod period,
        string? reason,
        Idempotency? idempotency = null
    )
    {
        if (CheckAccess(viewer, unit) is { } refusal)
            return refusal;
        if (Remarks.TooLong(reason) is { } tooLong)
            return tooLong;
        if (string.IsNullOrWhiteSpace(reason))
            return Refusal.ForField("reason", "required", Refusal.ReasonMissing.Sentence);
        return await database.RunAsync(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                var now = clock.Now;
                var tree = referenceData.Current.Directory;
                var locked = await FigureLockStore.LockedOrganisationsAsync(period, transaction.ReadAsync);
                if (await IsRepeatedRequestAsync(idempotency, transaction.ReadAsync))
                    return null;
                if (!locked.Contains(unit))
                    return NotLocked;
                if (tree.AncestorsAt(unit, period.Last).Any(locked.Contains))
                    return LockedByParent;
                var entry = AuditEntryOf(unit, period) with { Reason = reason.Trim() };
                await transaction.CommitAsync([
                    FigureLockStore.BuildUndoCall(unit, period, now, viewer.Person),
                    await AuditLog.BuildAddCallsAsync(
                        transaction,
                        now,
                        viewer.Person,
                        viewer.Name,
                        Reopened,
                        entry,
                        idempotency
                    ),
                ]);
                return (Refusal?)null;
            },
            alone: true
        );
    }

    private Refusal? CheckAccess(Viewer viewer, OrganisationId unit)
    {
        var tree = referenceData.Current.Directory;
        if (tree.Find(unit) is null || !viewer.Sees(tree.PathAt(unit, viewer.Today)))
            return Refusals.NotFound;
        return ReportingUnits.MayMaintainFigures(unit, viewer.Person, tree, viewer.Today) ? null : Refusal.NotAllowed;
    }

    /// <returns>null if somebody has locked or reopened figures since they were counted</returns>
    private Task<int?> WriteAsync(
        Viewer viewer,
        OrganisationId unit,
        FigurePeriod period,
        ReportBook report,
        LockDecision decision,
        Idempotency? idempotency
    ) =>
        database.RunAsync<int?>(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                var now = clock.Now;
                if (await IsRepeatedRequestAsync(idempotency, transaction.ReadAsync))
                    return 0;
                var locked = await FigureLockStore.LockedOrganisationsAsync(period, transaction.ReadAsync);
                if (!locked.SetEquals(report.Locked))
                    return null;
                var tree = report.Register.Tree;
                var lowerUnitCount = decision.Units.Length - 1;
                var names = decision
                    .Units.Take(lowerUnitCount)
                    .Take(10)
                    .Select(entry => tree.NameOf(entry.Unit))
                    .ToArray();
                var detail =
                    lowerUnitCount == 0
                        ? null
                        : $"chốt thay {Numbers.Format(lowerUnitCount).Vi} đơn vị: {string.Join(", ", names)}{(lowerUnitCount > names.Length ? "…" : "")}";
                var logged = AuditEntryOf(unit, period) with { Detail = detail };
                await transaction.CommitAsync([
                    .. decision
                        .Units.SelectMany(entry => report.MergedInto(entry.Unit))
                        .Select(merged => FigureLockStore.BuildUndoCall(merged, period, now, viewer.Person)),
                    .. decision.Units.Select(entry =>
                        FigureLockStore.BuildLockCall(entry.Unit, period, now, viewer.Person, entry.Figures)
                    ),
                    await AuditLog.BuildAddCallsAsync(
                        transaction,
                        now,
                        viewer.Person,
                        viewer.Name,
                        Locked,
                        logged,
                        idempotency
                    ),
                ]);
                return decision.Units.Length;
            },
            alone: true
        );

    private static async Task<bool> IsRepeatedRequestAsync(Idempotency? idempotency, Func<Query[], Task> read)
    {
        var answered = false;
        if (idempotency is not null)
            await read([AuditLog.BuildEarlierRequestQuery(idempotency, (_, _, _) => answered = true)]);
        return answered;
    }

    private AuditLogEntry AuditEntryOf(OrganisationId unit, FigurePeriod period) =>
        new(
            PersonName: referenceData.Current.Directory.NameOf(unit),
            Organisation: unit,
            First: period.First,
            Last: period.Last,
            Other: period.Name.Vi
        );
}
