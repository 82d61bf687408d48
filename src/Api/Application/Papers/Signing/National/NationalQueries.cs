using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>Shows a clerk the status of a paper that is issued through the national system.</summary>
[Singleton]
public sealed class NationalQueries(
    WaitingDocuments waitingDocuments,
    NationalDrafts nationalDrafts,
    PaperDrafts drafts,
    SigningStore signing,
    CaseStore cases,
    ViewContexts views
)
{
    private static readonly Text NotHandedOut = new(
        "Văn bản này được ký và cho số trên hệ thống Điều hành tác nghiệp. Dự thảo để trống số và ngày.",
        "This paper is signed and numbered in the national system. Its draft has no number and no date."
    );

    /// <summary>Null: no such task is assigned to the viewer, or its paper is issued here.</summary>
    public async Task<NationalPaperView?> ReadAsync(Viewer viewer, string item, Language language)
    {
        if (await waitingDocuments.PickAsync(viewer, [item]) is not ([var document], null))
            return null;
        var handedOut = await nationalDrafts.FindAsync(document);
        var key = handedOut?.Items[0].Work ?? document.Keys[0];
        var (ready, refusal) = await waitingDocuments.DryRunAsync(viewer, key);
        var isIssuedNationally = ready is null
            ? await LikelyNationalAsync(viewer, key) is not null
            : await drafts.IsIssuedNationallyAsync(ready);
        if (!isIssuedNationally)
            return null;

        var request = handedOut?.Request;
        var mayAccept = request is { State: ApprovalState.Waiting } && request.Signer == viewer.Person;
        var isOutdated =
            handedOut is not null
            && ready is not null
            && (
                handedOut.Items.Count < document.Keys.Count
                || handedOut.Items[0].Digest != await nationalDrafts.DigestAsync(viewer, ready)
            );
        return new(
            item,
            key.Case.ToString(),
            document.Work[0].Number,
            document.Name.In(language),
            document.Subject,
            request?.State ?? ApprovalState.NotSubmitted,
            DescribeState(request, mayAccept).In(language)
        )
        {
            Obstacle = refusal is null ? null : PaperObstacles.ReasonOf(refusal).In(language),
            Html = request?.Draft.Papers[0],
            IsOutdated = isOutdated && request!.State == ApprovalState.HandedOut,
            File = request?.Draft.File,
            Reason = request?.Draft.Reason,
            MayAccept = mayAccept,
        };
    }

    /// <summary>The note for a step's page and for the list of papers. Null: the issuer does not use the national system.</summary>
    /// <param name="ready">null: the form is not complete yet</param>
    internal async Task<PaperApprovalView?> NoteAsync(
        Viewer viewer,
        WorkItemKey key,
        ReadyDocument? ready,
        Language language
    )
    {
        if (ready is null)
        {
            var likely = await LikelyNationalAsync(viewer, key);
            return likely is null ? null : Note(ApprovalState.NationalLater, NotHandedOut, likely);
        }
        if (!await signing.IssuesNationallyAsync(ready.Paper.Issuer))
            return null;
        if (!await drafts.IsIssuedNationallyAsync(ready))
            return Note(ApprovalState.NumberByHand, ApprovalStates.TypeTheNumber, nationalPaper: null);

        var submitted = (await signing.ItemsAsync([key.Case])).GetValueOrDefault(key);
        var request = submitted is null ? null : await signing.FindAsync(submitted.Request);
        if (request is not { Draft.IsNational: true })
            return Note(ApprovalState.National, NotHandedOut, ready.Step.Issues);
        var words = DescribeState(request, mayAccept: request.Signer == viewer.Person);
        return Note(ApprovalState.NationalOut, words, ready.Step.Issues) with { Reason = request.Draft.Reason };

        PaperApprovalView Note(ApprovalState state, Text sentence, IssuedDocument? nationalPaper) =>
            new(state, sentence.In(language), Reason: null) { HiddenField = nationalPaper?.NumberField };
    }

    /// <summary>
    /// Returns the step's paper if it will probably be issued in the national system, and null otherwise. Only a
    /// complete form shows the issuer. Until then we assume the viewer's own organisation.
    /// </summary>
    private async Task<IssuedDocument?> LikelyNationalAsync(Viewer viewer, WorkItemKey key)
    {
        if (await cases.WorkItemAsync(viewer.ForReads(), key.Case, key.Item) is not { } open)
            return null;
        var step = open.Case.Definition.Step(open.Item.Step);
        var by = Actors.For(viewer, open.State, open.Item, views.Context(viewer, Language.Vietnamese));
        var isIssuedNationally =
            PaperDrafts.CanBeIssuedNationally(open.Case, step)
            && by.Organisation is { } office
            && await signing.IssuesNationallyAsync(office);
        return isIssuedNationally ? step.Issues : null;
    }

    private static Text DescribeState(SigningRequest? request, bool mayAccept) =>
        request?.State switch
        {
            null => NotHandedOut,
            ApprovalState.HandedOut => new(
                "Đã lập dự thảo. Đang chờ bản ký số từ hệ thống Điều hành tác nghiệp.",
                "The draft has been prepared. Waiting for the signed file from the national system."
            ),
            ApprovalState.Approved => new(
                "Người ký đã chấp nhận bản ký số. Đồng chí ban hành được.",
                "The signer has accepted the signed file. You can now issue it."
            ),
            ApprovalState.Returned => new(
                "Người ký đã trả lại bản ký số. Cần gửi bản đã sửa.",
                "The signer has returned the signed file. A corrected one is needed."
            ),
            _ when mayAccept => new(
                "Chưa ban hành: bản ký số chưa khớp với dự thảo.",
                "Not issued: the signed file does not match the draft."
            ),
            _ => new(
                "Chưa ban hành: bản ký số chưa khớp với dự thảo. Đang chờ người ký chấp nhận hoặc trả lại.",
                "Not issued: the signed file does not match the draft. The signer will accept or return it."
            ),
        };
}
