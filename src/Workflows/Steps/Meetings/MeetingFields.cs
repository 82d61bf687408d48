using Procedures.Definitions;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The fields that every meeting has, for its invitation and its result. The header fields have the same ids as on a vote's sheet.
/// </summary>
public static class MeetingFields
{
    public const string PlannedOn = "plannedOn",
        Time = "time",
        Place = VoteSheetFields.Place,
        Agenda = "agenda",
        Guests = "guests";
    public const string MeetingDate = VoteSheetFields.MeetingDate,
        Chair = VoteSheetFields.Chair,
        MinutesTaker = VoteSheetFields.MinutesTaker,
        EndedOn = "endedOn",
        Roll = "roll",
        Rest = "rest",
        Motions = "motions",
        AllInFavour = "allInFavour",
        OwnMotions = "ownMotions",
        Lines = "lines",
        Length = "length",
        Combined = "combined",
        InvitedElsewhere = "invitedElsewhere",
        NewDate = "newDate",
        Photos = "meetingPhotos",
        Dissent = VoteSheetFields.Dissent,
        MinutesKeptAt = VoteSheetFields.MinutesKeptAt,
        SecondPerson = VoteSheetFields.SecondPerson;

    /// <summary>Columns of the roll.</summary>
    public const string Member = "member",
        State = "state",
        Reason = "reason",
        Note = "note";

    /// <summary>Columns of the motions.</summary>
    public const string Motion = "motion",
        Wording = "wording",
        For = VoteSheetFields.For,
        Against = VoteSheetFields.Against,
        NoOpinion = VoteSheetFields.NoOpinion;

    /// <summary>Columns of the agenda items (<see cref="Lines"/>).</summary>
    public const string Item = "item",
        Done = "done";

    private const int MaxOwnMotions = 20;

    internal static readonly ImmutableArray<Field> ConveningFields =
    [
        new(PlannedOn, FieldType.Date, new("Ngày họp", "Meeting date"))
        {
            Required = true,
            Future = true,
            NotBefore = [new PathTerm("today")],
        },
        new(Time, FieldType.Text, new("Giờ họp", "Time")) { Help = new("Ví dụ 19 giờ 30", "E.g. 19:30") },
        new(Place, FieldType.Text, new("Nơi họp", "Venue")),
        new(Agenda, FieldType.LongText, new("Nội dung", "Agenda"))
        {
            Help = new(
                "Lời mời ghi đúng như ở đây; để trống thì kỳ họp thường kỳ có ba mục thường lệ. Không ghi tên người được xem xét hay nội dung mật.",
                "The invitation repeats this word for word; if it is empty, a regular meeting gets its usual three items. "
                    + "Do not name anyone under review, or anything restricted."
            ),
        },
        new(Guests, FieldType.Text, new("Khách mời", "Guests")),
        new(
            InvitedElsewhere,
            FieldType.YesNo,
            new("Chi bộ mời qua Sổ tay đảng viên điện tử", "Invite through the electronic Party member handbook")
        )
        {
            Help = new(
                "Hệ thống không gửi thư nữa. Triệu tập xong sẽ có lời mời để sao chép.",
                "No emails will be sent. You can copy the invitation once the meeting is convened."
            ),
        },
    ];

    internal static ImmutableArray<Field> ListForInviting(Meeting meeting)
    {
        if (!meeting.MayBeHeldUninvited)
            return ConveningFields;
        var help = new Text(
            "Họp hôm nay hoặc đã họp thì ghi đúng ngày đó; khi ấy không có giấy mời. Họp hôm nay vẫn nhắn được qua Zalo.",
            "If it is today or has taken place, enter that day. No formal invitation is sent then, but you can still share today's on Zalo."
        );
        return ConveningFields.SetItem(0, ConveningFields[0] with { NotBefore = [], Help = help });
    }

