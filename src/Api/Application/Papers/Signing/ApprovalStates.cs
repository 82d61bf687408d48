using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>The approval state of a paper: one of <see cref="SigningStates"/>, or one of the constants here.</summary>
internal static class ApprovalStates
{
    public const string NotSubmitted = "not-submitted";
    public const string Changed = "changed";

    /// <summary>The paper is issued in the national system, and its draft can be handed out.</summary>
    public const string National = "national";

    /// <summary>The paper will probably be issued there, but its form is not complete.</summary>
    public const string NationalLater = "national-later";

    /// <summary>Its draft has been prepared for the national system.</summary>
    public const string NationalOut = "national-out";

    /// <summary>Its issuer uses the national system, but this paper stays here.</summary>
    public const string NumberByHand = "number-by-hand";

    public static readonly Text TypeTheNumber = new(
        "Văn bản này ban hành tại đây. Đề nghị lấy số ở sổ của hệ thống Điều hành tác nghiệp, rồi ghi số ấy vào việc này.",
        "This paper is issued here. Get its number from the national system and enter it in this step."
    );

    public static string Determine(PaperDraft draft, SubmittedItem? submitted) =>
        submitted switch
        {
            null => NotSubmitted,
            { State: not SigningStates.Returned } when submitted.Digest != draft.Digest => Changed,
            _ => submitted.State,
        };

    public static Text Describe(string state, string signer) =>
        state switch
        {
            SigningStates.Approved => new($"Đồng chí {signer} đã duyệt.", $"Approved by {signer}."),
            SigningStates.Waiting => new($"Đang chờ đồng chí {signer} duyệt.", $"Awaiting approval from {signer}."),
            SigningStates.Returned => new($"Đồng chí {signer} đã trả lại.", $"Returned by {signer}."),
            Changed => new(
                $"Nội dung đã khác bản trình. Cần trình lại đồng chí {signer}.",
                $"The text has changed since it was submitted. Submit it to {signer} again."
            ),
            _ => new(
                $"Cần trình đồng chí {signer} duyệt trước khi cho số.",
                $"Submit it to {signer} for approval before it is numbered."
            ),
        };
}
