namespace Procedures.Steps;

/// <summary>The inputs that votes, graded ballots and meetings share.</summary>
internal static class VoteInputs
{
    public static readonly StepInput Threshold = StepInput.Text(
        "Threshold",
        InputEditor.Rule,
        "Tỷ lệ cần đạt",
        "Threshold",
        "Mã quy định, hoặc competence: theo bảng thẩm quyền",
        "A rule id, or “competence” to use the competence table"
    ) with
    {
        Options = [new(VotingBody.OfCompetence, new("Theo bảng thẩm quyền", "From the competence table"))],
    };
    public static readonly StepInput Quorum = StepInput.Rule("Quorum", "Số dự họp tối thiểu", "Quorum");
    public static readonly StepInput Minimum = StepInput.Text(
        "Minimum",
        InputEditor.Rule,
        "Số đảng viên tối thiểu",
        "Minimum eligible voters",
        "Mã quy định; ít hơn thì không họp được",
        "A rule id; the meeting cannot be held with fewer"
    );
    public static readonly StepInput Reroute = StepInput.Text(
        "Reroute",
        InputEditor.Step,
        "Chuyển khi đổi thẩm quyền",
        "Reroute",
        "Bước tiếp theo khi ngày họp thuộc thẩm quyền tập thể khác",
        "The step to go to when another body is competent on the day of the meeting"
    );
    public static readonly StepInput SharesMeeting = StepInput.YesNo(
        "SharesMeeting",
        "Chung phiên họp",
        "Reuse meeting details",
        "Lấy sẵn ngày, chủ trì, thư ký từ hồ sơ trước của cùng phiên họp",
        "Copies the date, chair and minute-taker from the previous case at the same meeting"
    );
}