    internal static ImmutableArray<Field> ListForHolding(Meeting meeting)
    {
        var isCell = meeting.IsOfCell;
        var (chairSource, memberSource) =
            isCell ? ("cell-officials", "cell-members")
            : meeting.Rows is null ? ("committee-members", (string?)null)
            : (null, null);
        return
        [
            new(MeetingDate, FieldType.Date, new("Ngày họp", "Meeting date")) { Required = true },
            new(EndedOn, FieldType.Date, new("Ngày kết thúc", "Ended on"))
            {
                NotBefore = [new PathTerm(MeetingDate)],
                Help = new("Chỉ ghi khi họp nhiều ngày", "Only if the meeting lasted more than one day"),
            },
            new(Place, FieldType.Text, new("Nơi họp", "Venue")),
            VoteSheetFields.ChairField(chairSource),
            VoteSheetFields.MinutesTakerField(memberSource),
            new(Roll, FieldType.Repeat, new("Điểm danh", "Attendance"))
            {
                Required = true,
                Fields =
                [
                    new(Member, FieldType.Member, new("Đảng viên", "Member")) { Required = true },
                    // not required here: the members without a state are listed in one error above the roll
                    new(State, FieldType.Choice, new("Có mặt hay vắng", "Present or absent"))
                    {
                        Options =
                        [
                            .. RollStates.All.Select(state => new FieldOption(state, RollStates.Describe(state))),
                        ],
                    },
                    new(Reason, FieldType.Choice, new("Lý do vắng", "Reason"))
                    {
                        Options = Reasons,
                        ShownWhen = Is(State, RollStates.Excused),
                    },
                    new(Note, FieldType.Text, new("Ghi chú", "Note")),
                ],
            },
            new(Rest, FieldType.Choice, new("Những người còn lại", "Everybody else"))
            {
                Options = [new(RollStates.Present, RollStates.Describe(RollStates.Present))],
                Help = new(
                    "Chọn “Có mặt” thì chỉ cần điểm danh người vắng",
                    "Choose “Present” to list only the absentees"
                ),
            },
            .. meeting.Motions.IsEmpty
                ? []
                : (Field[])
                    [
                        new(AllInFavour, FieldType.YesNo, new("Tất cả tán thành", "All in favour"))
                        {
                            Help = new(
                                "Trừ nội dung có ghi số phiếu riêng",
                                "Except for motions that have their own count"
                            ),
                        },
                        new(Motions, FieldType.Repeat, new("Các nội dung biểu quyết", "Motions"))
                        {
                            Fields =
                            [
                                new(Motion, FieldType.Choice, new("Nội dung", "Motion"))
                                {
                                    Required = true,
                                    Options =
                                    [
                                        .. meeting.Motions.Select(motion => new FieldOption(motion.Id, motion.Label)),
                                    ],
                                },
                                // not required, because all may be in favour
                                Field.Count(For, "Tán thành", "For"),
                                Field.Count(Against, "Không tán thành", "Against"),
                                Field.Count(NoOpinion, "Không có ý kiến", "Abstentions"),
                            ],
                        },
                    ],
            .. meeting.OwnMotions is null ? [] : (Field[])[OwnMotionsField],
            .. meeting is { Convening: null, Lines: null }
                ? []
                : (Field[])
                    [
                        new(Lines, FieldType.Repeat, new("Nội dung đã bàn", "Agenda"))
                        {
                            Fields =
                            [
                                new(Item, FieldType.Text, new("Việc", "Item")) { Required = true },
                                new(Done, FieldType.YesNo, new("Đã bàn", "Discussed")),
                                new(Note, FieldType.Text, new("Ghi chú", "Note")),
                            ],
                        },
                    ],
            new(Dissent, FieldType.LongText, new("Ý kiến khác", "Dissenting opinions")),
            new(MinutesKeptAt, FieldType.Text, new("Nơi lưu biên bản", "Location of the minutes")),
            new(Photos, FieldType.File, new("Ảnh buổi họp, biên bản", "Photos of the meeting or its minutes")),
            .. meeting.IsConfirmed
                ? (Field[])
                    [
                        VoteSheetFields.SecondPersonField(memberSource) with
                        {
                            Required = meeting.Confirmed,
                        },
                        PaperConfirmation.Field,
                    ]
                : [],
            .. meeting.TakesVotes
                ? (Field[])[SittingFields.RollChangesField(memberSource), SittingFields.StandInField(memberSource)]
                : [],
            new(NewDate, FieldType.Date, new("Ngày họp mới", "New date"))
            {
                Future = true,
                ShownWhen = Is("outcome", Meeting.Postpone),
                RequiredWhen = Is("outcome", Meeting.Postpone),
            },
        ];
    }

