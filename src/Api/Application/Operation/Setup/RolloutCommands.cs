using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>
/// Changes the rollout and the start dates. No change lets anybody read more, so it needs no second person. A
/// restricted procedure still needs its order (<see cref="SwitchCommands"/>).
/// </summary>
[Singleton]
public sealed class RolloutCommands(
    IDatabase database,
    ReferenceDataCache referenceData,
    Assumptions assumptions,
    CaseClock clock
)
{
    /// <summary>Only earlier releases wrote this.</summary>
    internal static readonly AuditAct FirstDaySet = new("first-day-set", (row, words) => row switch
        {
            { FirstDay: null } => new(
                $"Quy trình {row.OtherName} không tự mở hồ sơ nữa.",
                $"The procedure {words.ProcedureInEnglish} no longer opens cases automatically."
            ),
            { Detail: not null } => new(
                $"Áp dụng quy trình {row.OtherName} từ {words.From}: {row.Detail}.",
                $"Set the start date of the procedure {words.ProcedureInEnglish} to {words.From}: {row.Detail}."
            ),
            _ => new(
                $"Áp dụng quy trình {row.OtherName} từ {words.From}.",
                $"Set the start date of the procedure {words.ProcedureInEnglish} to {words.From}."
            ),
        });

    public static readonly AuditAct RolloutChanged = new("rollout-changed", (row, words) =>
        row.FirstDay is null
            ? new(
                $"Tắt nhóm quy trình {row.OtherName}: {row.Detail}.",
                $"Switched off the group {words.GroupInEnglish}: {row.Detail}."
            )
            : new(
                $"Bật nhóm quy trình {row.OtherName} từ {words.From}: {row.Detail}.",
                $"Switched on the group {words.GroupInEnglish} from {words.From}: {row.Detail}."
            )
    );

    internal static readonly Refusal DayInPast = Refusal.Invalid(
        "day",
        "Ngày này đã qua. Đề nghị chọn từ hôm nay trở đi.",
        "This date is in the past. Choose today or a later date."
    );

    /// <summary>A change that changes nothing is accepted, and writes nothing.</summary>
    public async Task<Refusal?> ChangeAsync(ActingUser by, RolloutChange change)
    {
        if (!by.Administrator)
            return Refusal.NotAllowed;
        var current = await referenceData.RefreshAsync();
        var now = clock.Now;
        if ((change.Check(current.Directory, now.Day) ?? assumptions.Check(change.Accept)) is { } refusal)
            return refusal;

        await database.RunAsync(transaction => WriteAsync(transaction, by, change, current, now), alone: true);
        await referenceData.RefreshAsync();
        return null;
    }

    /// <returns>whether anything was written</returns>
    private async Task<bool> WriteAsync(
        ITransaction transaction,
        ActingUser by,
        RolloutChange change,
        ReferenceData current,
        Instant now
    )
    {
        // Another administrator may be changing the rollout. Wait for them, and then read it.
        await AuditLog.LockAsync(transaction);
        var switches = RolloutSwitches.Untouched;
        var firstDays = new Dictionary<string, FirstDay>();
        var suggested = new List<SuggestionPlace>();
        await transaction.ReadAsync(
            RolloutSwitches.BuildReadQuery(found => switches = found),
            FirstDayStore.BuildReadQuery(firstDays),
            SuggestionStore.BuildPlacesQuery(suggested.Add)
        );
        var before = current with { Switchboard = switches, FirstDays = firstDays.ToImmutableDictionary() };
        var plan = new RolloutPlan(change, before, now.Day);
        var acceptanceCalls = await assumptions.BuildAcceptCallsAsync(transaction, by, change.Accept);
        if (plan.Moves.Count == 0)
        {
            if (acceptanceCalls.Length > 0)
                await transaction.CommitAsync(acceptanceCalls);
            return acceptanceCalls.Length > 0;
        }

        var after = plan.After;
        var withdrawn = suggested.Where(place => !after.IsInUse(place.Procedure, place.Organisation, now.Day));
        var entries = plan.Moves.Select(move => (RolloutChanged, EntryOf(move, current.Directory, now.Day)));
        await transaction.CommitAsync([
            .. acceptanceCalls,
            after.Board.BuildStoreCall(),
            .. change.OpensAtOnce
                ? [ScheduleStore.BuildMakeDueCall(DailyOpenings.ScheduleName, now)]
                : Array.Empty<Call>(),
            .. plan.ChangedFirstDays.SelectMany(changed => FirstDayStore.BuildSetCalls(changed.Key, changed.Value)),
            .. SuggestionStore.BuildDeleteCalls(withdrawn),
            .. await AuditLog.BuildAddCallsAsync(transaction, now, by.Person, by.Name, [.. entries]),
            ReferenceDataCache.BuildInvalidateCall(),
        ]);
        return true;
    }

    /// <summary>An entry without a day says that the group was switched off.</summary>
    private static AuditLogEntry EntryOf(GroupChange move, OrganisationDirectory directory, DateOnly today)
    {
        DateOnly? firstDay = move.To.IsOn ? move.To.From ?? today : null;
        return new(First: firstDay, Other: move.Group.Name.Vi, Detail: DescribeUnits(move, directory, today));
    }

    private static string DescribeUnits(GroupChange move, OrganisationDirectory directory, DateOnly today)
    {
        OrganisationId[] others = [.. RolloutSwitches.UnitsOn(today, directory).Except(move.Units)];
        if (others.Length == 0)
            return "toàn tỉnh";
        if (move.Units.Length == 0)
            return "các đơn vị thành lập sau";
        return others.Length < move.Units.Length ? $"toàn tỉnh, trừ {Names(others)}" : Names(move.Units);

        string Names(OrganisationId[] units) =>
            string.Join(", ", units.Select(unit => RolloutQueries.NameOf(unit, directory, Language.Vietnamese)));
    }
}
