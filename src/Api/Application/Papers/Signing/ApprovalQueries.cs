using Procedures.Api.Application.Papers.Signing.National;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Reads the drafts that wait for a signer, and their approval state for the clerk.</summary>
[Singleton]
public sealed class ApprovalQueries(
    SigningStore signing,
    WaitingDocuments waitingDocuments,
    PaperDrafts drafts,
    NationalQueries nationalQueries,
    SignedFileStore files,
    CaseStore cases
)
{
    public async Task<SigningCounts> CountAsync(Viewer viewer)
    {
        if ((await signing.IssuersAsync()).Count == 0)
            return new(0, 0, 0);
        var assignedByState = await signing.CountAssignedAsync(viewer.ForReads());
        return new(
            ToApprove: (await RequestsAsync(viewer)).Count,
            Approved: assignedByState.GetValueOrDefault(ApprovalState.Approved),
            Returned: assignedByState.GetValueOrDefault(ApprovalState.Returned)
        );
    }

    public async Task<PapersToApproveView> WaitingAsync(Viewer viewer, Language language) =>
        new([.. (await RequestsAsync(viewer)).Select(request => ViewOf(request, language))]);

    /// <summary>Null: no such draft waits for the viewer.</summary>
    public async Task<DraftToReadView?> ReadAsync(Viewer viewer, string id, Language language)
    {
        var request = (await RequestsAsync(viewer)).Find(candidate => candidate.Id == id);
        return request is not null ? new(ViewOf(request, language), request.Draft.Papers) : null;
    }

    /// <summary>Returns the approval state of the viewer's saved form. Null if it needs no approval or issues nothing yet.</summary>
    public async Task<PaperApprovalView?> FindAsync(Viewer viewer, WorkItemKey key, Language language)
    {
        if ((await signing.IssuersAsync()).Count == 0)
            return null;
        var (ready, _) = await waitingDocuments.DryRunAsync(viewer, key);
        return ready is null
            ? await nationalQueries.NoteAsync(viewer, key, ready: null, language)
            : await FindAsync(viewer, ready, [key], language);
    }

    /// <summary>The file from the national system that waits for the viewer's answer. Null: there is none.</summary>
    public async Task<PaperPdf?> SignedFileAsync(Viewer viewer, string id) =>
        (await RequestsAsync(viewer)).Find(candidate => candidate.Id == id) is { Draft.File: { } file } request
        && await files.ContentAsync(SignedFileStore.WaitingKey(request.Work), file.Id) is { } content
            ? new($"{file.Number} {request.Draft.Name.Vi} đã ký số", content)
            : null;

    /// <param name="work">all tasks of the paper. A list that has gained a case counts as changed</param>
    internal async Task<PaperApprovalView?> FindAsync(
        Viewer viewer,
        ReadyDocument ready,
        IReadOnlyList<WorkItemKey> work,
        Language language
    )
    {
        if (await drafts.FindAsync(viewer, ready) is not { } draft)
            return await nationalQueries.NoteAsync(viewer, ready.Work, ready, language);
        var items = await signing.ItemsAsync(work.Select(key => key.Case));
        var submitted = items.GetValueOrDefault(ready.Work);
        var request = submitted is null ? null : await signing.FindAsync(submitted.Request);
        var state = ApprovalStates.Determine(draft, submitted);
        if (state is ApprovalState.Waiting or ApprovalState.Approved && !work.All(items.ContainsKey))
            state = ApprovalState.Changed;
        var reason = state == ApprovalState.Returned ? request?.Draft.Reason : null;
        return new(state, ApprovalStates.Describe(state, draft.Signer.Name).In(language), reason);
    }

    /// <summary>Returns the requests that wait for the viewer, in cases that the viewer may still see.</summary>
    internal async Task<List<SigningRequest>> RequestsAsync(Viewer viewer)
    {
        var requests = await signing.WaitingAsync(viewer.Person);
        if (requests.Count == 0)
            return requests;
        var (visible, _) = await cases.VisibilityAsync(
            viewer.ForReads(),
            [.. requests.Select(request => request.Work.Case)]
        );
        return requests.FindAll(request => visible.Contains(request.Work.Case));
    }

    private static PaperToApproveView ViewOf(SigningRequest request, Language language)
    {
        var draft = request.Draft;
        return new(
            request.Id,
            request.Work.Case.ToString(),
            draft.Name.In(language),
            draft.Subject,
            draft.Votes,
            draft.SubmittedBy
        )
        {
            ReadFirst = draft.MustBeReadFirst(),
            ReturnedBecause = draft.Reason,
            File = draft.File,
            Changes = draft.Earlier is null ? [] : PaperText.Changes(draft.Earlier, draft.Papers),
        };
    }
}
