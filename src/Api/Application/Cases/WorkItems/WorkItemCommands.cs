using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <param name="Version">the version of the task that the user saw; null: the current one</param>
public sealed record PutOffRequest(string? Reason, DateOnly? NewDate, int? Version = null);

/// <summary>The saved draft, or else the refusal and the draft that another page has saved.</summary>
public sealed record DraftSaving(Draft? Saved, Refusal? Refusal = null, Draft? Other = null);

/// <summary>Runs commands on tasks, for pages and the API.</summary>
[Singleton]
public sealed class WorkItemCommands(
    CaseRunner runner,
    CaseDryRun dryRuns,
    CaseStore cases,
    TaskDraftStore drafts,
    WorkGuards guards,
    SittingCommands sittings,
    ViewContexts views
)
{
    /// <summary>A page asks for the errors of a form, for the work that it ends and for its papers. One dry run answers all three.</summary>
    private static readonly PageCache<(WorkItemKey, PersonId, CompleteRequest, Draft?), Decision> DryRunCache = new();

    public Task<CommandResult> CompleteAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        Idempotency? idempotency = null
    ) =>
        CompleteRequests.Validate(request) is { } invalid
            ? Task.FromResult(CommandResult.Refused(invalid))
            : RunAsync(viewer, key, by => CompleteRequests.ToCommand(key, request, by), idempotency);

    /// <summary>Completes a task and others with it, in one commit. When the first is refused, nothing is done.</summary>
    /// <returns>the result of the first item, and the refusal of each other item (null if it was completed)</returns>
    internal async Task<(CommandResult Result, IReadOnlyList<Refusal?> Refusals)> CompleteWithAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        IReadOnlyList<(WorkItemKey Key, CompleteRequest Request)> others,
        Idempotency? idempotency
    )
    {
        if (
            others.Count == 0
            || CompleteRequests.Validate(request) is not null
            || await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } first
        )
            return (await CompleteAsync(viewer, key, request, idempotency), []);

        var context = views.Context(viewer, Language.Vietnamese);
        var refusals = new Refusal?[others.Count];
        var companions = new List<(int Index, CaseState Case, Command Command)>();
        foreach (var (index, other) in others.Index())
        {
            if (await cases.WorkItemAsync(viewer.ForReads(), other.Key.Case, other.Key.Item) is { } open)
                companions.Add(
                    (index, open.State, CompleteRequests.ToCommandWithPassages(open, other.Request, context))
                );
            else
                refusals[index] = Refusal.AlreadyDone;
        }

        var command = CompleteRequests.ToCommandWithPassages(first, request, context);
        var companionCommands = companions.Select(companion => (companion.Case, companion.Command));
        var result = await guards.WriteAsync([(first.State, command), .. companionCommands], context, WriteAsync);
        return (result, refusals);

        async Task<CommandResult> WriteAsync(IReadOnlyList<Refusal?> guardRefusals)
        {
            if (guardRefusals[0] is { } firstRefusal)
                return CommandResult.Refused(firstRefusal);
            foreach (var (companion, refusal) in companions.Zip(guardRefusals.Skip(1)))
                refusals[companion.Index] = refusal;
            var passed = companions.FindAll(companion => refusals[companion.Index] is null);
            if (SittingChangedBy(first, command) is { } sitting)
                return await sittings.CompleteAsync(
                    sitting,
                    first.Item,
                    command,
                    context,
                    idempotency,
                    WritePassedAsync
                );
            var (written, answers) = await runner.RunUnlessFirstRefusedAsync(
                key.Case,
                command,
                [.. passed.Select(companion => (companion.Case.Id, companion.Command))],
                idempotency
            );
            foreach (var (companion, answer) in passed.Zip(answers))
                refusals[companion.Index] = CaseCommands.Result(answer).Refusal;
            return CaseCommands.Result(written);

            async Task WritePassedAsync(RunCommand runCommand)
            {
                foreach (var (index, @case, companion) in passed)
                    refusals[index] = CaseCommands.Result(await runCommand(@case.Id, companion)).Refusal;
            }
        }
    }

    /// <summary>
    /// Returns why completing would be refused now, or null if it would be accepted. Changes nothing. The check-answers page is shown only
    /// if the answers are valid.
    /// </summary>
    public async Task<Refusal?> CheckAsync(Viewer viewer, WorkItemKey key, CompleteRequest request) =>
        (await DryRunAsync(viewer, key, request)).Refusal;

    /// <summary>Returns what completing would do now, or why it would be refused. Changes nothing.</summary>
    public async Task<Result<Accepted>> DryRunAsync(Viewer viewer, WorkItemKey key, CompleteRequest request)
    {
        if (CompleteRequests.Validate(request) is { } invalid)
            return invalid;
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open)
            return Refusal.AlreadyDone;
        var context = views.Context(viewer, Language.Vietnamese);
        var command = CompleteRequests.ToCommandWithPassages(open, request, context);
        var decision = await DryRunCache.GetAsync((key, viewer.Person, request, open.Draft), async () =>
            await guards.CheckBeforeApprovalAsync(open.State, command, context) is { } refusal
                ? Decision.Refuse(refusal)
                : await dryRuns.TryAsync(open.State, command)
        );
        return decision is Accepted accepted ? accepted : ((Refused)decision).Refusal;
    }

    /// <summary>Returns the open work that completing would end, as far as the viewer may see it.</summary>
    public async Task<IReadOnlyList<EndedWorkView>> TasksEndedByAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        Language language
    )
    {
        if (
            (await DryRunAsync(viewer, key, request)).Value is not { } accepted
            || await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open
        )
            return [];
        return EndedWorkView.List(accepted, open.Case, views.Context(viewer, language), key.Item);
    }

    /// <summary>Builds the completion request from the saved draft; null if there is no draft.</summary>
    /// <param name="version">if given and the saved draft has another version, the result is null</param>
    public async Task<CompleteRequest?> RequestFromDraftAsync(Viewer viewer, WorkItemKey key, int? version = null) =>
        await drafts.FindAsync(key.Case, key.Item, viewer.Person) is { } stored
        && (version is null || stored.Version == version)
            ? CompleteRequests.FromDraft(stored)
            : null;

    public Task<CommandResult> ClaimAsync(Viewer viewer, WorkItemKey key, Idempotency? idempotency = null) =>
        RunAsync(viewer, key, by => new Claim(key.Item) { By = by }, idempotency);

    public Task<CommandResult> ReleaseAsync(Viewer viewer, WorkItemKey key, Idempotency? idempotency = null) =>
        RunAsync(viewer, key, by => new Release(key.Item) { By = by }, idempotency);

    /// <summary>Puts off one row of a shared sheet to another day. The other rows are not affected.</summary>
    public Task<CommandResult> PutOffAsync(
        Viewer viewer,
        WorkItemKey key,
        PutOffRequest request,
        Idempotency? idempotency = null
    ) => RunAsync(viewer, key, by => PutOffCommand(key, request, by), idempotency);

    internal static PutOff PutOffCommand(WorkItemKey key, PutOffRequest request, Actor by) =>
        new(key.Item, request.Version, request.Reason ?? "", request.NewDate ?? default) { By = by };

    /// <summary>Takes back the viewer's last completion. What was sent is restored to the form as a draft.</summary>
    public Task<CommandResult> TakeBackAsync(Viewer viewer, WorkItemKey key, Idempotency? idempotency = null) =>
        TakeBackWithAsync(viewer, key, corrected: null, idempotency);

    /// <param name="corrected">the whole form that the draft starts with; null: what was sent</param>
    internal async Task<CommandResult> TakeBackWithAsync(
        Viewer viewer,
        WorkItemKey key,
        JsonElement? corrected,
        Idempotency? idempotency = null
    )
    {
        var found = await cases.FindAsync(viewer.ForReads(), key.Case);
        var sent = found
            ?.Entries.SelectMany(entry => entry.Events)
            .OfType<WorkItemCompleted>()
            .LastOrDefault(done => done.WorkItem == key.Item && !found.State.IsWorkItemOpen(key.Item));
        var chosen =
            sent is not null
            && (found!.Definition.Nodes.GetValueOrDefault(sent.Step) as HumanStep)?.Outcomes.Any(outcome =>
                outcome.Id == sent.Outcome && !outcome.Computed
            ) == true
                ? sent.Outcome
                : null;
        var result = await RunAsync(viewer, key, by => new TakeBack(key.Item) { By = by }, idempotency);
        if (result.IsDone && sent is not null)
        {
            var draft = new DraftRequest(corrected ?? sent.Data, null, chosen, sent.ReturnTo, sent.Comment);
            await SaveDraftAsync(viewer, key, draft);
        }
        return result;
    }

    /// <summary>Voids a finished part of the step. The part is due again, with its earlier values.</summary>
    /// <param name="entry">names the part: <see cref="FinishedPartView.Entry"/></param>
    public Task<CommandResult> VoidPartAsync(
        Viewer viewer,
        WorkItemKey key,
        int entry,
        string? reason,
        Idempotency? idempotency = null
    ) => RunAsync(viewer, key, by => new VoidPart(key.Item, entry, reason ?? "") { By = by }, idempotency);

    public Task<CommandResult> DelegateAsync(
        Viewer viewer,
        WorkItemKey key,
        PersonId to,
        string? reason,
        Idempotency? idempotency = null
    ) =>
        RunAsync(
            viewer,
            key,
            by => new Procedures.Running.Delegate(key.Item, to, reason ?? "") { By = by },
            idempotency
        );

    /// <summary>
    /// Saves a draft that only its author sees. Refused if the work is no longer open, a colleague has claimed it, another window has
    /// saved since, or the draft exceeds a limit of its step.
    /// </summary>
    public async Task<DraftSaving> SaveDraftAsync(Viewer viewer, WorkItemKey key, DraftRequest request)
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } found)
            return new(
                null,
                await cases.FindAsync(viewer.ForReads(), key.Case) is null ? Refusals.NotFound : Refusal.AlreadyDone
            );
        if (found.Item.ClaimedBy is { } claimant && claimant != viewer.Person)
            return new(null, Refusal.ClaimedByAnother(found.Item));
        var passages = request.Passages ?? (found.Draft is { } before ? FormDraft.PassagesIn(before) : null);
        var data = FormDraft.Write(request with { Passages = passages }, found.Item.Version);
        if (!Draft.Fits(data.GetRawText()))
            return new(null, Refusals.TooLarge(Draft.MaxBytes));
        if (CheckLimits(found, request) is { } tooLong)
            return new(null, tooLong);
        if (await drafts.SaveAsync(key.Case, key.Item, viewer.Person, data, request.Version) is { } saved)
            return new(saved);
        if (await drafts.FindAsync(key.Case, key.Item, viewer.Person) is not { } other)
            return new(null, Refusal.StaleVersion);
        // the same content is no conflict: a page that the user leaves sends its draft again, though it may have arrived already
        return JsonElement.DeepEquals(other.Data, data) ? new(other) : new(null, SavedElsewhere(other.At), other);
    }

    /// <summary>
    /// Returns why a draft of this form would exceed the limits of its fields. Its total size is not checked here.
    /// </summary>
    public async Task<Refusal?> CheckLimitsAsync(Viewer viewer, WorkItemKey key, DraftRequest request) =>
        await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is { } found
            ? CheckLimits(found, request)
            : null;

    /// <summary>
    /// Checks the limits of the form. Fields that were already too long in the stored draft are accepted, so that its
    /// author can reach the page on which to shorten them.
    /// </summary>
    private static Refusal? CheckLimits(FoundWorkItem found, DraftRequest request)
    {
        var step = found.Case.Definition.Step(found.Item.Step);
        var refusal = FormLimits.Check(step, request.Data, request.Comment, request.Passages);
        if (refusal is null || found.Draft is null)
            return refusal;
        var stored = CompleteRequests.FromDraft(found.Draft);
        var storedRefusal = FormLimits.Check(step, stored.Data, stored.Comment, stored.Passages);
        return storedRefusal is not null && refusal.Errors.Keys.All(storedRefusal.Errors.ContainsKey) ? null : refusal;
    }

    private Sitting? SittingChangedBy(FoundWorkItem open, CompleteWorkItem completion) =>
        Sitting.Find(open.State, views.Definition(open.State)) is { } sitting
        && sitting.IsChangedBy(open.Item, completion.Data)
            ? sitting
            : null;

    private static Refusal SavedElsewhere(Instant at) =>
        new(
            Refusal.StaleVersion.Code,
            $"Đồng chí đã lưu việc này ở cửa sổ khác lúc {at.InVietnam:HH:mm}. Nội dung gõ ở đây vẫn còn.",
            $"You saved this in another window at {at.InVietnam:HH:mm}. Your entries here have been kept."
        );

    internal async Task<CommandResult> RunAsync(
        Viewer viewer,
        WorkItemKey key,
        Func<Actor, Command> createCommand,
        Idempotency? idempotency
    )
    {
        var context = views.Context(viewer, Language.Vietnamese);
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is { } open)
        {
            var toRun = createCommand(Actors.For(viewer, open.State, open.Item, context));
            if (toRun is CompleteWorkItem sent)
                toRun = SavedPassages.AddTo(sent, open);
            if (toRun is CompleteWorkItem completion && SittingChangedBy(open, completion) is { } sitting)
                return await sittings.CompleteAsync(sitting, open.Item, completion, context, idempotency);
            return await guards.WriteAsync([(open.State, toRun)], context, async refusals =>
                refusals is [{ } refusal]
                    ? CommandResult.Refused(refusal)
                    : CaseCommands.Result(await runner.RunAsync(key.Case, toRun, idempotency))
            );
        }
        // The item is not open. If the viewer may know that it existed, the engine reports what happened to it.
        if (
            await cases.FindAsync(viewer.ForReads(), key.Case) is not { } found
            || !found
                .Entries.SelectMany(entry => entry.Events)
                .OfType<WorkItemOpened>()
                .Any(opened => opened.Item.Id == key.Item)
        )
            return CommandResult.Refused(Refusals.NotFound);
        return CaseCommands.Result(
            await runner.RunAsync(
                key.Case,
                createCommand(Actors.FromViewer(viewer, found.State.Organisation, context)),
                idempotency
            )
        );
    }
}
