using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems.Previews;

/// <summary>A paper that a step would print.</summary>
/// <param name="Stretches">its text, split at the free passages</param>
public sealed record PreviewedPaper(PrintedPaperView Printed, ImmutableArray<PaperSegment> Stretches)
{
    public IEnumerable<FreePassage> Passages => Stretches.Select(segment => segment.Passage).OfType<FreePassage>();

    /// <summary>Empty while the form is unfinished, because it is not known yet what will be missing.</summary>
    public IReadOnlyList<PaperBlank> Blanks { get; init; } = [];
}

/// <summary>What a step would print if it were sent as it is typed.</summary>
/// <param name="Refusal">why it cannot be sent yet. The papers then have dotted lines for what is missing, and no number</param>
public sealed record StepPreview(IReadOnlyList<PreviewedPaper> Papers, Refusal? Refusal)
{
    public static readonly StepPreview Empty = new([], Refusal: null);

    public IEnumerable<FreePassage> Passages => Papers.SelectMany(paper => paper.Passages);

    /// <summary>Papers that miss the same value share one blank.</summary>
    public IReadOnlyList<PaperBlank> Blanks =>
        [.. Papers.SelectMany(paper => paper.Blanks).DistinctBy(blank => blank.Id)];

    public int OpenBlanks => Blanks.Count(blank => blank.IsOpen);

    /// <summary>The sender must look at something in the papers before the step is done.</summary>
    public bool NeedsCheck =>
        Blanks.Count > 0 || MissingSigns.Count > 0 || Passages.Any(passage => passage.Omitted.Count > 0);

    public AssumedView[] Assumed => [.. Papers.SelectMany(paper => paper.Printed.Assumed).Distinct()];

    public IReadOnlyList<MissingCharacter> MissingSigns =>
        [.. Papers.SelectMany(paper => paper.Printed.MissingSigns).DistinctBy(missing => missing.Sign)];
}

