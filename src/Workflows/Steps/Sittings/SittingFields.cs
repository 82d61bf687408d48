namespace Procedures.Steps;

/// <summary>The fields that a sitting has beside those of every meeting.</summary>
public static class SittingFields
{
    /// <summary>In the form of the agenda: the body that sits.</summary>
    public const string Body = "body";

    /// <summary>Sent beside the fields of the agenda and of the result: rows that name a work item in <see cref="Item"/>.</summary>
    public const string Items = "items",
        Item = "item";

    public const string NoObjection = "noObjection",
        RollChanges = "rollChanges";

    /// <summary>Columns of the changes of the roll, beside the member.</summary>
    public const string Now = "now",
        Before = "before";

    public const string Came = "came",
        Left = "left";

    private const string CommitteeMembersSource = "committee-members";

    /// <summary>The fields of a vote that the sitting fills in for all its items.</summary>
    public static readonly ImmutableArray<string> FilledForAllItems =
    [
        VoteSheetFields.MeetingDate,
        VoteSheetFields.Place,
        VoteSheetFields.Chair,
        VoteSheetFields.MinutesTaker,
        VoteSheetFields.SecondPerson,
        PaperConfirmation.Id,
        VoteSheetFields.MinutesKeptAt,
        VoteSheetFields.Present,
        VoteSheetFields.Excluded,
        VoteSheetFields.AlsoPresent,
        GradedFields.StandIn,
        GradedFields.Tellers,
        GradedFields.Listed,
        GradedFields.ListFor,
        GradedFields.ListAgainst,
    ];

    /// <summary>The fields of a vote that belong to its meeting, and follow every correction of it.</summary>
    public static readonly ImmutableArray<string> Shared =
    [
        VoteSheetFields.MeetingDate,
        VoteSheetFields.Place,
        VoteSheetFields.Chair,
        VoteSheetFields.MinutesTaker,
        VoteSheetFields.MinutesKeptAt,
        VoteSheetFields.Present,
        VoteSheetFields.AlsoPresent,
        GradedFields.Tellers,
        VoteSheetFields.SecondPerson,
        PaperConfirmation.Id,
    ];

    /// <summary>
    /// Those of <see cref="Shared"/> that are valid for one entry only. If the meeting or a vote is entered again, it
    /// is confirmed anew.
    /// </summary>
    internal static readonly ImmutableArray<string> ConfirmationFields =
    [
        VoteSheetFields.SecondPerson,
        PaperConfirmation.Id,
    ];

    /// <summary>Those of <see cref="Shared"/> that are computed from the roll.</summary>
    public static readonly ImmutableArray<string> FromRoll = [VoteSheetFields.Present, VoteSheetFields.AlsoPresent];

    /// <summary>The fields of a vote that must add up to those present, and so may be corrected together with the roll.</summary>
    public static readonly ImmutableArray<string> Counts =
    [
        VoteSheetFields.Issued,
        VoteSheetFields.Collected,
        VoteSheetFields.Valid,
        VoteSheetFields.For,
        VoteSheetFields.Against,
        VoteSheetFields.NoOpinion,
        GradedFields.Votes,
    ];

    internal static readonly RecordPath Agenda = new(
        Items,
        RecordPath.Rows,
        new("Hồ sơ trong chương trình", "Cases on the agenda")
    )
    {
        Columns =
        [
            new("no", RecordPath.Number, new("Mục", "Item")),
            new("matter", RecordPath.Text, new("Việc", "Matter")),
            new("name", RecordPath.Text, new("Tên hồ sơ", "Case title")),
            new("number", RecordPath.Text, new("Số hồ sơ", "Case number")),
            new("lateReason", RecordPath.Text, new("Lý do bổ sung", "Reason for adding")),
            new("result", RecordPath.Text, new("Kết quả", "Result")),
        ],
    };

    internal static readonly ImmutableArray<Field> ExtraFields =
    [
        RollChangesField(CommitteeMembersSource),
        StandInField(CommitteeMembersSource),
        new(GradedFields.Tellers, FieldType.Repeat, new("Người kiểm phiếu", "Tellers"))
        {
            Help = new("Cần khi bỏ phiếu nhiều mức, như xếp loại", "Required for a graded ballot"),
            Fields = [Field.RequiredMember(MeetingFields.Member, "Đồng chí", "Member", CommitteeMembersSource)],
        },
        new(
            NoObjection,
            FieldType.YesNo,
            new(
                "Chủ trì đã hỏi từng hồ sơ, tất cả tán thành",
                "The chair put each case to a vote, and all were in favour"
            )
        ),
    ];

    internal static Field RollChangesField(string? optionsFrom) =>
        new(RollChanges, FieldType.Repeat, new("Đến muộn, về sớm", "Arrivals and departures"))
        {
            Fields =
            [
                Field.RequiredMember(MeetingFields.Member, "Đồng chí", "Member", optionsFrom),
                new(Now, FieldType.Choice, new("Đến hay về", "Arrived or left"))
                {
                    Required = true,
                    Options = [new(Came, new("đến", "arrived")), new(Left, new("về", "left"))],
                },
                new(Before, FieldType.Number, new("Trước mục số", "Before item"))
                {
                    Required = true,
                    Whole = true,
                    Min = 1,
                    Help = new("Số ghi trước tên hồ sơ", "The number beside the case"),
                },
            ],
        };

    internal static Field StandInField(string? optionsFrom) =>
        Field.Member(GradedFields.StandIn, "Người thay", "Stand-in", optionsFrom) with
        {
            Help = new(
                "Thay người chủ trì, thư ký hoặc người xác nhận ở mục mà đồng chí đó ra ngoài",
                "Covers for the chair, minute-taker or confirmer while they are out of the room"
            ),
        };

    /// <summary>A meeting's fields as a sitting asks them.</summary>
    internal static ImmutableArray<Field> Adapt(ImmutableArray<Field> meetingFields) =>
        [
            .. meetingFields
                .Where(field =>
                    field.Id is not (MeetingFields.InvitedElsewhere or MeetingFields.Lines or MeetingFields.EndedOn)
                )
                .Select(field =>
                    field.Id == MeetingFields.SecondPerson ? field with { OptionsFrom = CommitteeMembersSource } : field
                ),
        ];
}
