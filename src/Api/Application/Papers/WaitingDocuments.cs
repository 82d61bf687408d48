using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers;

/// <summary>A Document step that the engine would accept now.</summary>
public sealed record ReadyDocument(FoundCase Case, CompleteWorkItem Command, Accepted Accepted)
{
    /// <summary>The saved form from which the command was made. Null: nobody has typed anything.</summary>
    public Draft? Form { get; init; }

    public WorkItemKey Work => new(Case.State.Id, Command.WorkItem);

    /// <summary>The first paper that the step would issue.</summary>
    public IssuedPaper Paper => Accepted.Events.OfType<PaperIssued>().First().Paper;

    public HumanStep Step => Case.Definition.Step(Case.State.WorkItems[Command.WorkItem].Step);
}

/// <summary>A paper that waits to be issued.</summary>
/// <param name="Work">one task, or those of all cases on a list</param>
/// <param name="Sheet">the shared sheet on which such a list is issued</param>
/// <param name="FirstCase">the name of the first task's case</param>
public sealed record WaitingDocument(
    IssuedDocument Paper,
    IReadOnlyList<InboxEntry> Work,
    SheetKey? Sheet,
    string FirstCase
)
{
    public Text Name => Paper.Name;

    public IReadOnlyList<WorkItemKey> Keys { get; } =
    [.. Work.Select(entry => new WorkItemKey(entry.Case, entry.WorkItem))];

    public string Subject => Work.Count == 1 ? FirstCase : $"{FirstCase} (+{Work.Count - 1})";
}

/// <summary>Finds the Document steps assigned to a person, and dry-runs them with the next number of the register.</summary>
[Singleton]
public sealed class WaitingDocuments(
    InboxStore inbox,
    DefinitionStore definitions,
    CaseStore cases,
    SigningStore signing,
    CaseDryRun dryRuns,
    ViewContexts views
)
{
    private static readonly Refusal IssuesNothing = new(
        "issues-nothing",
        "Với nội dung và ngày này, bước chưa ra văn bản. Đề nghị mở việc để xem.",
        "This step does not issue a paper with these details and this date. Open the task to see why."
    );

    private static readonly Refusal NotAssigned = new(
        Refusal.AlreadyDone.Code,
        "Có văn bản đã ban hành hoặc không còn do đồng chí giữ. Đề nghị chọn lại.",
        "One of the papers has already been issued or is no longer assigned to you. Select the papers again."
    );

    /// <summary>Oldest first.</summary>
    public async Task<List<WaitingDocument>> AssignedToAsync(Viewer viewer)
    {
        var assigned = (await inbox.MineAndQueueAsync(viewer.ForReads())).Items;
        var context = views.Context(viewer, Language.Vietnamese);
        return
        [
            .. from entry in assigned
            let document = DocumentOf(entry)
            where document is not null
            orderby entry.OpenedAt.Milliseconds, entry.Number
            let sheet = document.List && !entry.Class.IsNeedToKnow() ? entry.Sheet : null
            let single = sheet is null ? entry : null
            group entry by (document.Name, document.Template, Sheet: sheet, single) into paper
            let first = paper.First()
            let name = context.CaseName(first.SubjectName, first.Organisation, first.Subject)
            select new WaitingDocument(DocumentOf(first)!, [.. paper], paper.Key.Sheet, name),
        ];
    }

    /// <summary>The papers of the ticked tasks, in that order.</summary>
    public async Task<Result<List<WaitingDocument>>> PickAsync(Viewer viewer, IReadOnlyList<string?> items)
    {
        if (items.Count is 0 or > PickedItems.MaxCount)
            return PickedItems.CountOutOfRange;
        var assigned = await AssignedToAsync(viewer);
        var picked = new List<WaitingDocument>();
        foreach (var item in items)
        {
            if (
                !WorkItemKey.TryParse(item, out var key)
                || assigned.Find(paper => paper.Keys.Contains(key)) is not { } document
            )
                return NotAssigned;
            picked.Add(document);
        }
        return picked.Distinct().ToList();
    }

    /// <summary>
    /// Dry-runs the step with the viewer's draft, or else the form that was submitted to the signer, or else the prefilled form.
    /// </summary>
    /// <param name="date">null: the date in the form, else today</param>
    /// <param name="given">null: the next number of the register</param>
    public async Task<Result<ReadyDocument>> DryRunAsync(
        Viewer viewer,
        WorkItemKey key,
        DateOnly? date = null,
        GivenNumber? given = null
    )
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open)
            return Refusal.AlreadyDone;
        if (open.Case.Definition.Step(open.Item.Step) is not { Issues: not null } step)
            return IssuesNothing;

        var context = views.Context(viewer, Language.Vietnamese);
        var by = Actors.For(viewer, open.State, open.Item, context);
        var form = open.Draft ?? await SubmittedFormAsync(key);
        var typed = form is null ? await PrefilledRequestAsync(open, by) : CompleteRequests.FromDraft(form);
        if (CompleteRequests.Validate(typed) is { } invalid)
            return invalid;

        var request = typed with
        {
            Outcome = typed.Outcome ?? DocumentStep.Issued,
            Data = NumberAndDate.ForNextNumber(step, typed.Data ?? CaseJson.Empty, date, context.Today),
            Version = open.Item.Version,
        };
        var command = CompleteRequests.ToCommandWithPassages(open, request, context) with { Given = given };
        return await dryRuns.TryAsync(open.State, command) switch
        {
            Refused refused => refused.Refusal,
            Accepted accepted when accepted.Events.OfType<PaperIssued>().Any(issued => !issued.IsOutside) =>
                new ReadyDocument(open.Case, command, accepted) { Form = form },
            _ => IssuesNothing,
        };
    }

    private IssuedDocument? DocumentOf(InboxEntry entry) =>
        definitions.Get(entry.Procedure, entry.DefinitionVersion).Step(entry.Step).Issues;

    private async Task<CompleteRequest> PrefilledRequestAsync(FoundWorkItem open, Actor by)
    {
        var offer = await dryRuns.OfferAsync(open.State, open.Item.Id, by, withExamples: false);
        return new(Outcome: null, offer.Prefill, Dossier: null, Comment: null, ReturnTo: null, Version: null);
    }

    private async Task<Draft?> SubmittedFormAsync(WorkItemKey key)
    {
        if (!(await signing.ItemsAsync([key.Case])).TryGetValue(key, out var submitted))
            return null;
        var request = await signing.FindAsync(submitted.Request);
        return request?.Work == key ? request.Draft.Form : null;
    }
}