    /// <summary>The values that are computed from the roll.</summary>
    internal static readonly ImmutableArray<RecordPath> ResultPaths =
    [
        new("summoned", "number", new("Số được tính để họp", "Counted for the quorum")),
        new("present", "number", new("Có mặt trong số được tính", "Eligible voters present")),
        new("needed", "number", new("Cần có mặt", "Quorum")),
        new("attended", "number", new("Số người dự", "Attended")),
        new("due", "number", new("Số người phải dự", "Expected")),
        new("excused", "number", new("Vắng có lý do", "Excused absence")),
        new("absent", "number", new("Vắng không lý do", "Unexcused absence")),
        new("share", "number", new("Tỷ lệ dự họp", "Attendance rate")) { IsShare = true },
        new(
            "longestAbsence",
            "number",
            new("Số buổi vắng liền nhiều nhất của một đảng viên", "Most meetings in a row missed by one member")
        ),
    ];

    /// <summary>What became of each motion.</summary>
    internal static readonly ImmutableArray<RecordPath> MotionPaths =
    [
        new("motions.{id}.adopted", "yesNo", new("{name}: được thông qua", "{name}: adopted")) { EachOf = Motions },
        new("motions.{id}.for", "number", new("{name}: số tán thành", "{name}: in favour")) { EachOf = Motions },
        new("motions.{id}.needed", "number", new("{name}: số cần tán thành", "{name}: needed")) { EachOf = Motions },
    ];

    internal static ImmutableArray<RecordPath> PathsOf(Meeting meeting) =>
        [
            .. ResultPaths,
            .. meeting.Rows is null ? [] : (RecordPath[])[MeetingRecord.SessionsPath],
            .. meeting.MayBeHeldUninvited ? (RecordPath[])[MeetingRecord.AnnouncedPath] : [],
            .. meeting.IsOfCommittee ? [] : (RecordPath[])[ResumedMeeting.Path],
            .. meeting.Motions.SelectMany(motion => MotionPaths.Select(path => path.ForItem(motion.Id, motion.Label))),
            .. MeetingPack.PathsOf(meeting),
            .. meeting.IsSitting || meeting.TakesVotes ? (RecordPath[])[SittingFields.Agenda] : [],
        ];

    private static readonly Field OwnMotionsField = new(
        OwnMotions,
        FieldType.Repeat,
        new("Biểu quyết nội dung khác", "Other motions")
    )
    {
        MaxItems = MaxOwnMotions,
        Fields =
        [
            new(Wording, FieldType.Text, new("Nội dung đưa ra biểu quyết", "Motion")) { Required = true },
            Field.RequiredCount(For, "Tán thành", "For"),
            Field.Count(Against, "Không tán thành", "Against"),
            Field.Count(NoOpinion, "Không có ý kiến", "Abstentions"),
        ],
    };

    private static readonly ImmutableArray<FieldOption> Reasons =
    [
        new("duty", new("Công tác", "Work commitment")),
        new("ill", new("Ốm", "Illness")),
        new("family", new("Việc gia đình", "Family")),
        new("other", new("Khác", "Other")),
    ];

    private static Compare Is(string path, string value) =>
        new(new PathTerm(path), Operator.Is, new LiteralTerm(JsonSerializer.SerializeToElement(value)));
}
