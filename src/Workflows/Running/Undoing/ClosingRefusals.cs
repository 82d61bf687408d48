namespace Procedures.Running;

/// <summary>Why one case is left out of a closing, or of its undo. The sentences are shown beside the case in a list.</summary>
public static class ClosingRefusals
{
    private const string CannotCloseCode = "cannot-close";
    private const string CannotUndoCode = "cannot-undo-closing";

    public static readonly Refusal NotResponsible = new(
        Refusal.NotAllowed.Code,
        "Cấp trên đã xử lý hồ sơ, hoặc đồng chí không phụ trách hồ sơ này.",
        "A higher level has acted on this case, or you are not responsible for it."
    );

    public static readonly Refusal Changed = new(
        "changed-meanwhile",
        "Hồ sơ đã thay đổi sau khi đồng chí xem trước.",
        "The case has changed since your preview."
    );

    public static readonly Refusal HasOpenSubCases = new(
        CannotCloseCode,
        "Còn hồ sơ cấp dưới không đóng trong lần này.",
        "Some of its sub-cases would remain open."
    );

    public static readonly Refusal IsLaunching = new(
        CannotCloseCode,
        "Đợt chưa mở xong các hồ sơ cấp dưới.",
        "Its campaign has not opened all its cases yet."
    );

    public static readonly Refusal OpenedByAnother = new(
        CannotCloseCode,
        "Hồ sơ do hồ sơ khác mở. Đề nghị điều chỉnh phạm vi ở hồ sơ đó, hoặc chọn lý do khác.",
        "This is a sub-case. Adjust the scope of its parent case, or choose another reason."
    );

    public static readonly Refusal ParentIsClosed = new(
        CannotUndoCode,
        "Hồ sơ đã mở hồ sơ này vẫn đang đóng. Đề nghị hoàn tác hồ sơ đó trước.",
        "The parent case is still closed. Reopen it first."
    );

    public static readonly Refusal NoLongerAsked = new(
        CannotUndoCode,
        "Hồ sơ đã mở hồ sơ này không chờ kết quả nữa.",
        "The parent case is no longer waiting for this case."
    );

    internal static readonly Refusal NeedToKnow = new(
        CannotCloseCode,
        "Hồ sơ hạn chế người biết chỉ kết thúc theo quy trình.",
        "A restricted case can only be closed through its workflow."
    );

    internal static Refusal InProgress(Text statusText) => new(CannotCloseCode, statusText.Vi, statusText.En);

    internal static readonly Refusal MeetingIsConvened = new(
        CannotCloseCode,
        "Đã gửi giấy mời cho một cuộc họp sắp tới.",
        "Invitations have been sent for an upcoming meeting."
    );

    internal static readonly Refusal DiscardingNotAllowed = new(
        CannotCloseCode,
        "Quy trình này không cho hủy hồ sơ. Đề nghị chọn lý do khác.",
        "This procedure does not allow a case to be discarded. Choose another reason."
    );

    internal static readonly Refusal HasPapersOrRegisterChanges = new(
        CannotCloseCode,
        "Hồ sơ đã có văn bản hoặc đã ghi vào sổ. Đề nghị hủy riêng hồ sơ này, hoặc chọn lý do khác.",
        "The case has issued a paper or updated the register. Discard it separately, or choose another reason."
    );

    internal static readonly Refusal IsOpen = new("nothing-to-undo", "Hồ sơ đang mở.", "The case is open.");

    internal static readonly Refusal EndedOtherwise = new(
        "nothing-to-undo",
        "Hồ sơ đã được mở lại, rồi kết thúc vào lần khác.",
        "The case has since been reopened and closed again."
    );

    internal static readonly Refusal ClosedFromAbove = new(
        Refusal.NotAllowed.Code,
        "Chỉ cán bộ cùng cấp hoặc cấp trên của người đã đóng mới hoàn tác được.",
        "Only an officer at or above the level that closed the case can undo this."
    );

    internal static readonly Refusal Corrected = new(
        CannotUndoCode,
        "Hồ sơ đã được đính chính sau khi đóng.",
        "The case was corrected after it was closed."
    );

    internal static readonly Refusal SubjectDied = new(
        CannotUndoCode,
        "Người có hồ sơ đã từ trần.",
        "The person concerned has died."
    );
}
