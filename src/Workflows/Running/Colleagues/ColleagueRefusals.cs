namespace Procedures.Running;

/// <summary>Why a question is not asked, answered or withdrawn.</summary>
public static class ColleagueRefusals
{
    /// <summary>The words are the same for every cause, so that they reveal nothing about the person.</summary>
    public static readonly Refusal CannotBeAsked = Refusal.ForField(
        "to",
        "cannot-be-asked",
        new("Đề nghị chọn một người trong danh sách để hỏi.", "Choose who to ask from the list.")
    );

    public static readonly Refusal NoSuchQuestion = new("not-found", "Không tìm thấy câu hỏi.", "Question not found.");

    public static readonly Refusal Answered = new(
        "question-answered",
        "Câu hỏi này đã được trả lời.",
        "This question has already been answered."
    );

    public static readonly Refusal Withdrawn = new(
        "question-withdrawn",
        "Người hỏi đã rút câu hỏi này.",
        "This question has been withdrawn."
    );

    public static readonly Refusal AskerGone = new(
        "asker-gone",
        "Người hỏi không còn xem được hồ sơ này nên không cần trả lời.",
        "The person who asked no longer has access to this case, so no answer is needed."
    );
}
