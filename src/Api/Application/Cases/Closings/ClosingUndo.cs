using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>Reopens the cases of a closing in one transaction. Skips those that cannot be reopened.</summary>
[Singleton]
public sealed class ClosingUndo(
    CaseRunner runner,
    CaseDryRun dryRuns,
    ClosingStore closings,
    CaseStore cases,
    OpenCaseStore openCases,
    CampaignStore campaigns,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    private static readonly Refusal NothingToUndo = new(
        "nothing-to-undo",
        "Lần đóng này không còn hồ sơ nào để hoàn tác.",
        "There are no cases left to restore from this closure."
    );

    /// <param name="onlyCase">this case with its sub-cases; null: all</param>
    public async Task<Result<ClosingPreview>> PreviewAsync(Viewer viewer, Guid id, CaseId? onlyCase, Language language)
    {
        if (!viewer.MayCloseInBulk())
            return Refusal.NotAllowed;
        if (await FindAsync(viewer, id, onlyCase) is not { } stillClosed)
            return Refusals.NotFound;
        var context = views.Context(viewer, language);
        var plan = await TryEachAsync(stillClosed, context, RefusalOfAsync);
        return plan.Preview(context);
    }

    /// <param name="onlyCase">this case with its sub-cases; null: all</param>
    /// <returns>a refusal if no case was reopened</returns>
    public async Task<Result<ClosingResult>> UndoAsync(
        Viewer viewer,
        Guid id,
        CaseId? onlyCase,
        Language language,
        Idempotency? idempotency = null
    )
    {
        if (!viewer.MayCloseInBulk())
            return Refusal.NotAllowed;
        if (await closings.FindEarlierRequestAsync(idempotency) is { } earlier)
            return ClosingPlan.ResultOfRepeatedRequest(earlier);
        if (await FindAsync(viewer, id, onlyCase) is not { } stillClosed)
            return Refusals.NotFound;

        var context = views.Context(viewer, language);
        var changes = await CampaignChangesAsync(stillClosed.Cases);
        ClosingPlan plan = null!;
        await runner.RunSkippingRefusedAsync(
            async (transaction, runCommand) =>
            {
                plan = await TryEachAsync(stillClosed, context, async (state, undo) =>
                    (await runCommand(state.Id, undo) as RunResult.Refused)?.Refusal
                );
                var reopened = plan.Included;
                foreach (var state in reopened.Where(state => changes.ContainsKey(state.Id)))
                    await runCommand(state.Id, changes[state.Id]);
                var numbers = stillClosed.Closing.Cases with { Numbers = [.. reopened.Select(state => state.Number)] };
                var undone = new Closing(
                    id,
                    context.Now,
                    viewer.Person,
                    viewer.Name,
                    viewer.ClosingOrganisation(),
                    numbers
                );
                return reopened.Length == 0
                    ? []
                    : [await ClosingStore.BuildAddCallAsync(transaction, ClosingWords.Undone, undone, idempotency)];
            }
        );
        var count = plan.Included.Length;
        return count == 0 ? plan.FirstRefusal ?? NothingToUndo : new ClosingResult(id, count, plan.Skipped(context));
    }

    /// <param name="tryAsync">undoes the closing of one case, or only says whether that would be refused</param>
    private async Task<ClosingPlan> TryEachAsync(
        StillClosed stillClosed,
        ViewContext context,
        Func<CaseState, UndoClosing, Task<Refusal?>> tryAsync
    )
    {
        var plan = new ClosingPlan(stillClosed.Cases, views.Definition);
        foreach (var state in plan.Included)
        {
            var undo = new UndoClosing(stillClosed.Closing.Id)
            {
                By = Actors.FromViewer(context.Viewer, state.Organisation, context),
            };
            if ((RefusalByParent(state, stillClosed, plan) ?? await tryAsync(state, undo)) is { } refusal)
                plan.LeaveOut(state.Id, refusal);
        }
        return plan;
    }

    private async Task<Refusal?> RefusalOfAsync(CaseState state, UndoClosing undo)
    {
        var decision = await dryRuns.TryAsync(state, undo);
        return decision is Accepted accepted
            ? await runner.RefusalOfReopeningAsync(state, accepted.State, views.Definition(state))
            : ((Refused)decision).Refusal;
    }

    /// <summary>A sub-case is reopened only if its parent case still needs it.</summary>
    private static Refusal? RefusalByParent(CaseState state, StillClosed stillClosed, ClosingPlan plan)
    {
        if (state.Parent is not { } link)
            return null;
        var parent = stillClosed.Parents[link.Case];
        if (ClosingReasons.Find(parent.State) is not null && !plan.Includes(link.Case))
            return ClosingRefusals.ParentIsClosed;
        var hasStoppedAsking = parent
            .Entries.SelectMany(entry => entry.Events.OfKind<AskingEnded>())
            .Any(ended => ended.Step == link.Step);
        return hasStoppedAsking || !stillClosed.InScope.Contains(state.Id) ? ClosingRefusals.NoLongerAsked : null;
    }

    /// <summary>
    /// Returns an update for each sub-case whose campaign has moved a milestone. The sub-case missed that move while it
    /// was closed.
    /// </summary>
    private async Task<Dictionary<CaseId, ChangeCampaign>> CampaignChangesAsync(CaseState[] states)
    {
        var changes = new Dictionary<CaseId, ChangeCampaign>();
        foreach (var family in states.Where(state => state.Parent is not null).GroupBy(state => state.Parent!.Case))
        foreach (var campaign in (await campaigns.ListForCaseAsync(family.Key)).Where(campaign => campaign.Moves > 0))
        {
            var definition = referenceData.Current.Definitions.Find(campaign.Version)![campaign.Step].Campaign!;
            var change = MilestoneMoves.ChangeOf(campaign, definition, await campaigns.MovesAsync(campaign, default));
            foreach (var state in family.Where(state => state.Parent!.Step == campaign.Step))
                changes[state.Id] = change;
        }
        return changes;
    }

    private async Task<StillClosed?> FindAsync(Viewer viewer, Guid id, CaseId? onlyCase)
    {
        if (await closings.FindAsync(id) is not { } closing)
            return null;
        var ids = await closings.StillClosedAsync(viewer.AsCloser().ForReads(), closing.Cases);
        var all = new ClosingPlan((await openCases.StatesAsync(ids)).Values, views.Definition);
        var states = all
            .Included.Where(state =>
                onlyCase is null || all.SelfAndAncestors(state).Any(ancestor => ancestor.Id == onlyCase)
            )
            .ToArray();

        var subCases = states.Where(state => state.Parent is not null).ToArray();
        var parents = new Dictionary<CaseId, FoundCase>();
        foreach (var parent in subCases.Select(state => state.Parent!.Case).Distinct())
            parents[parent] = (await cases.FindAsync(ReadScope.ForSystem, parent))!;
        return new(closing, states, parents, await closings.InScopeAsync(subCases.Select(state => state.Id)));
    }

    /// <param name="Parents">the parent cases; they include restricted data, so never show them</param>
    /// <param name="InScope">the sub-cases that their campaigns still count</param>
    private sealed record StillClosed(
        Closing Closing,
        CaseState[] Cases,
        Dictionary<CaseId, FoundCase> Parents,
        HashSet<CaseId> InScope
    );
}
