using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>What a Document step would issue, if its signer has to approve it first.</summary>
/// <param name="Case">the case as it would be afterwards</param>
/// <param name="Digest">a hash that changes with the signer and with every word, but not with the number or the
/// date</param>
public sealed record PaperDraft(
    ReadyDocument Ready,
    FoundCase Case,
    IReadOnlyList<CasePaper> Papers,
    Holder Signer,
    string Digest
);

/// <summary>Decides whether a paper needs approval, and prints it as its signer reads it.</summary>
[Singleton]
public sealed class PaperDrafts(
    SigningStore signing,
    PaperPrinter printer,
    CaseStore cases,
    AccountStore accounts,
    TextDigests digests,
    ViewContexts views
)
{
    /// <summary>Returns the draft that needs approval; null if the viewer may issue the paper without approval.</summary>
    public async Task<PaperDraft?> FindAsync(Viewer viewer, ReadyDocument ready)
    {
        var issuer = ready.Paper.Issuer;
        if (!(await signing.IssuersAsync()).Contains(issuer) || await signing.IssuesNationallyAsync(issuer))
            return null;

        var context = views.Context(viewer, Language.Vietnamese);
        var (after, papers) = AsIssued(ready, context);
        var row = ListedCase.From(after, papers[0]);
        var signer = new PaperSigner(papers[0], row.State, context.Organisations).Holder;
        if (signer is null || signer.Person == viewer.Person || !await CanApproveAsync(signer.Person, ready, context))
            return null;

        var texts = await PrintAsync(viewer, after, papers, [row]);
        return new(ready, after, papers, signer, digests.Compute([signer.Person.ToString(), .. texts]));
    }

    /// <param name="drafts">one draft, or the drafts of all cases of a list</param>
    public Task<List<string>> PrintAsync(Viewer viewer, IReadOnlyList<PaperDraft> drafts)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        var rows = drafts.Select(draft => ListedCase.From(draft.Case, draft.Papers[0]));
        return PrintAsync(
            viewer,
            drafts[0].Case,
            drafts[0].Papers,
            ListedCases.Sort(rows, drafts[0].Papers[0].Date, context)
        );
    }

    /// <summary>Whether the paper is signed and numbered in the national system.</summary>
    internal Task<bool> IsIssuedNationallyAsync(ReadyDocument ready) =>
        IsIssuedNationallyAsync(ready.Case, ready.Step, ready.Paper.Issuer);

    internal async Task<bool> IsIssuedNationallyAsync(FoundCase found, HumanStep step, OrganisationId issuer) =>
        CanBeIssuedNationally(found, step) && await signing.IssuesNationallyAsync(issuer);

    /// <summary>
    /// Restricted papers are always issued here. So are those of a step that issues one paper for each of its rows.
    /// </summary>
    internal static bool CanBeIssuedNationally(FoundCase found, HumanStep step) =>
        step.Issues is { Rows: null }
        && !Projection.ClassOf(step.Id, found.State.Class, found.Definition).IsNeedToKnow();

    /// <summary>Prints the one paper of a step without its number and date.</summary>
    /// <param name="documents">one, or all cases of a list</param>
    internal Task<string> PrintUnnumberedAsync(Viewer viewer, IReadOnlyList<ReadyDocument> documents)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        var issued = documents.Select(ready => AsIssued(ready, context)).ToList();
        var rows = issued.Select(row => ListedCase.From(row.After, row.Papers[0]));
        var (after, papers) = issued[0];
        return printer.PrintDraftAsync(papers[0], after, viewer, ListedCases.Sort(rows, papers[0].Date, context));
    }

    /// <summary>Returns who accepts a differing file: the signer if they can do so in the system, otherwise the viewer.</summary>
    internal async Task<PersonId> DeciderAsync(Viewer viewer, ReadyDocument ready)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        var (after, papers) = AsIssued(ready, context);
        var signer = new PaperSigner(papers[0], ListedCase.From(after, papers[0]).State, context.Organisations).Holder;
        return signer is not null && await CanApproveAsync(signer.Person, ready, context)
            ? signer.Person
            : viewer.Person;
    }

    /// <summary>The wording without the corrections that were made after the last vote. Null: there were none.</summary>
    public async Task<List<string>?> PrintAsVotedAsync(Viewer viewer, PaperDraft draft)
    {
        var entries = draft.Case.Entries;
        var vote = entries.LastOrDefault(entry =>
            entry.Events.Any(@event => @event is WorkItemCompleted { Vote: not null })
        );
        var uncorrected = entries.RemoveAll(entry =>
            entry.Number > vote?.Number && entry.Events.OfType<StepCorrected>().Any()
        );
        return uncorrected.Length == entries.Length
            ? null
            : await PrintAsync(viewer, [draft with { Case = draft.Case with { Entries = uncorrected } }]);
    }

    private async Task<List<string>> PrintAsync(
        Viewer viewer,
        FoundCase after,
        IReadOnlyList<CasePaper> papers,
        ImmutableArray<ListedCase> rows
    )
    {
        var texts = new List<string>();
        foreach (var paper in papers)
            texts.Add(await printer.PrintDraftAsync(paper, after, viewer, rows));
        return texts;
    }

    /// <summary>
    /// Whether the signer can approve in the system. Approval gives no access to a case, and nobody handles their own case. If the signer
    /// cannot, the paper is submitted by hand.
    /// </summary>
    private async Task<bool> CanApproveAsync(PersonId signer, ReadyDocument ready, ViewContext context)
    {
        var state = ready.Case.State;
        var isOneOfMany = ready.Step.Issues!.List && PaperIdentity.ListsEverybody(state);
        var isOwnCase = state.Subject.Person == signer && !isOneOfMany;
        var isRestricted = Projection.ClassOf(ready.Step.Id, state.Class, ready.Case.Definition).IsNeedToKnow();
        if (isOwnCase || isRestricted || (await accounts.UserNamesAsync([signer])).Count == 0)
            return false;
        var scope = ReadScope.Create(signer, context.Organisations, context.Today);
        return scope.Covers(ready.Case.UnitPath) || (await cases.VisibilityAsync(scope, [state.Id])).Visible.Count > 0;
    }

    private static (FoundCase After, ImmutableList<CasePaper> Papers) AsIssued(ReadyDocument ready, ViewContext context)
    {
        var events = ready.Accepted.Events.Select(@event =>
            @event is WorkItemCompleted done && done.WorkItem == ready.Work.Item
                ? done with
                {
                    Data = NumberAndDate.LeaveOut(ready.Step, done.Data),
                }
                : @event
        );
        var tried = PreviewedStep.From(ready.Case, ready.Command.By, [.. events], isSketch: false, context);
        return (tried.Case, [.. tried.Papers.Where(paper => paper.Number is not null)]);
    }
}
