using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Removes from a page the actions that the engine would refuse. Only the engine knows today's conditions and competent bodies.
/// </summary>
public sealed class OfferedActs(CaseDryRun dryRuns)
{
    /// <summary>A dummy reason for dry runs, because the engine checks the reason before the right.</summary>
    private const string TrialReason = "–";

    internal async Task<CaseActsView> NarrowAsync(CaseActsView offered, FoundCase found, ViewContext context)
    {
        var by = Actors.At(context.Viewer, found.State.Organisation, context);
        var today = context.Today;
        Command steering = offered.Resume
            ? new Resume(TrialReason, today) { By = by }
            : new Suspend(TrialReason, today) { By = by };
        var steersAsStarter =
            (offered.Suspend || offered.Resume)
            && !context.Viewer.Administrator
            && !CaseActsViews.HasWork(found.State, context);
        var keepsRight = !steersAsStarter || await HasRightAsync(steering, found);

        var events = new List<InterruptView>();
        foreach (var @event in offered.Interrupts)
        {
            var raise = new RaiseInterrupt(@event.Id, TrialReason, today) { By = by };
            if (await FitsAsync(raise, found) && (keepsRight || await HasRightAsync(raise, found)))
                events.Add(@event);
        }
        if (keepsRight)
            return offered with { Interrupts = events };

        // a drawing may allow a withdrawal or an event to more people than those who steer the case
        var mayWithdraw = offered.Withdraw && await HasRightAsync(new Withdraw(TrialReason, today) { By = by }, found);
        return offered with
        {
            Suspend = false,
            Resume = false,
            Move = false,
            Moves = [],
            Withdraw = mayWithdraw,
            Withdrawal = mayWithdraw ? offered.Withdrawal : null,
            Interrupts = events,
        };
    }

    private async Task<bool> HasRightAsync(Command command, FoundCase found) =>
        await dryRuns.RefusalOfAsync(found.State, command) != Refusal.NotAllowed;

    /// <summary>Whether the condition of an event holds today.</summary>
    private async Task<bool> FitsAsync(RaiseInterrupt raise, FoundCase found)
    {
        var hasCondition = found.Drawing.Interrupts.Any(drawn => drawn.Id == raise.Interrupt && drawn.When is not null);
        return !hasCondition || (await dryRuns.OfferInterruptAsync(found.State, raise)).Interrupt is not null;
    }
}
