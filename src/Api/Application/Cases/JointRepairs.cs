using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>A need-to-know case that has a fault, as an administrator sees it.</summary>
/// <param name="Mark">the same each time, and nothing that leads to the case</param>
/// <param name="IsAsked">who heads the body that handles it has said what to do</param>
public sealed record RestrictedFault(string Mark, bool IsAsked);

/// <summary>
/// A need-to-know case with a fault is got going by two people together: who heads the body that handles it says on its page what to do; an administrator, who sees a mark
/// and nothing else, lets it be done.
/// </summary>
public sealed class JointRepairs(RestrictedFaultStore faults, CaseStore cases, CaseRunner runner, Views views)
{
    private static readonly string[] Heads = [Roles.InspectionHead, Roles.CommitteeSecretary, Roles.CellSecretary];
    private static readonly Refusal SamePerson = new(
        "same-person",
        "Người đề nghị và người quản trị phải là hai đồng chí khác nhau.",
        "Who asks and the administrator have to be two people."
    );
    private static readonly Refusal NotRepaired = new(
        "not-repaired",
        "Chưa xử lý được. Người đề nghị xem được lý do trên trang hồ sơ.",
        "It could not be repaired. Who asked for it can see why on the page of the case."
    );

    /// <summary>Whether somebody who knows the case may say how it is repaired.</summary>
    internal static bool MayAsk(CaseState @case, Viewer viewer) =>
        @case.Class.IsNeedToKnow() && @case.Subject.Person != viewer.Person && viewer.HoldsAny(Heads);

    /// <summary>What an administrator has to see to; nothing for anybody else.</summary>
    public async Task<IReadOnlyList<RestrictedFault>> ListAsync(Viewer viewer, CancellationToken cancel = default) =>
        viewer.Administrator
            ? [.. (await faults.ListAsync(cancel)).Select(fault => new RestrictedFault(fault.Mark, fault.IsAsked))]
            : [];

    /// <summary>Says what is to be done with a parked token. It is done when an administrator lets it be.</summary>
    public async Task<Refusal?> AskAsync(Viewer viewer, CaseId id, int token, RepairAct act, string? to, string? reason)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { State: var state })
            return Refusal.NoSuchCase;
        if (!MayAsk(state, viewer))
            return Refusal.NotAllowed;
        if (state.Tokens.GetValueOrDefault(token)?.Fault is null)
            return Refusal.AlreadyDone;
        if (string.IsNullOrWhiteSpace(reason))
            return Refusal.At("reason", Refusal.ReasonMissing.Code, Refusal.ReasonMissing.Sentence);
        await faults.AskAsync(
            new(
                id,
                token,
                act,
                to,
                reason.Trim(),
                CaseCommands.Actor(viewer, state.Organisation, views.Context(viewer, Language.Vietnamese)) with
                {
                    Administrator = false,
                }
            )
        );
        return null;
    }

    /// <summary>Does what was asked for. The act is that of who asked: the administrator comes to know nothing of the case.</summary>
    public async Task<Refusal?> DoAsync(Viewer administrator, string mark)
    {
        if (!administrator.Administrator)
            return Refusal.NotAllowed;
        if (await faults.AskedAsync(mark) is not { } asked)
            return Refusals.NotFound;
        if (asked.By.Person == administrator.Person)
            return SamePerson;
        var repair = new Repair(
            asked.Token,
            asked.Act,
            asked.To,
            $"{asked.Reason} (cùng người quản trị {administrator.Name})"
        )
        {
            By = asked.By with { Administrator = true },
        };
        var result = await runner.HandleAsync(asked.Case, repair);
        await faults.ForgetAsync(mark);
        return result is RunResult.Done ? null : NotRepaired;
    }
}
