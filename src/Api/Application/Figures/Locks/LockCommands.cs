using Procedures.Api.Application.Auditing;
using Procedures.Api.Application.Figures.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Figures;
using Procedures.Figures.Locks;
using Procedures.Running;

namespace Procedures.Api.Application.Figures.Locks;

/// <summary>
/// Locks the figures of a period, and reopens them unless an organisation above has locked that period. The acts run one at a time across
/// all hosts, and each is written to the audit log.
/// </summary>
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
            $"Locked the figures of {row.OtherName} of {row.PersonName}{(row.Detail is null ? "" : $"; {row.Detail}")}."
        )
    );

    private static readonly AuditAct Reopened = new("figures-reopened", (row, _) =>
        new(
            $"Mở lại số liệu {row.OtherName} của {row.PersonName}.",
            $"Opened the figures of {row.OtherName} of {row.PersonName} again."
        )
    );

    private static readonly Refusal BuiltOn =
            new(
                "built-on",
                "Cấp trên đã chốt số liệu kỳ này nên không mở lại được.",
                "The organisation above has locked this period, so it cannot be opened again."
            ),
        NotLocked = new("not-locked", "Số liệu kỳ này chưa chốt.", "The figures of this period are not locked.");

    /// <param name="forThoseBelow">also lock the lower units that have not locked yet</param>
    /// <returns>how many organisations were locked, or why none was</returns>
    public async Task<(int Units, Refusal? Refusal)> LockAsync(
        Viewer by,
        OrganisationId unit,
        FigurePeriod period,
        bool forThoseBelow,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        if (RefusalOf(by, unit) is { } refusal)
            return (0, refusal);
        while (true)
        {
            // Counting is slow, so it runs outside the transaction. If somebody has locked figures meanwhile, count again.
            var book = await reports.BookAsync(period, cancel);
            var decision = FigureLocking.Decide(book, unit, forThoseBelow, clock.Today);
            if (
                decision.Refusal is null
                && await WriteAsync(by, unit, period, book, decision, idempotency) is { } written
            )
                return (written, null);
            if (decision.Refusal is not null)
                return (0, await WasAnsweredAsync(idempotency) ? null : decision.Refusal);
        }
    }

    /// <summary>Takes a lock back.</summary>
    public async Task<Refusal?> ReopenAsync(
        Viewer by,
        OrganisationId unit,
        FigurePeriod period,
        string? reason,
        Idempotency? idempotency = null
    )
    {
        if (RefusalOf(by, unit) is { } refusal)
            return refusal;
        if (Remarks.TooLong(reason) is { } tooLong)
            return tooLong;
        if (string.IsNullOrWhiteSpace(reason))
            return Refusal.At("reason", "required", Refusal.ReasonMissing.Sentence);
        return await database.RunAsync(
            async session =>
            {
                await AuditLog.LockAsync(session);
                var now = clock.Now;
                var tree = referenceData.Current.Directory;
                var locked = await FigureLockStore.WhoAsync(period, session.ReadAsync);
                var answered = false;
                if (idempotency is not null)
                    await session.ReadAsync(AuditLog.Answered(idempotency, (_, _, _) => answered = true));
                if (answered)
                    return null;
                if (!locked.Contains(unit))
                    return NotLocked;
                if (tree.AncestorsAt(unit, period.Last).Any(locked.Contains))
                    return BuiltOn;
                await session.CommitAsync([
                    FigureLockStore.Undoing(unit, period, now, by.Person),
                    await EntryAsync(session, now, by, Reopened, unit, period, null, reason.Trim(), idempotency),
                ]);
                return (Refusal?)null;
            },
            alone: true
        );
    }

    private Refusal? RefusalOf(Viewer by, OrganisationId unit)
    {
        var tree = referenceData.Current.Directory;
        return tree.Find(unit) is null || !by.Sees(tree.PathAt(unit, by.Today)) ? Refusals.NotFound
            : ReportingUnits.MayKeep(unit, by.Person, tree, by.Today) ? null
            : Refusal.NotAllowed;
    }

    /// <returns>null if somebody has locked or reopened figures since they were counted</returns>
    private Task<int?> WriteAsync(
        Viewer by,
        OrganisationId unit,
        FigurePeriod period,
        ReportBook book,
        LockDecision decision,
        Idempotency? idempotency
    ) =>
        database.RunAsync<int?>(
            async session =>
            {
                await AuditLog.LockAsync(session);
                var now = clock.Now;
                var answered = false;
                if (idempotency is not null)
                    await session.ReadAsync(AuditLog.Answered(idempotency, (_, _, _) => answered = true));
                if (answered)
                    return 0;
                if (!(await FigureLockStore.WhoAsync(period, session.ReadAsync)).SetEquals(book.Locked))
                    return null;
                var tree = book.Register.Tree;
                var others = decision.Units.Length - 1;
                var named = decision.Units.Take(others).Take(10).Select(entry => tree.NameOf(entry.Unit)).ToArray();
                var detail =
                    others == 0
                        ? null
                        : $"chốt thay {Written.Number(others)} đơn vị: {string.Join(", ", named)}{(others > named.Length ? "…" : "")}";
                await session.CommitAsync([
                    .. decision
                        .Units.SelectMany(entry => book.MergedInto(entry.Unit))
                        .Select(merged => FigureLockStore.Undoing(merged, period, now, by.Person)),
                    .. decision.Units.Select(entry =>
                        FigureLockStore.Locking(entry.Unit, period, now, by.Person, entry.Figures)
                    ),
                    await EntryAsync(session, now, by, Locked, unit, period, detail, null, idempotency),
                ]);
                return decision.Units.Length;
            },
            alone: true
        );

    private async Task<bool> WasAnsweredAsync(Idempotency? idempotency)
    {
        var answered = false;
        if (idempotency is not null)
            await database.ReadAsync(default, AuditLog.Answered(idempotency, (_, _, _) => answered = true));
        return answered;
    }

    private Task<Call> EntryAsync(
        ITransaction session,
        Instant now,
        Viewer by,
        AuditAct act,
        OrganisationId unit,
        FigurePeriod period,
        string? detail,
        string? reason,
        Idempotency? idempotency
    ) =>
        AuditLog.AddingAsync(
            session,
            now,
            by.Person,
            by.Name,
            act,
            new(
                PersonName: referenceData.Current.Directory.NameOf(unit),
                Organisation: unit,
                First: period.First,
                Last: period.Last,
                Other: period.Name.Vi,
                Reason: reason,
                Detail: detail
            ),
            idempotency
        );
}