/// <summary>Prints the papers of a step before it is sent. Nothing is stored, so another paper may still take the number.</summary>
[Singleton]
public sealed class StepPreviews(
    CaseStore cases,
    WorkItemCommands commands,
    CaseDryRun dryRuns,
    UnfinishedForms unfinished,
    PaperPrinter printer,
    PaperQueries papers,
    PaperDrafts drafts,
    ViewContexts views
)
{
    public async Task<StepPreview> PreviewAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        Language language
    )
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open)
            return new([], Refusal.AlreadyDone);
        var context = views.Context(viewer, language);
        var (accepted, refusal) = await commands.DryRunAsync(viewer, key, request);
        var sent = accepted is null ? null : await PreviewAcceptedAsync(open, accepted, context);
        var previewed = sent is null ? [] : await PrintAsync(sent, context);
        if (sent is not null && !await IsIssuedNationallyAsync(open, accepted!))
            return new(previewed, refusal);

        // a sketch has no number, and neither has a paper that the national system will number
        var sketches = await PrintAsync(await SketchAsync(open, request, context), context);
        return new([.. sketches.Select(WithBlanks)], refusal);

        PreviewedPaper WithBlanks(PreviewedPaper sketch) =>
            sketch with
            {
                Blanks = previewed.Find(paper => paper.Printed.Paper.Code == sketch.Printed.Paper.Code)?.Blanks ?? [],
            };
    }

    /// <summary>Prints what a step would issue, once a dry run has accepted it.</summary>
    public async Task<StepPreview> PreviewAsync(Viewer viewer, ReadyDocument ready, Language language)
    {
        var item = ready.Case.State.WorkItems[ready.Work.Item];
        var context = views.Context(viewer, language);
        var sent = PreviewAfterEvents(ready.Case, item, ready.Accepted.Events, isSketch: false, context);
        return new(await PrintAsync(sent, context), Refusal: null);
    }

    /// <summary>
    /// Dry-runs the rows of a sheet in order, and skips rows that are no longer open. The sheet counts its quota over
    /// all rows, so that is not checked here.
    /// </summary>
    internal async Task<List<(WorkItemKey Key, PreviewedStep Step)>> DryRunRowsAsync(
        IEnumerable<(WorkItemKey Key, CompleteRequest Request)> requests,
        ViewContext context
    )
    {
        var rows = new List<(WorkItemKey Key, CompleteRequest Request, FoundWorkItem Open)>();
        foreach (var (key, request) in requests)
        {
            if (await cases.WorkItemAsync(context.Viewer.ForReads(), key.Case, key.Item) is { } open)
                rows.Add((key, request, open));
        }
        var decisions = await dryRuns.TryManyAsync([
            .. rows.Select(row =>
                (row.Open.State, CompleteRequests.ToCommandWithPassages(row.Open, row.Request, context))
            ),
        ]);
        var sentEvents = await EventsWithConfirmationAsync(decisions);

        var tried = new List<(WorkItemKey, PreviewedStep)>();
        foreach (var ((key, request, open), events) in rows.Zip(sentEvents))
            tried.Add(
                (
                    key,
                    events is { } sent
                        ? PreviewAfterEvents(open.Case, open.Item, sent, isSketch: false, context)
                        : await SketchAsync(open, request, context)
                )
            );
        return tried;
    }

    /// <param name="rows">the cases that a list would have; null: those that are on it already</param>
    internal async Task<PreviewedPaper> PrintAsync(
        PreviewedStep step,
        CasePaper paper,
        ViewContext context,
        ImmutableArray<ListedCase>? rows = null
    )
    {
        var content = await printer.PrintAsync(paper, step.Case, context.Viewer, rows: rows);
        var printed = papers.ViewOf(paper, content, step.Case, context) with
        {
            DeferredMissingSigns = new(() => PrintedLetters.MissingIn(content.Html)),
        };
        return new(printed, content.Segments) { Blanks = step.IsSketch ? [] : content.Blanks };
    }

    private async Task<List<PreviewedPaper>> PrintAsync(PreviewedStep step, ViewContext context)
    {
        var previewed = new List<PreviewedPaper>();
        foreach (var paper in step.Papers)
            previewed.Add(await PrintAsync(step, paper, context));
        return previewed;
    }

    private async Task<PreviewedStep?> PreviewAcceptedAsync(
        FoundWorkItem open,
        Accepted accepted,
        ViewContext context
    ) =>
        await EventsWithConfirmationAsync([accepted]) is [{ } events]
            ? PreviewAfterEvents(open.Case, open.Item, events, isSketch: false, context)
            : null;

    private async Task<PreviewedStep> SketchAsync(FoundWorkItem open, CompleteRequest request, ViewContext context)
    {
        var completion = await unfinished.AsCompletedAsync(open, request, context);
        return PreviewAfterEvents(open.Case, open.Item, [completion], isSketch: true, context);
    }

    private static PreviewedStep PreviewAfterEvents(
        FoundCase found,
        WorkItem item,
        ImmutableArray<CaseEvent> events,
        bool isSketch,
        ViewContext context
    )
    {
        var by = Actors.For(context.Viewer, found.State, item, context);
        return PreviewedStep.From(found, by, events, isSketch, context);
    }

    /// <summary>
    /// Brings the passages of the viewer's draft up to date with a request that has other values and no passages of its
    /// own. A page shows such a difference before the step is sent, but a program would not see it in time.
    /// </summary>
    public async Task<CompleteRequest> WithUpdatedPassagesAsync(Viewer viewer, WorkItemKey key, CompleteRequest request)
    {
        if (
            request.Passages is not null
            || await commands.RequestFromDraftAsync(viewer, key) is not { Passages: { Count: > 0 } saved } drafted
            || await PreviewAsync(viewer, key, request, Language.Vietnamese) is not { Refusal: null } sent
        )
            return request;
        var draft = drafted with { Outcome = drafted.Outcome ?? request.Outcome };
        var written = await PreviewAsync(viewer, key, draft, Language.Vietnamese);

        var passages = saved.ToDictionary();
        foreach (var passage in sent.Passages.Where(passage => saved.ContainsKey(passage.Id)))
        {
            var before = written.Passages.FirstOrDefault(candidate => candidate.Id == passage.Id);
            if (before is not null && passage.WordsUpdatedFrom(before) is { } words)
                passages[passage.Id] = words;
        }
        return request with { Passages = passages };
    }

    /// <summary>
    /// Refuses text for a passage that the step's papers do not have, because it would never be printed.
    /// </summary>
    public async Task<Refusal?> RefuseUnknownPassagesAsync(Viewer viewer, WorkItemKey key, CompleteRequest request)
    {
        if (
            request.Passages is not { Count: > 0 } written
            || await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open
            || await PreviewAsync(viewer, key, request, Language.Vietnamese) is not { Refusal: null } preview
        )
            return null;
        var known = preview
            .Passages.Select(passage => passage.Id)
            .Concat(preview.Blanks.SelectMany(blank => (string[])[blank.Id, blank.ChoiceId]))
            .Concat(SavedPassages.Find(open).Keys);
        if (written.Keys.Except(known).FirstOrDefault() is not { } unknown)
            return null;
        return Refusal.ForField(
            "passages",
            "unknown-passage",
            new(
                $"Văn bản của bước này không có đoạn hay chỗ trống “{unknown}”.",
                $"The step's papers have no passage or blank “{unknown}”."
            )
        );
    }

    private async Task<bool> IsIssuedNationallyAsync(FoundWorkItem open, Accepted accepted) =>
        accepted.Events.OfType<PaperIssued>().FirstOrDefault() is { } issued
        && await drafts.IsIssuedNationallyAsync(
            open.Case,
            open.Case.Definition.Step(open.Item.Step),
            issued.Paper.Issuer
        );

    /// <summary>Minutes that wait for a second person are shown as they will be once confirmed.</summary>
    /// <returns>the events of each decision; null if it or its confirmation is refused</returns>
    private async Task<ImmutableArray<CaseEvent>?[]> EventsWithConfirmationAsync(IReadOnlyList<Decision> decisions)
    {
        var events = decisions.Select(decision => (decision as Accepted)?.Events).ToArray();
        var waiting = decisions
            .Select((decision, index) => (Index: index, Sent: decision as Accepted))
            .Where(row => row.Sent?.Answer.ConfirmWorkItem is not null)
            .ToArray();
        if (waiting.Length == 0)
            return events;
        var confirmations = await dryRuns.TryManyAsync([
            .. waiting.Select(row => (row.Sent!.State, ConfirmationOf(row.Sent))),
        ]);
        foreach (var ((index, sent), confirmation) in waiting.Zip(confirmations))
            events[index] = confirmation is Accepted confirmed ? sent!.Events.AddRange(confirmed.Events) : null;
        return events;
    }

    private static CompleteWorkItem ConfirmationOf(Accepted sent)
    {
        var item = sent.Answer.ConfirmWorkItem!.Value;
        var second = sent.State.WorkItems[item].Assignees[0];
        return CompleteRequests.ToCommand(
            new WorkItemKey(sent.State.Id, item),
            new CompleteRequest("confirm", Data: null, Dossier: null, Comment: null, ReturnTo: null, Version: null),
            new Actor(second.Person, second.Name, second.Role, second.Organisation)
        );
    }
}
