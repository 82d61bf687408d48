using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Determines and describes the state of a paper's approval.</summary>
internal static class ApprovalStates
{
    public static readonly Text TypeTheNumber = new(
        "Văn bản này ban hành tại đây. Đề nghị lấy số ở sổ của hệ thống Điều hành tác nghiệp, rồi ghi số ấy vào việc này.",
        "This paper is issued here. Get its number from the national system and enter it in this step."
    );

    public static ApprovalState Determine(PaperDraft draft, SubmittedItem? submitted) =>
        submitted switch
        {
            null => ApprovalState.NotSubmitted,
            { State: not ApprovalState.Returned } when submitted.Digest != draft.Digest => ApprovalState.Changed,
            _ => submitted.State,
        };

    public static Text Describe(ApprovalState state, string signer) =>
        state switch
        {
            ApprovalState.Approved => new($"Đồng chí {signer} đã duyệt.", $"Approved by {signer}."),
            ApprovalState.Waiting => new($"Đang chờ đồng chí {signer} duyệt.", $"Awaiting approval from {signer}."),
            ApprovalState.Returned => new($"Đồng chí {signer} đã trả lại.", $"Returned by {signer}."),
            ApprovalState.Changed => new(
                $"Nội dung đã khác bản trình. Cần trình lại đồng chí {signer}.",
                $"The text has changed since it was submitted. Submit it to {signer} again."
            ),
            _ => new(
                $"Cần trình đồng chí {signer} duyệt trước khi cho số.",
                $"Submit it to {signer} for approval before it is numbered."
            ),
        };
}
