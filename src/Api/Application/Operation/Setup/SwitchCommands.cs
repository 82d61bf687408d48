using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>A procedure that an order switches on.</summary>
/// <param name="Number">the order's number; null: the procedure is off, so nobody can open a case and no list shows it</param>
/// <param name="About">what it is for, and what the order has to settle first</param>
/// <param name="Assumptions">the assumed values that decide its outcomes</param>
public sealed record SwitchView(
    string Procedure,
    string Name,
    string? Number,
    DateOnly? Date,
    string? About,
    IReadOnlyList<AssumptionView> Assumptions
);

/// <summary>Switches on procedures that are shipped switched off. The order is recorded in the audit log.</summary>
[Singleton]
public sealed class SwitchCommands(
    IDatabase database,
    ReferenceDataCache referenceData,
    Assumptions assumptions,
    CaseClock clock,
    RestrictedStorage storage
)
{
    private static readonly AuditAct SwitchedOn = new("procedure-switched-on", (row, words) =>
        new(
            $"Bật quy trình {row.OtherName} theo quyết định số {row.Detail} ngày {words.From}.",
            $"Switched on the procedure {words.ProcedureInEnglish} under decision {row.Detail}, dated {words.From}."
        )
    );

    private const int MaxNumberLength = 60;

    /// <summary>Lists the procedures that need an order, each with its order if there is one.</summary>
    public async Task<IReadOnlyList<SwitchView>> ListAsync(Language language)
    {
        var definitions = referenceData.Current.Definitions;
        var views = new List<SwitchView>();
        foreach (var definition in definitions.PublishedOrSwitchedOff)
        {
            if (!definitions.Switches.TryGetValue(definition.Id, out var order))
                continue;
            var assumed = await assumptions.ListAsync([definition.Id], language);
            var name = definition.Name.In(language);
            views.Add(new(definition.Id, name, order?.Number, order?.Date, definition.About?.In(language), assumed));
        }
        return views;
    }

    /// <summary>One order may switch on several procedures: all of them or none.</summary>
    /// <param name="accept">the assumed values that the administrator has read and accepts</param>
    public async Task<Refusal?> SwitchOnAsync(
        ActingUser by,
        IReadOnlyCollection<string> procedures,
        string? number,
        DateOnly? date,
        IReadOnlyList<string>? accept = null
    )
    {
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (procedures.Count == 0)
            return Refusal.ForField(
                "procedures",
                "missing",
                new("Đề nghị chọn quy trình cần bật.", "Choose the procedures to switch on.")
            );
        if (string.IsNullOrWhiteSpace(number) || number.Trim().Length > MaxNumberLength)
            return Refusal.Invalid(
                "number",
                $"Đề nghị ghi số quyết định, ví dụ 12-QĐ/TU. Tối đa {MaxNumberLength} ký tự.",
                $"Enter the decision number, such as 12-QĐ/TU (up to {MaxNumberLength} characters)."
            );
        if (date is not { } orderDate)
            return Refusal.Invalid(
                "date",
                "Đề nghị ghi ngày quyết định, ví dụ 05/02/2026.",
                "Enter the decision date, such as 05/02/2026."
            );
        if (orderDate > clock.Today)
            return Refusal.Invalid(
                "date",
                $"Ngày {orderDate.Print()} ở sau hôm nay ({clock.Today.Print()}).",
                $"{orderDate.Print()} is after today ({clock.Today.Print()})."
            );
        if (assumptions.Check(accept) is { } notAssumed)
            return notAssumed;
        var order = new SwitchOrder(number.Trim(), orderDate);
        var refusal = await database.RunAsync(
            transaction => WriteAsync(transaction, by, procedures, order, accept),
            alone: true
        );
        await referenceData.RefreshAsync();
        return refusal;
    }

    private async Task<Refusal?> WriteAsync(
        ITransaction transaction,
        ActingUser by,
        IEnumerable<string> procedures,
        SwitchOrder order,
        IReadOnlyList<string>? accept
    )
    {
        await AuditLog.LockAsync(transaction);
        var switches = new Dictionary<string, SwitchOrder?>();
        await transaction.ReadAsync(SwitchStore.BuildReadAllQuery(switches));
        var calls = new List<Call>();
        foreach (var procedure in procedures.Distinct().Order(StringComparer.Ordinal))
        {
            if (
                !switches.TryGetValue(procedure, out var existing)
                || referenceData.Current.Definitions.LatestEvenIfOff(procedure) is not { } definition
            )
                return Refusals.NotFound;
            if (storage.RefusalOf(definition) is { } noKey)
                return noKey;
            if (existing is not null)
                return Refusal.ForField(
                    "procedures",
                    "already-on",
                    new(
                        $"{definition.Name.Vi} đã bật theo quyết định số {existing.Number} ngày {existing.Date.Print()}.",
                        $"{definition.Name.En} was switched on under decision {existing.Number}, dated "
                            + $"{existing.Date.Print()}."
                    )
                );
            calls.Add(SwitchStore.BuildSwitchOnCall(procedure, order));
            var entry = new AuditLogEntry(First: order.Date, Other: definition.Name.Vi, Detail: order.Number);
            calls.Add(await AuditLog.BuildAddCallsAsync(transaction, clock.Now, by.Person, by.Name, SwitchedOn, entry));
        }
        calls.AddRange(await assumptions.BuildAcceptCallsAsync(transaction, by, accept));
        await transaction.CommitAsync([.. calls, ReferenceDataCache.BuildInvalidateCall()]);
        return null;
    }
}
