using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Designing;

/// <summary>
/// Retires a procedure or takes it back into use. Both actions are written to the audit log. Running cases continue
/// either way.
/// </summary>
[Singleton]
public sealed class RetirementCommands(
    IDatabase database,
    DefinitionVersionStore versions,
    PublicationStore publications,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct RetiredAct = new("procedure-stopped", (row, words) =>
        new($"Thôi dùng quy trình {row.OtherName}.", $"Stopped using the procedure {words.ProcedureInEnglish}.")
    );

    private static readonly AuditAct ReinstatedAct = new("procedure-used-again", (row, words) =>
        new($"Dùng lại quy trình {row.OtherName}.", $"Put the procedure {words.ProcedureInEnglish} back into use.")
    );

    private const int MaxReasonLength = 500;
    public static readonly Refusal NotInUse = new(
        "not-in-use",
        "Quy trình này không đang dùng.",
        "This procedure is not in use."
    );
    private static readonly Refusal NeverUsed = new(
        "never-used",
        "Quy trình này chưa từng được dùng; đồng chí công bố bản nháp.",
        "This procedure has never been in use. Publish its draft instead."
    );

    public async Task<Refusal?> RetireAsync(string procedure, string? reason, ActingUser by)
    {
        if (await versions.ListAsync(procedure) is not { IsEmpty: false } all)
            return DefinitionRefusals.NoSuchDefinition;
        if (all.FirstOrDefault(version => version.Published) is not { } inForce)
            return NotInUse;
        if (string.IsNullOrWhiteSpace(reason))
            return Remarks.NoReason;
        if (reason.Length > MaxReasonLength)
            return Refusal.ForField(
                "reason",
                "too-long",
                new(
                    $"Lý do dài quá {MaxReasonLength} chữ cái. Đề nghị viết ngắn lại.",
                    $"The reason cannot be longer than {MaxReasonLength} characters."
                )
            );
        return await SetInForceAsync(inForce, false, by, RetiredAct, reason.Trim()) ? null : NotInUse;
    }

    /// <summary>Puts the last used version back into force, if everything that it refers to still exists.</summary>
    /// <param name="reason">where the action was taken, if not on the Procedures page</param>
    public async Task<Refusal?> ReinstateAsync(string procedure, ActingUser by, string? reason = null)
    {
        if (await versions.ListAsync(procedure) is not { IsEmpty: false } all)
            return DefinitionRefusals.NoSuchDefinition;
        if (all.Any(version => version.Published))
            return null;
        // a version whose publication was undone must not come back this way
        var restored = await publications.LatestAsync(procedure) is { UndoneAt: not null } undone
            ? undone.Previous
            : null;
        var retired = all.Where(version => version.State == DefinitionVersion.Retired);
        if (
            retired.OrderByDescending(version => version.Id == restored).FirstOrDefault() is not { } last
            || await versions.JsonAsync(last.Id) is not { } json
        )
            return NeverUsed;
        if (
            DefinitionChecks.Errors(WorkflowDocument.Parse(json), referenceData.CheckFacts()) is
            { IsEmpty: false } errors
        )
            return DefinitionRefusals.ToRefusal(errors);
        await SetInForceAsync(last, true, by, ReinstatedAct, reason);
        return null;
    }

    /// <summary>Returns false if somebody else has already made this change.</summary>
    private async Task<bool> SetInForceAsync(
        DefinitionVersion version,
        bool inForce,
        ActingUser by,
        AuditAct act,
        string? reason
    )
    {
        var hasChanged = await database.RunAsync(
            async transaction =>
            {
                await AuditLog.LockAsync(transaction);
                var wasInForce = false;
                await transaction.ReadAsync(
                    DefinitionVersionStore.BuildIsInForceQuery(version.Id, found => wasInForce = found)
                );
                if (wasInForce == inForce)
                    return false;
                await transaction.CommitAsync([
                    DefinitionVersionStore.BuildSetInForceCall(version.Id, inForce),
                    await AuditLog.BuildAddCallsAsync(
                        transaction,
                        clock.Now,
                        by.Person,
                        by.Name,
                        act,
                        new(Other: version.Name, Reason: reason)
                    ),
                    ReferenceDataCache.BuildInvalidateCall(),
                ]);
                return true;
            },
            alone: true
        );
        await referenceData.RefreshAsync();
        return hasChanged;
    }
}
