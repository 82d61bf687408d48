using Procedures.Api.Application.Papers.Issuing;
using Procedures.Api.Application.Signing;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>A paper that a step would print.</summary>
/// <param name="Stretches">its text, split at the free passages</param>
public sealed record PreviewedPaper(PrintedPaperView Printed, ImmutableArray<PaperStretch> Stretches)
{
    public IEnumerable<FreePassage> Passages => Stretches.Select(stretch => stretch.Passage).OfType<FreePassage>();
}

/// <summary>What a step would print if it were sent as it is typed.</summary>
/// <param name="Refusal">why it cannot be sent yet. The papers then have dotted lines for what is missing, and no number</param>
public sealed record StepPreview(IReadOnlyList<PreviewedPaper> Papers, Refusal? Refusal)
{
    public static readonly StepPreview Empty = new([], Refusal: null);

    public IEnumerable<FreePassage> Passages => Papers.SelectMany(paper => paper.Passages);

    public AssumedView[] Assumed => [.. Papers.SelectMany(paper => paper.Printed.Assumed).Distinct()];

    public IReadOnlyList<MissingSign> MissingSigns =>
        [.. Papers.SelectMany(paper => paper.Printed.MissingSigns).DistinctBy(missing => missing.Sign)];
}

/// <summary>Prints the papers of a step before it is sent. Nothing is stored, so another paper may still take the number.</summary>
public sealed class StepPreviews(
    CaseStore cases,
    WorkItemCommands acts,
    CaseDryRun dryRuns,
    UnfinishedForms unfinished,
    PaperPrinter printer,
    PaperQueries papers,
    PaperDrafts drafts,
    Views views
)
{
    public async Task<StepPreview> OfAsync(Viewer viewer, WorkItemKey key, CompleteRequest request, Language language)
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open)
            return new([], Refusal.AlreadyDone);
        var context = views.Context(viewer, language);
        var (accepted, refusal) = await acts.TryAsync(viewer, key, request);
        // a sketch has no number, and neither has a paper that the national system will number
        var events = accepted is null || await GoesOutAsync(open, accepted) ? null : await EventsAsync(accepted);
        var isSketch = events is null;
        events ??= [await unfinished.AsCompletedAsync(open, request, context)];
        return new(await PrintAsync(open.Case, open.Item, events.Value, isSketch, context), refusal);
    }

    /// <summary>Prints what a step would issue, once a dry run has accepted it.</summary>
    public async Task<StepPreview> OfAsync(Viewer viewer, ReadyDocument ready, Language language)
    {
        var item = ready.Case.State.WorkItems[ready.Work.Item];
        var context = views.Context(viewer, language);
        return new(await PrintAsync(ready.Case, item, ready.Accepted.Events, isSketch: false, context), Refusal: null);
    }

    private async Task<List<PreviewedPaper>> PrintAsync(
        FoundCase found,
        WorkItem item,
        ImmutableArray<CaseEvent> events,
        bool isSketch,
        ViewContext context
    )
    {
        var viewer = context.Viewer;
        var by = WorkItemCommands.Actor(viewer, found.State, item, context);
        var number = found.State.Version + 1;
        var entry = new CaseEntry(
            number,
            context.Now,
            by.Person,
            by.Name,
            by.Role,
            by.Organisation,
            context.Today,
            events
        );
        var sent = found with { Entries = [.. found.Entries, entry] };
        var made = CasePapers.Of(sent.Entries, sent.Drawing, context, sketched: isSketch ? number : null);

        var previewed = new List<PreviewedPaper>();
        foreach (var paper in made.Where(paper => paper.Entry == number))
        {
            var content = await printer.PrintAsync(paper, sent, viewer);
            var printed = papers.View(paper, content, sent, context) with
            {
                MissingSigns = PrintedLetters.MissingIn(content.Html),
            };
            previewed.Add(new(printed, content.Stretches));
        }
        return previewed;
    }

    /// <summary>Refuses words for a passage that the step's papers do not have, because they would never be printed.</summary>
    public async Task<Refusal?> RefuseUnknownPassagesAsync(Viewer viewer, WorkItemKey key, CompleteRequest request)
    {
        if (
            request.Passages is not { Count: > 0 } written
            || await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open
            || await OfAsync(viewer, key, request, Language.Vietnamese) is not { Refusal: null } preview
        )
            return null;
        var known = preview.Passages.Select(passage => passage.Id).Concat(StandingPassages.Of(open).Keys);
        if (written.Keys.Except(known).FirstOrDefault() is not { } unknown)
            return null;
        return Refusal.At(
            "passages",
            "unknown-passage",
            new($"Văn bản của bước này không có đoạn “{unknown}”.", $"The step's papers have no passage “{unknown}”.")
        );
    }

    private async Task<bool> GoesOutAsync(FoundWorkItem open, Accepted accepted) =>
        accepted.Events.OfType<PaperIssued>().FirstOrDefault() is { } issued
        && await drafts.GoesOutAsync(open.Case, open.Case.Drawing.Step(open.Item.Step), issued.Paper.Issuer);

    /// <summary>Minutes that wait for a second person are shown as they will be when he has confirmed them.</summary>
    private async Task<ImmutableArray<CaseEvent>?> EventsAsync(Accepted accepted)
    {
        if (accepted.Answer.ConfirmWorkItem is not { } item)
            return accepted.Events;
        var second = accepted.State.WorkItems[item].Assignees[0];
        var confirmation = WorkItemCommands.Command(
            new WorkItemKey(accepted.State.Id, item),
            new CompleteRequest("confirm", Data: null, Dossier: null, Comment: null, ReturnTo: null, Version: null),
            new Actor(second.Person, second.Name, second.Role, second.Organisation)
        );
        return await dryRuns.TryAsync(accepted.State, confirmation) is Accepted confirmed
            ? [.. accepted.Events, .. confirmed.Events]
            : null;
    }
}
