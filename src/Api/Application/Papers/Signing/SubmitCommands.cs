using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>The clerk submits drafts to their signers. A text that is waiting or approved already is left as it is.</summary>
[Singleton]
public sealed class SubmitCommands(
    WaitingDocuments waitingDocuments,
    PaperDrafts drafts,
    SigningStore signing,
    IDatabase database
)
{
    private static readonly Refusal ApprovalNotNeeded = new(
        "needs-no-approval",
        "Văn bản này không cần duyệt trên hệ thống.",
        "This paper does not need approval in the system."
    );

    /// <param name="items">ids of tasks; one case of a list selects the whole list</param>
    /// <returns>null if all papers were submitted; otherwise the refusal, and none was submitted</returns>
    public async Task<Refusal?> SubmitAsync(Viewer viewer, IReadOnlyList<string?> items)
    {
        var documents = await waitingDocuments.PickAsync(viewer, items);
        if (documents.IsRefused)
            return documents.Refusal;

        var obstacles = new PaperObstacles();
        var calls = new List<Call>();
        foreach (var document in documents.Value)
        {
            var (caseDrafts, refusal) = await DraftsAsync(viewer, document);
            if (caseDrafts.Count == 0)
                obstacles.Add(document, refusal ?? ApprovalNotNeeded);
            else
                calls.AddRange(await BuildRequestCallsAsync(viewer, document, caseDrafts));
        }
        if (obstacles.Refusal is null && calls.Count > 0)
            await database.WriteAsync(calls);
        return obstacles.Refusal;
    }

    /// <summary>Builds the drafts of a paper. A case of a list that is not ready is left out and does not block the others.</summary>
    private async Task<(List<PaperDraft> Drafts, Refusal? FirstRefusal)> DraftsAsync(
        Viewer viewer,
        WaitingDocument document
    )
    {
        var found = new List<PaperDraft>();
        Refusal? firstRefusal = null;
        foreach (var key in document.Keys)
        {
            var (ready, refusal) = await waitingDocuments.DryRunAsync(viewer, key);
            firstRefusal ??= refusal;
            if (ready is not null && await drafts.FindAsync(viewer, ready) is { } draft)
                found.Add(draft);
        }
        return (found.FindAll(draft => draft.Signer.Person == found[0].Signer.Person), firstRefusal);
    }

    private async Task<IEnumerable<Call>> BuildRequestCallsAsync(
        Viewer viewer,
        WaitingDocument document,
        List<PaperDraft> caseDrafts
    )
    {
        var items = await signing.ItemsAsync(document.Keys.Select(key => key.Case));
        var states = caseDrafts.Select(draft =>
            ApprovalStates.Determine(draft, items.GetValueOrDefault(draft.Ready.Work))
        );
        if (states.All(state => state is ApprovalState.Waiting or ApprovalState.Approved))
            return [];

        var first = caseDrafts[0];
        var previous = items.TryGetValue(first.Ready.Work, out var item) ? await signing.FindAsync(item.Request) : null;
        var papers = await drafts.PrintAsync(viewer, caseDrafts);
        var earlier = previous is { State: not ApprovalState.Waiting }
            ? previous.Draft.Papers
            : previous?.Draft.Earlier;
        if (caseDrafts.Count == 1)
            earlier ??= await drafts.PrintAsVotedAsync(viewer, first);
        var submitted = new SubmittedDraft
        {
            Name = document.Name,
            Subject = document.Subject,
            Papers = papers,
            Earlier = earlier is null || earlier.SequenceEqual(papers) ? null : earlier,

            Votes = caseDrafts.Count == 1 ? VotesOf(first) : null,
            Form = first.Ready.Form,
            SubmittedBy = viewer.Name,
            Reason = previous?.Draft.Reason,
        };
        var id = Guid.CreateVersion7().ToString("N");
        var request = new SigningRequest(
            id,
            first.Ready.Work,
            first.Papers[0].Issuer,
            first.Signer.Person,
            ApprovalState.Waiting,
            submitted
        );
        return
        [
            signing.BuildAddCall(request),
            .. caseDrafts.Select(draft => SigningStore.BuildLinkCall(draft.Ready.Work, id, draft.Digest)),
        ];
    }

    private static string? VotesOf(PaperDraft draft)
    {
        var ofIssuer = draft.Case.State.Visits.Values.Where(visit =>
            !visit.Lapsed && visit.Vote?.Organisation == draft.Papers[0].Issuer
        );
        return ofIssuer.MaxBy(visit => visit.Number)?.Vote is { } vote ? $"{vote.For}/{vote.Base}" : null;
    }
}
