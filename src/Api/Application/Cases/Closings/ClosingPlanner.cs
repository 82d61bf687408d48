using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>Decides which cases can be closed. The preview and the command both use it.</summary>
[Singleton]
public sealed class ClosingPlanner(
    StaleCaseStore staleCases,
    OpenCaseStore openCases,
    CaseDryRun dryRuns,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    /// <summary>The most cases in one closing. They share one transaction, and other writers wait for it.</summary>
    public const int MaxCases = 500;

    /// <param name="ids">cases that the viewer may see</param>
    /// <param name="close">the shared command, which is completed for each case</param>
    /// <param name="marks">each case's version token from the preview; a case that has changed since is skipped</param>
    internal async Task<ClosingPlan> PlanAsync(
        IReadOnlyCollection<CaseId> ids,
        CloseInBulk close,
        IReadOnlyDictionary<CaseId, string?> marks,
        ViewContext context
    )
    {
        var plan = new ClosingPlan((await openCases.StatesAsync(ids)).Values, views.Definition);
        foreach (var state in plan.Included)
        {
            var command = CommandFor(state, plan, close with { Mark = marks.GetValueOrDefault(state.Id) }, context);
            if (await dryRuns.RefusalOfAsync(state, command) is { } refusal)
                plan.LeaveOut(state.Id, refusal);
        }
        foreach (var id in await staleCases.FilterLaunchingAsync(ids))
            plan.LeaveOut(id, ClosingRefusals.IsLaunching);
        KeepFamiliesTogether(plan, close.Reason, await staleCases.CountOpenSubCasesAsync(ids));
        return plan;
    }

    /// <summary>Adds the actor, and whether the procedure of the case or of a parent case is retired.</summary>
    internal CloseInBulk CommandFor(CaseState state, ClosingPlan plan, CloseInBulk close, ViewContext context) =>
        close with
        {
            By = Actors.FromViewer(context.Viewer, state.Organisation, context),
            IsRetired = plan.SelfAndAncestors(state).Any(@case => IsRetired(@case.Procedure)),
        };

    internal bool IsRetired(string procedure) => referenceData.Current.Definitions.Latest(procedure) is null;

    /// <summary>
    /// A case is closed only with all its open sub-cases. A sub-case can be closed as opened by mistake only together
    /// with its parent case.
    /// </summary>
    private static void KeepFamiliesTogether(ClosingPlan plan, string reason, Dictionary<CaseId, int> openSubCases)
    {
        var includedSubCases = new Dictionary<CaseId, int>();
        foreach (var state in Enumerable.Reverse(plan.Included))
        {
            if (includedSubCases.GetValueOrDefault(state.Id) < openSubCases.GetValueOrDefault(state.Id))
                plan.LeaveOut(state.Id, ClosingRefusals.HasOpenSubCases);
            else if (state.Parent is { } parent)
                includedSubCases[parent.Case] = includedSubCases.GetValueOrDefault(parent.Case) + 1;
        }
        if (reason != ClosingReasons.OpenedByMistake)
            return;
        foreach (var state in plan.Included)
            if (state.Parent is { } parent && !plan.Includes(parent.Case))
                plan.LeaveOut(state.Id, ClosingRefusals.OpenedByAnother);
    }
}
