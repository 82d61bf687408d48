using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>What the two sheets of an election ask for. The day and the counts of those present come from the meeting's roll.</summary>
public static class ElectionFields
{
    public const string MeetingDate = "meetingDate",
        Seats = "seats",
        Floor = "floor",
        Withdrawn = "withdrawn",
        Keep = "keep",
        ListFor = "listFor",
        ListAgainst = "listAgainst",
        Board = "board",
        RollChanges = "rollChanges",
        Issued = "issued",
        Collected = "collected",
        Valid = "valid",
        Counts = "counts",
        Next = "next",
        ReopenList = "reopenList",
        Void = "void",
        VoidReason = "voidReason",
        Complaints = "complaints",
        SecondPerson = "secondPerson";

    public const string Nominated = "nominated",
        Self = "self",
        Came = "came",
        Left = "left",
        Again = "again",
        Stop = "stop";

    public static ImmutableArray<Part> Parts(Election step) =>
        [
            Election.ListPart with
            {
                EventDate = MeetingDate,
                Fields = [MeetingDateField(step), .. ListFields],
                Act = new("Chốt danh sách", "Close the list"),
            },
            Election.BallotPart with
            {
                EventDate = MeetingDate,
                Fields = [MeetingDateField(step), .. BallotFields],
                Act = new("Ghi kết quả", "Record the result"),
            },
        ];

    private static Field MeetingDateField(Election step) =>
        new(MeetingDate, FieldType.Date, new("Ngày bầu", "Election date"))
        {
            ReadOnly = true,
            Prefill = step.Meeting is "" ? null : new PathTerm($"{step.Meeting}.meetingDate"),
        };

    private static readonly ImmutableArray<Field> ListFields =
    [
        Field.RequiredCount(Seats, "Số người cần bầu", "Seats") with
        {
            Min = 1,
        },
        new(Floor, FieldType.Repeat, new("Người được giới thiệu tại đại hội", "Nominations from the floor"))
        {
            Fields =
            [
                Field.RequiredMember("member", "Họ và tên", "Name", "cell-members"),
                new("how", FieldType.Choice, new("Cách giới thiệu", "Nomination type"))
                {
                    Required = true,
                    Options =
                    [
                        new(Nominated, new("Được đề cử", "Nominated")),
                        new(Self, new("Tự ứng cử", "Self-nominated")),
                    ],
                },
                Field.Member("by", "Ai giới thiệu", "Nominated by", "cell-members") with
                {
                    ShownWhen = Is("how", Nominated),
                },
                new("agreed", FieldType.YesNo, new("Nhận đề cử", "Accepts nomination")) { Required = true },
                Field.Count("supporters", "Số người đồng ý", "Supporters"),
            ],
        },
        new(Withdrawn, FieldType.Repeat, new("Xin rút khỏi danh sách", "Withdrawal requests"))
        {
            Fields =
            [
                Field.RequiredMember("member", "Họ và tên", "Name", "cell-members"),
                new("allowed", FieldType.YesNo, new("Đại hội đồng ý", "Approved by the meeting")) { Required = true },
            ],
        },
        new(
            Keep,
            FieldType.MultiChoice,
            new("Danh sách quá dài: giữ lại những người", "Candidates to keep if the list is too long")
        )
        {
            OptionsFrom = "cell-officials",
        },
        Field.RequiredCount(ListFor, "Đồng ý danh sách", "In favour of the list"),
        Field.RequiredCount(ListAgainst, "Không đồng ý danh sách", "Against the list"),
        new(Board, FieldType.Repeat, new("Ban kiểm phiếu", "Counting board"))
        {
            Required = true,
            MinItems = 1,
            Fields =
            [
                Field.RequiredMember("member", "Họ và tên", "Name", "cell-officials"),
                new("head", FieldType.YesNo, new("Trưởng ban", "Head")),
            ],
        },
    ];

    private static readonly ImmutableArray<Field> BallotFields =
    [
        new(RollChanges, FieldType.Repeat, new("Người đến sau, người về trước", "Late arrivals and early departures"))
        {
            Fields =
            [
                Field.RequiredMember("member", "Họ và tên", "Name", "cell-members"),
                new("now", FieldType.Choice, new("Lúc này", "Arrived or left"))
                {
                    Required = true,
                    Options = [new(Came, new("Đến", "Arrived")), new(Left, new("Về", "Left"))],
                },
            ],
        },
        new(Void, FieldType.YesNo, new("Hủy lần bầu này", "Void this round")),
        new(VoidReason, FieldType.LongText, new("Lý do hủy", "Reason for voiding")) { ShownWhen = Is(Void, true) },
        Field.RequiredCount(Issued, "Số phiếu phát ra", "Ballots issued"),
        Field.RequiredCount(Collected, "Số phiếu thu về", "Ballots collected"),
        Field.RequiredCount(Valid, "Số phiếu hợp lệ", "Valid ballots"),
        new(Counts, FieldType.Repeat, new("Phiếu của từng người", "Votes per candidate"))
        {
            Required = true,
            Fields =
            [
                Field.RequiredMember("member", "Họ và tên", "Name", "cell-members"),
                Field.RequiredCount("for", "Phiếu bầu", "Votes"),
                Field.Count("against", "Không đồng ý", "Against"),
            ],
        },
        new(Next, FieldType.Choice, new("Còn thiếu người, đại hội quyết định", "Decision on unfilled seats"))
        {
            Options = [new(Again, new("Bầu tiếp", "Vote again")), new(Stop, new("Dừng bầu", "Stop"))],
        },
        new(ReopenList, FieldType.YesNo, new("Lập lại danh sách trước khi bầu tiếp", "Draw up a new list first"))
        {
            ShownWhen = Is(Next, Again),
        },
        new(Complaints, FieldType.LongText, new("Khiếu nại, ý kiến", "Complaints")),
        Field.RequiredMember(SecondPerson, "Người kiểm phiếu thứ hai", "Second teller", "cell-officials"),
        PaperConfirmation.Field,
    ];

    /// <summary>True for a row of <see cref="Floor"/> whose nominee accepts the nomination.</summary>
    public static Condition AcceptsNomination => Is("agreed", true);

    private static Compare Is<T>(string field, T value) =>
        new(new PathTerm(field), Operator.Is, new LiteralTerm(JsonSerializer.SerializeToElement(value)));
}
