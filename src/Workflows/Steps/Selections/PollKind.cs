using Procedures.Definitions;

namespace Procedures.Steps;

internal static class PollKind
{
    private const string One = "one";
    private const string Each = "each";

    public static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("needed", RecordPath.Number, new("Số phiếu cần đạt", "Votes needed")),
        new("advises", RecordPath.YesNo, new("Phiếu chỉ để tham khảo", "Advisory poll")),
        new("passed", RecordPath.Rows, new("Người được giới thiệu", "Successful candidates"))
        {
            Columns =
            [
                new(PollFields.Member, RecordPath.Member, new("Đồng chí", "Member")),
                new("name", RecordPath.Text, new("Họ và tên", "Name")),
                new("group", RecordPath.Text, new("Chức danh, để xét tiếp", "Title, for the next poll")),
                new(ContenderList.GroupName, RecordPath.Text, new("Tên chức danh", "Title name")),
                new(PollFields.Votes, RecordPath.Number, new("Số phiếu", "Votes")),
            ],
        },
    ];

    public static readonly StepKind Kind = new(
        "Procedures.Poll",
        new("Lấy phiếu giới thiệu", "Poll"),
        new(
            "Hội nghị bỏ phiếu kín cho từng người trong danh sách; ai đủ phiếu được xét tiếp.",
            "A secret ballot on a list of candidates. Those with enough votes go forward."
        ),
        Read
    )
    {
        Icon = "user-check",
        IsHuman = true,
        ShortFormKey = "poll",
        Paths = [VoteSheetFields.DatePath, .. ResultPaths],
        Outcomes =
        [
            new(Poll.Passed, new("Có người đạt", "At least one passed")) { Computed = true },
            new(Poll.Nobody, new("Không ai đạt", "Nobody passed")) { Computed = true },
            Outcome.NoQuorum,
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            .. ContenderList.Inputs,
            StepInput.Choice(
                "Mode",
                "Cách ghi phiếu",
                "Ballot type",
                "Để trống: xét từng người",
                "Default: a separate vote on each candidate",
                (Each, new("Xét từng người", "Separate vote on each candidate")),
                (One, new("Mỗi phiếu một người", "One candidate per ballot"))
            ),
            StepInput.Text(
                "Quorum",
                InputEditor.Rule,
                "Số dự họp tối thiểu",
                "Quorum",
                "Tính trên số người được triệu tập",
                "Based on the number invited"
            ),
            StepInput.Text(
                "Threshold",
                InputEditor.Rule,
                "Tỷ lệ cần đạt",
                "Threshold",
                "Để trống: chỉ để tham khảo, mọi người đều được xét tiếp",
                "Leave empty for an advisory poll, where everyone goes forward"
            ),
            StepInput.Text(
                "Fallback",
                InputEditor.Rule,
                "Nếu không ai đạt thì cần",
                "Fallback threshold",
                "Tỷ lệ thấp hơn; để trống: không có",
                "An optional lower threshold, used if nobody passes"
            ),
            StepInput.YesNo(
                "Halves",
                "Chủ trì chọn khi phiếu chia đôi",
                "Chair breaks ties",
                "Khi hai người cùng được đúng một nửa",
                "When two candidates each have exactly half the votes"
            ),
            StepInput.Json(
                "Body",
                InputEditor.Body,
                "Tập thể biểu quyết",
                "Body",
                "Để trống: hội nghị không có danh sách cố định",
                "Leave empty for a conference with no fixed membership"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    private static Poll Read(Source activity, string id, Text label)
    {
        var mode = activity["mode"].Input;
        if (mode.Text is not (null or One or Each))
            mode.ReportError($"Không có cách ghi phiếu “{mode.Text}”.", $"There is no mode “{mode.Text}”.");
        var poll = new Poll(id, label, ContenderList.Read(activity))
        {
            Body = activity["body"].Input.IsNothing ? null : VotingBody.Read(activity),
            NamesOne = mode.Text == One,
            Quorum = activity["quorum"].Input.RequiredText("quorum"),
            Threshold = activity["threshold"].Input.Text,
            Fallback = activity["fallback"].Input.Text,
            SettlesHalves = activity["halves"].Input.Flag,
            EventDate = VoteSheetFields.MeetingDate,
        };
        return StepReader.ReadHumanStep(activity, poll, Kind);
    }
}
