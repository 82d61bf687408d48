using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>
/// Removes from a page the actions that the engine would refuse. Only the engine knows today's conditions and competent bodies.
/// </summary>
public sealed class AvailableActions(CaseDryRun dryRuns)
{
    /// <summary>A dummy reason for dry runs, because the engine checks the reason before the permission.</summary>
    private const string DummyReason = "–";

    internal async Task<CaseActsView> NarrowAsync(CaseActsView offered, FoundCase found, ViewContext context)
    {
        var by = Actors.At(context.Viewer, found.State.Organisation, context);
        var today = context.Today;
        Command probe = offered.Resume
            ? new Resume(DummyReason, today) { By = by }
            : new Suspend(DummyReason, today) { By = by };
        var managesAsStarter =
            (offered.Suspend || offered.Resume)
            && !context.Viewer.Administrator
            && !CaseActsViews.HasWork(found.State, context);
        var keepsRight = !managesAsStarter || await HasRightAsync(probe, found);

        var events = new List<InterruptView>();
        foreach (var @event in offered.Interrupts)
        {
            var raise = new RaiseInterrupt(@event.Id, DummyReason, today) { By = by };
            if (await IsApplicableAsync(raise, found) && (keepsRight || await HasRightAsync(raise, found)))
                events.Add(@event);
        }
        if (keepsRight)
            return offered with { Interrupts = events };

        // a workflow may allow a withdrawal or an event to more people than those who manage the case
        var mayWithdraw = offered.Withdraw && await HasRightAsync(new Withdraw(DummyReason, today) { By = by }, found);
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
    private async Task<bool> IsApplicableAsync(RaiseInterrupt raise, FoundCase found)
    {
        var hasCondition = found.Definition.Interrupts.Any(candidate =>
            candidate.Id == raise.Interrupt && candidate.When is not null
        );
        return !hasCondition || (await dryRuns.OfferInterruptAsync(found.State, raise)).Interrupt is not null;
    }
}
