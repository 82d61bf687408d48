using Procedures.Definitions;

namespace Procedures.Steps;

internal static class PollKind
{
    private const string One = "one";
    private const string Each = "each";

    public static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("needed", RecordPath.Number, new("Số phiếu cần đạt", "Votes needed")),
        new("advises", RecordPath.YesNo, new("Phiếu chỉ để tham khảo", "The poll only advises")),
        new("passed", RecordPath.Rows, new("Người được giới thiệu", "Who passed"))
        {
            Columns =
            [
                new(PollFields.Member, RecordPath.Member, new("Đồng chí", "Member")),
                new("name", RecordPath.Text, new("Họ và tên", "Name")),
                new("group", RecordPath.Text, new("Chức danh, để xét tiếp", "Title, for the next poll")),
                new(ContenderList.GroupName, RecordPath.Text, new("Tên chức danh", "Name of the title")),
                new(PollFields.Votes, RecordPath.Number, new("Số phiếu", "Votes")),
            ],
        },
    ];

    public static readonly StepKind Kind = new(
        "Procedures.Poll",
        new("Lấy phiếu giới thiệu", "Poll"),
        new(
            "Hội nghị bỏ phiếu kín cho từng người trong danh sách; ai đủ phiếu được xét tiếp.",
            "A secret ballot over the names of a list; those with enough votes go on."
        ),
        Read
    )
    {
        Icon = "user-check",
        IsHuman = true,
        ToldAs = "poll",
        Paths =
        [
            new(VoteSheetFields.MeetingDate, RecordPath.Date, new("Ngày họp", "Date of the meeting")),
            .. ResultPaths,
        ],
        Outcomes =
        [
            new(Poll.Passed, new("Có người đạt", "Somebody passed")) { Computed = true },
            new(Poll.Nobody, new("Không ai đạt", "Nobody passed")) { Computed = true },
            new(Outcome.NoMeeting, new("Không đủ điều kiện họp", "No quorum"))
            {
                Computed = true,
                ReturnsToItself = true,
            },
        ],
        Ports = StepKind.Overdue,
        Inputs =
        [
            .. ContenderList.Inputs,
            StepInput.Choice(
                "Mode",
                "Cách ghi phiếu",
                "A ballot names",
                "Để trống: xét từng người",
                "Empty: each name stands alone",
                (Each, new("Xét từng người", "Each name stands alone")),
                (One, new("Mỗi phiếu một người", "One person"))
            ),
            StepInput.Text(
                "Quorum",
                InputEditor.Rule,
                "Số dự họp tối thiểu",
                "Quorum",
                "Tính trên số người được triệu tập",
                "Of those who were summoned"
            ),
            StepInput.Text(
                "Threshold",
                InputEditor.Rule,
                "Tỷ lệ cần đạt",
                "Threshold",
                "Để trống: chỉ để tham khảo, mọi người đều được xét tiếp",
                "Empty: the poll only advises, and everybody goes on"
            ),
            StepInput.Text(
                "Fallback",
                InputEditor.Rule,
                "Nếu không ai đạt thì cần",
                "If nobody reaches it",
                "Tỷ lệ thấp hơn; để trống: không có",
                "A lower share; empty: none"
            ),
            StepInput.YesNo(
                "Halves",
                "Chủ trì chọn khi phiếu chia đôi",
                "The chair settles halves",
                "Khi hai người cùng được đúng một nửa",
                "When two have exactly half each"
            ),
            StepInput.Json(
                "Body",
                InputEditor.Body,
                "Tập thể biểu quyết",
                "Body",
                "Để trống: hội nghị không có danh sách cố định",
                "Empty: a conference without a fixed roll"
            ),
            .. StepKind.Human,
            StepKind.DrawnOutcomes,
        ],
    };

    private static Poll Read(Source activity, string id, Text label)
    {
        var mode = activity["mode"].Input;
        if (mode.Text is not (null or One or Each))
            mode.Error($"Không có cách ghi phiếu “{mode.Text}”.", $"There is no mode “{mode.Text}”.");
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
        return StepReader.Human(activity, poll, Kind);
    }
}
