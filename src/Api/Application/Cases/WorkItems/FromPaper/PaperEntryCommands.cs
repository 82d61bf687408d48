using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems.FromPaper;

/// <summary>Enters the steps of a case that were done on paper. All of them are recorded in one transaction, or none is.</summary>
[Singleton]
public sealed class PaperEntryCommands(
    CaseStore cases,
    CaseDryRun dryRun,
    CaseRunner runner,
    TaskDraftStore drafts,
    DemoMode demo,
    Namesakes namesakes,
    ViewContexts views
)
{
    /// <summary>No task has this id, so the draft of the whole entry is kept under it.</summary>
    private const int DraftItem = 0;

    /// <summary>Returns the entry's form with its errors. Nothing is written.</summary>
    public async Task<Result<PaperEntryView>> PreviewAsync(
        Viewer viewer,
        CaseId id,
        PaperEntryRequest request,
        Language language
    )
    {
        var state = await FindAsync(viewer, id);
        if (state.IsRefused)
            return state.Refusal;
        var context = await views.ContextAsync(viewer, language, state.Value);
        var form = await BuildFormAsync(state.Value, request, context);
        return form.ToView(demo.On, context);
    }

    public async Task<Refusal?> RecordAsync(Viewer viewer, CaseId id, PaperEntryRequest request)
    {
        var state = await FindAsync(viewer, id);
        if (state.IsRefused)
            return state.Refusal;
        var context = views.Context(viewer, Language.Vietnamese);
        var form = await BuildFormAsync(state.Value, request, context);
        if (form.Errors() is { Count: > 0 } errors)
            return Refusal.Invalid(errors.ToImmutableSortedDictionary());
        var commands = form.Commands(Actors.FromViewer(viewer, state.Value.Organisation, context));
        var act = new ManyCommands(
            [.. commands.Select(command => (id, command))],
            [TaskDraftStore.BuildDeleteCall(id, DraftItem, viewer.Person)]
        );
        return await runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(act));
    }

    public async Task<CommandResult> ObjectAsync(
        Viewer viewer,
        CaseId id,
        string? reason,
        Idempotency? idempotency = null
    )
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return CommandResult.Refused(Refusal.NoSuchCase);
        var by = Actors.FromViewer(viewer, found.State.Organisation, views.Context(viewer, Language.Vietnamese));
        return CaseCommands.Result(await runner.RunAsync(id, new ObjectToPaperEntry(reason) { By = by }, idempotency));
    }

    public async Task<PaperEntryRequest> FindDraftAsync(Viewer viewer, CaseId id) =>
        await drafts.FindAsync(id, DraftItem, viewer.Person) is { } draft
            ? draft.Data.Deserialize<PaperEntryRequest>()!
            : PaperEntryRequest.Empty;

    /// <summary>Saves what the viewer has typed. The caller has checked that they may make the entry.</summary>
    public Task SaveDraftAsync(Viewer viewer, CaseId id, PaperEntryRequest request) =>
        drafts.SaveAsync(id, DraftItem, viewer.Person, JsonSerializer.SerializeToElement(request));

    private async Task<Result<CaseState>> FindAsync(Viewer viewer, CaseId id)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return Refusal.NoSuchCase;
        var tree = views.Context(viewer, Language.Vietnamese).Organisations;
        return
            PaperEntryRights.RefusalToBegin(found.State, found.Definition, tree, viewer.Person, viewer.Today)
                is { } refusal
            ? refusal
            : found.State;
    }

    private async Task<PaperEntryForm> BuildFormAsync(CaseState state, PaperEntryRequest request, ViewContext context)
    {
        var arePapersChecked =
            Value.GetValue(request.Papers ?? CaseJson.Empty, PaperEntryRequest.Checked).YesNo == true;
        var entry = new PaperEntry(request.Until, request.Steps ?? CaseJson.Empty, arePapersChecked);
        var plan = await dryRun.PaperPlanAsync(
            state,
            Actors.FromViewer(context.Viewer, state.Organisation, context),
            entry
        );
        var offers = await namesakes.MarkAsync([.. plan.Steps.Select(step => step.Offer)], context);
        var steps = plan.Steps.Zip(offers, (step, offer) => step with { Offer = offer });
        return new(state, views.Definition(state), request, plan with { Steps = [.. steps] });
    }
}
