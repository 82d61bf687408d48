using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>Corrects a step by the mechanism that <see cref="FixPlanner"/> chooses.</summary>
[Singleton]
public sealed class FixCommands(
    CaseStore cases,
    FixPlanner planner,
    CorrectionCommands corrections,
    WorkItemCommands workItems,
    ViewContexts views
)
{
    private static readonly Refusal PlanChanged = new(
        Refusal.StaleVersion.Code,
        "Hồ sơ vừa thay đổi nên cách sửa cũng khác. Nội dung đã nhập vẫn còn; đề nghị xem lại.",
        "The case has just changed, which affects how it can be corrected. Your entries have been kept; "
            + "please review them."
    );

    /// <summary>Returns the refusal, or null when it is done.</summary>
    /// <param name="confirmedMethod">the method that the viewer has confirmed; any other is refused</param>
    public async Task<Refusal?> FixAsync(Viewer viewer, CaseId id, StepCorrection correction, FixMethod confirmedMethod)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return Refusal.NoSuchCase;
        var planResult = await planner.PlanAsync(correction, found, views.Context(viewer, Language.Vietnamese));
        if (planResult.IsRefused)
            return planResult.Refusal;
        var plan = planResult.Value;
        if (plan.Way != confirmedMethod || plan.Way == FixMethod.Ask)
            return PlanChanged;
        if (plan.Item is { } item)
            return (
                await workItems.TakeBackWithAsync(viewer, item, await FormOfAsync(correction, found, viewer))
            ).Refusal;

        var planned = correction with
        {
            Reopens = plan.Way is FixMethod.Reopen or FixMethod.ProposeReopening,
            NeedsConsent = plan.NeedsConsent,
        };
        return CaseCommands.Result(await corrections.CorrectWithPapersAsync(viewer, found, planned)).Refusal;
    }

    private async Task<JsonElement?> FormOfAsync(StepCorrection correction, FoundCase found, Viewer viewer) =>
        correction.Data.ValueKind == JsonValueKind.Object
            ? (await corrections.RequestedChangeAsync(viewer, found, correction)).Data
            : null;
}
