using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Narrows the actions that a case page offers, using dry runs. It removes interrupts whose condition is false. If the
/// viewer is neither an administrator nor an assignee, it also removes the actions for which the engine denies
/// permission. The remaining actions can still be refused for other reasons.
/// </summary>
[Singleton]
public sealed class AvailableActions(CaseDryRun dryRuns)
{
    /// <summary>A dummy reason for dry runs, because the engine checks the reason before the permission.</summary>
    private const string DummyReason = "–";

    internal async Task<CaseActsView> NarrowAsync(CaseActsView offered, FoundCase found, ViewContext context)
    {
        var by = Actors.FromViewer(context.Viewer, found.State.Organisation, context);
        var today = context.Today;
        Command probe = offered.Resume
            ? new Resume(DummyReason, today) { By = by }
            : new Suspend(DummyReason, today) { By = by };
        var mayManageCase =
            (offered.Suspend || offered.Resume)
            && (
                context.Viewer.Administrator
                || CaseActionViews.ViewerHasTask(found.State, context)
                || await HasPermissionAsync(probe, found)
            );

        var interrupts = new List<InterruptView>();
        foreach (var interrupt in offered.Interrupts)
        {
            var raise = new RaiseInterrupt(interrupt.Id, DummyReason, today) { By = by };
            var isPermitted = IsPermittedAsManager(named => named.Id == interrupt.Id);
            if (await IsApplicableAsync(raise, found) && (isPermitted || await HasPermissionAsync(raise, found)))
                interrupts.Add(interrupt);
        }
        var mayWithdraw =
            offered.Withdraw
            && (
                IsPermittedAsManager(named => named.Command == "withdraw")
                || await HasPermissionAsync(new Withdraw(DummyReason, today) { By = by }, found)
            );
        var narrowed = offered with
        {
            Withdraw = mayWithdraw,
            Withdrawal = mayWithdraw ? offered.Withdrawal : null,
            Interrupts = interrupts,
        };
        return mayManageCase ? narrowed : narrowed with { Suspend = false, Resume = false, Move = false, Moves = [] };

        // a workflow may reserve an interrupt for some of those who manage the case, or allow it to others
        bool IsPermittedAsManager(Func<Interrupt, bool> matches) =>
            mayManageCase && found.Definition.Interrupts.Where(matches).All(named => named.IsForAnyHandler);
    }

    private async Task<bool> HasPermissionAsync(Command command, FoundCase found) =>
        await dryRuns.RefusalOfAsync(found.State, command) != Refusal.NotAllowed;

    /// <summary>Whether the condition of an interrupt holds today.</summary>
    private async Task<bool> IsApplicableAsync(RaiseInterrupt raise, FoundCase found)
    {
        var hasCondition = found.Definition.Interrupts.Any(candidate =>
            candidate.Id == raise.Interrupt && candidate.When is not null
        );
        return !hasCondition || (await dryRuns.OfferInterruptAsync(found.State, raise)).Interrupt is not null;
    }
}
