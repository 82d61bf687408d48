namespace Procedures.Steps;

/// <summary>The merge fields that minutes have besides the form and the record of their step. The host computes them when it prints.</summary>
internal static class MinutesPaths
{
    /// <summary>Every step that names a minutes taker has it.</summary>
    public static readonly RecordPath Taker = new(
        "minutes.taker",
        RecordPath.Text,
        new("Thư ký, nếu không phải người chủ trì", "Minute-taker, if not the chair")
    );

    /// <summary>The votes of each name in a poll, or of each grade in a graded ballot.</summary>
    public static readonly RecordPath Tally = new(
        "minutes.tally",
        RecordPath.Rows,
        new("Số phiếu kèm tỷ lệ", "Votes with percentages")
    )
    {
        Columns =
        [
            new("name", RecordPath.Text, new("Người hoặc mức", "Name or grade")),
            new("groupName", RecordPath.Text, new("Chức danh", "Title")),
            new("votes", RecordPath.Number, new("Số phiếu", "Votes")),
            new("ofAll", RecordPath.Text, new("So với số được tính", "Percentage of eligible voters")),
            new("ofPresent", RecordPath.Text, new("So với số có mặt", "Percentage of those present")),
        ],
    };

    /// <summary>Unlike the other paths here, this one is stored in the record of a meeting or an election.</summary>
    public static readonly RecordPath VotesNeeded = new(
        "shares",
        RecordPath.Rows,
        new("Số phiếu cần theo số người được tính", "Votes needed by number of eligible voters")
    )
    {
        Columns =
        [
            new("counted", RecordPath.Text, new("Số người được tính", "Eligible voters")),
            new("needed", RecordPath.Number, new("Số phiếu cần", "Votes needed")),
        ],
    };

    public static readonly RecordPath Removal = new(
        "minutes.removal",
        RecordPath.YesNo,
        new("Hình thức đạt phiếu là cách chức", "The result is removal from office")
    );

    /// <summary>These paths have values only in minutes that list many cases.</summary>
    public static readonly ImmutableArray<RecordPath> OfList =
    [
        new("minutes.exceptions", RecordPath.Rows, new("Các dòng có người làm thay", "Rows with a stand-in"))
        {
            Columns =
            [
                new("name", RecordPath.Text, new("Người được xét", "Person concerned")),
                new(
                    "words",
                    RecordPath.Text,
                    new("Điều khác với cả cuộc họp", "Differences from the rest of the meeting")
                ),
            ],
        },
        new("minutes.signers", RecordPath.Rows, new("Người ký ngoài chủ trì, thư ký", "Other signatories"))
        {
            Columns =
            [
                new("duty", RecordPath.Text, new("Nhiệm vụ", "Role")),
                new("name", RecordPath.Text, new("Họ và tên", "Name")),
            ],
        },
    ];

    public static readonly ImmutableArray<RecordPath> OfElection =
    [
        new("minutes.chair", RecordPath.Text, new("Người chủ trì buổi bầu cử", "Election chair")),
        new("minutes.boardHead", RecordPath.Text, new("Trưởng ban kiểm phiếu", "Head of the counting board")),
        new("minutes.chairElected", RecordPath.YesNo, new("Người chủ trì trúng cử", "The chair was elected")),
        new("minutes.byCommittee", RecordPath.YesNo, new("Cấp ủy bầu", "Elected by a committee")),
    ];

    private static readonly ImmutableArray<RecordPath> MotionColumns =
    [
        new("name", RecordPath.Text, new("Nội dung", "Motion")),
        new("for", RecordPath.Number, new("Tán thành", "For")),
        new("against", RecordPath.Number, new("Không tán thành", "Against")),
        new("noOpinion", RecordPath.Number, new("Không có ý kiến", "Abstentions")),
        new("adopted", RecordPath.YesNo, new("Được thông qua", "Adopted")),
        new("entered", RecordPath.YesNo, new("Số phiếu đã ghi", "An entered count")),
    ];

    public static readonly ImmutableArray<RecordPath> OfMeeting =
    [
        new("minutes.month", RecordPath.Text, new("Tháng của cuộc họp", "Month of the meeting")),
        new("minutes.begins", RecordPath.Text, new("Giờ bắt đầu", "Start time")),
        new("minutes.ends", RecordPath.Text, new("Giờ kết thúc", "End time")),
        new("minutes.guests", RecordPath.Text, new("Cấp trên và khách mời dự họp", "Visitors and guests")),
        new("minutes.officials", RecordPath.Number, new("Số đảng viên chính thức", "Number of full members")),
        new("minutes.probationers", RecordPath.Number, new("Số đảng viên dự bị", "Number of probationary members")),
        new("minutes.exempt", RecordPath.Number, new("Số được miễn, không dự", "Number exempt and not present")),
        new("minutes.rollChanges", RecordPath.Rows, new("Người đến muộn, về sớm", "Arrivals and departures"))
        {
            Columns =
            [
                new("member", RecordPath.Text, new("Họ và tên", "Name")),
                new("now", RecordPath.Text, new("Đến hay về", "Arrived or left")),
                new("number", RecordPath.Text, new("Số của hồ sơ xét ngay sau đó", "Number of the next case")),
            ],
        },
        new("minutes.motions", RecordPath.Rows, new("Kết quả biểu quyết bằng thẻ", "Results of the motions"))
        {
            Columns = MotionColumns,
        },
        new("minutes.ownMotions", RecordPath.Rows, new("Nội dung do cuộc họp tự nêu", "The meeting's own motions"))
        {
            Columns = MotionColumns,
        },
    ];

    public static readonly ImmutableArray<RecordPath> OfVote =
    [
        new("vote.question", RecordPath.Text, new("Nội dung biểu quyết", "Question")),
        new(
            "vote.occasion",
            RecordPath.Text,
            new("Tại hội nghị hay bằng văn bản, ngày nào", "Where and when the vote was held")
        ),
        new("vote.form", RecordPath.Text, new("Hình thức biểu quyết, như đã chọn", "Selected voting method")),
        new("vote.forShare", RecordPath.Text, new("Tỷ lệ tán thành", "Percentage in favour")),
        new("vote.againstShare", RecordPath.Text, new("Tỷ lệ không tán thành", "Percentage against")),
        new("vote.noOpinionShare", RecordPath.Text, new("Tỷ lệ không có ý kiến", "Percentage abstaining")),
        new("vote.written", RecordPath.YesNo, new("Biểu quyết bằng văn bản", "It was a written vote")),
        new("vote.sentOn", RecordPath.Date, new("Ngày gửi phiếu xin ý kiến", "Date ballots were sent")),
        new("vote.sent", RecordPath.Number, new("Số phiếu xin ý kiến đã gửi", "Ballots sent")),
        new("vote.details", RecordPath.Rows, new("Các điều khác ghi khi biểu quyết", "Other fields of the vote"))
        {
            Columns =
            [
                new("label", RecordPath.Text, new("Tên trường", "Field")),
                new("words", RecordPath.Text, new("Nội dung", "Value")),
            ],
        },
    ];
}
