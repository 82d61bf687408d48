using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>A paper that goes through the national system, dry-run as it would be issued now.</summary>
/// <param name="Cases">one, or all cases of a list</param>
internal sealed record NationalDraft(WaitingDocument Document, IReadOnlyList<ReadyDocument> Cases, string Html)
{
    public ReadyDocument First => Cases[0];
}

/// <summary>Hands out the drafts of papers that are signed and numbered in the national system. A draft takes no number.</summary>
[Singleton]
public sealed class NationalDrafts(
    WaitingDocuments waitingDocuments,
    PaperDrafts drafts,
    SigningStore signing,
    TextDigests digests,
    IDatabase database
)
{
    private static readonly Refusal NumberOfOtherList = Refusal.Invalid(
        "number",
        "Số này đã ghi trong sổ cho một danh sách khác.",
        "This number is already used for another list."
    );

    private static readonly Refusal IssuedHere = new(
        "issued-here",
        "Văn bản này không ban hành qua hệ thống Điều hành tác nghiệp.",
        "This paper is not issued through the national system."
    );

    /// <summary>Stores the text that the Word file will have. A file that came back for an earlier draft is dropped.</summary>
    public async Task<Refusal?> HandOutAsync(Viewer viewer, string item)
    {
        var (documents, pickRefusal) = await waitingDocuments.PickAsync(viewer, [item]);
        if (documents is not [var document])
            return pickRefusal;
        var draft = await DryRunAsync(viewer, document, document.Keys, given: null);
        if (draft.IsRefused)
            return draft.Refusal;

        var rows = await BuildRequestCallsAsync(
            viewer,
            draft.Value,
            ApprovalState.HandedOut,
            viewer.Person,
            file: null
        );
        await database.WriteAsync([.. rows, SignedFileStore.BuildDropWaitingCall(draft.Value.First.Work)]);
        return null;
    }

    /// <summary>The latest draft that was handed out, with the work that it was made for. Null: there is none.</summary>
    internal async Task<HandedOutDraft?> FindAsync(WaitingDocument document)
    {
        var items = await signing.ItemsAsync(document.Keys.Select(key => key.Case));
        var submitted = document.Keys.Select(items.GetValueOrDefault).OfType<SubmittedItem>().ToList();
        // the ids of requests are in the order of time
        var latest = submitted.Select(item => item.Request).Max(StringComparer.Ordinal);
        if (latest is null || await signing.FindAsync(latest) is not { Draft.IsNational: true } request)
            return null;
        return new(request, submitted.FindAll(item => item.Request == latest));
    }

    /// <param name="given">the number and date from the national system; null: the paper has no number yet. A case of a
    /// list that is not ready is then left out</param>
    internal async Task<Result<NationalDraft>> DryRunAsync(
        Viewer viewer,
        WaitingDocument document,
        IEnumerable<WorkItemKey> work,
        GivenNumber? given
    )
    {
        var cases = new List<ReadyDocument>();
        Refusal? firstRefusal = null;
        foreach (var key in work)
        {
            var (ready, refusal) = await waitingDocuments.DryRunAsync(viewer, key, given?.Date, given);
            firstRefusal ??= refusal;
            if (ready is not null)
                cases.Add(ready);
        }
        if (cases.Count == 0 || (given is not null && firstRefusal is not null))
            return firstRefusal ?? Refusal.AlreadyDone;
        if (!await drafts.IsIssuedNationallyAsync(cases[0]))
            return IssuedHere;
        // The engine lets a case join an issued list, but the signed file of that list does not name it.
        if (given is not null && cases[0].Accepted.Events.OfType<PaperIssued>().Any(issued => issued.Again))
            return NumberOfOtherList;
        return new NationalDraft(document, cases, await drafts.PrintUnnumberedAsync(viewer, cases));
    }

    /// <summary>Returns a hash that changes with any word that the paper says about this case.</summary>
    internal async Task<string> DigestAsync(Viewer viewer, ReadyDocument ready) =>
        digests.Compute("national", await drafts.PrintUnnumberedAsync(viewer, [ready]));

    /// <returns>the rows of a new request, which replaces the earlier one</returns>
    internal async Task<List<Call>> BuildRequestCallsAsync(
        Viewer viewer,
        NationalDraft draft,
        ApprovalState state,
        PersonId signer,
        DifferingFile? file
    )
    {
        var submitted = new SubmittedDraft
        {
            Name = draft.Document.Name,
            Subject = draft.Document.Subject,
            Papers = [draft.Html],
            Form = draft.First.Form,
            SubmittedBy = viewer.Name,
            IsNational = true,
            File = file,
        };
        var id = Guid.CreateVersion7().ToString("N");
        List<Call> rows =
        [
            signing.BuildAddCall(new(id, draft.First.Work, draft.First.Paper.Issuer, signer, state, submitted)),
        ];
        foreach (var ready in draft.Cases)
            rows.Add(SigningStore.BuildLinkCall(ready.Work, id, await DigestAsync(viewer, ready)));
        return rows;
    }
}

/// <param name="Items">the open work that the draft was made for. A case that has joined its list since is not among it</param>
internal sealed record HandedOutDraft(SigningRequest Request, List<SubmittedItem> Items);
