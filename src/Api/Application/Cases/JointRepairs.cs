using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>A restricted case that has a fault, as an administrator sees it.</summary>
/// <param name="Mark">a stable identifier that does not reveal the case</param>
/// <param name="IsAsked">the head of the handling body has proposed a repair</param>
public sealed record RestrictedFault(string Mark, bool IsAsked);

/// <summary>
/// Repairs a fault in a restricted case, which takes two people. The head of the handling body proposes a repair on the case page. An
/// administrator, who sees only a mark, approves it.
/// </summary>
[Singleton]
public sealed class JointRepairs(RestrictedFaultStore faults, CaseStore cases, CaseRunner runner, ViewContexts views)
{
    private static readonly string[] HeadRoles = [Roles.InspectionHead, Roles.CommitteeSecretary, Roles.CellSecretary];
    private static readonly Refusal SamePerson = new(
        "same-person",
        "Người đề nghị và người quản trị phải là hai đồng chí khác nhau.",
        "The requester and the administrator must be different people."
    );
    private static readonly Refusal NotRepaired = new(
        "not-repaired",
        "Chưa xử lý được. Người đề nghị xem được lý do trên trang hồ sơ.",
        "The repair failed. The requester can see why on the case page."
    );

    /// <summary>Whether a viewer with access to the case may propose a repair.</summary>
    internal static bool MayPropose(CaseState @case, Viewer viewer) =>
        @case.Class.IsNeedToKnow() && @case.Subject.Person != viewer.Person && viewer.HoldsAny(HeadRoles);

    /// <summary>Lists the faults for an administrator. Everybody else gets an empty list.</summary>
    public async Task<IReadOnlyList<RestrictedFault>> ListAsync(Viewer viewer, CancellationToken cancel = default) =>
        viewer.Administrator
            ? [.. (await faults.ListAsync(cancel)).Select(fault => new RestrictedFault(fault.Mark, fault.IsAsked))]
            : [];

    /// <summary>Proposes a repair for a step that has failed. The repair runs when an administrator approves it.</summary>
    public async Task<Refusal?> ProposeAsync(
        Viewer viewer,
        CaseId id,
        int token,
        RepairAct act,
        string? to,
        string? reason
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { State: var state })
            return Refusal.NoSuchCase;
        if (!MayPropose(state, viewer))
            return Refusal.NotAllowed;
        if (state.Tokens.GetValueOrDefault(token)?.Fault is null)
            return Refusal.AlreadyDone;
        if (string.IsNullOrWhiteSpace(reason))
            return Remarks.NoReason;
        var by = Actors.FromViewer(viewer, state.Organisation, views.Context(viewer, Language.Vietnamese));
        await faults.RequestRepairAsync(new(id, token, act, to, reason.Trim(), by with { Administrator = false }));
        return null;
    }

    /// <summary>Runs the proposed repair in the name of the person who proposed it. The administrator learns nothing about the case.</summary>
    public async Task<Refusal?> ApproveAsync(Viewer administrator, string mark)
    {
        if (!administrator.Administrator)
            return Refusal.NotAllowed;
        if (await faults.RequestedRepairAsync(mark) is not { } request)
            return Refusals.NotFound;
        if (request.By.Person == administrator.Person)
            return SamePerson;
        var repair = new Repair(
            request.Token,
            request.Act,
            request.To,
            $"{request.Reason} (cùng người quản trị {administrator.Name})"
        )
        {
            By = request.By with { Administrator = true },
        };
        var result = await runner.RunAsync(request.Case, repair);
        await faults.ForgetAsync(mark);
        return result is RunResult.Done ? null : NotRepaired;
    }
}
