using Procedures.Definitions;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The fields that every vote has: who met when, the form of voting the meeting chose, and the counts. Ballots (secret or written) are issued, collected and
/// valid; a vote by member card has "no opinion" instead. Written opinions are for committees only. The sums are checked where votes are counted.
/// </summary>
public static partial class VoteSheetFields
{
    public const string MeetingDate = "meetingDate",
        Place = "place",
        Chair = "chair",
        MinutesTaker = "minutesTaker",
        Form = "form",
        Excluded = "excluded",
        AlsoPresent = "alsoPresent",
        Present = "present",
        Issued = "issued",
        Collected = "collected",
        Valid = "valid",
        For = "for",
        Against = "against",
        NoOpinion = "noOpinion",
        Teller = "teller",
        Dissent = "dissent",
        MinutesKeptAt = "minutesKeptAt",
        SecondPerson = "secondPerson";

    public const string SecretBallot = "secret-ballot",
        MemberCard = "member-card",
        WrittenOpinion = "written-opinion";

    internal static readonly Text ShowOfCards = new("Giơ thẻ đảng viên", "Show of membership cards");

    private static readonly Text ShowOfHands = new("Giơ tay", "Show of hands");

    /// <summary>
    /// What <see cref="MemberCard"/> is called at a sitting of a committee. Members raise their hands there, unless the
    /// step prescribes cards.
    /// </summary>
    public static Text OpenVoteNameAtSitting(HumanStep? step) =>
        step is Vote vote && vote.Forms.Contains(MemberCard) ? ShowOfCards : ShowOfHands;

    /// <summary>What one meeting has in common for all the cases it decides. Counts and what is said of a person stay in their case.</summary>
    public static readonly ImmutableArray<string> SharedMeetingFields =
    [
        Place,
        Chair,
        MinutesTaker,
        Form,
        AlsoPresent,
        Present,
        SecondPerson,
    ];

    /// <summary>The values that a roll adds to a meeting: how many came, and how many were expected.</summary>
    public const string Attended = "attended",
        Expected = "due";

    /// <summary>The points of a meeting that was scored.</summary>
    public const string Score = "score";

    /// <summary>
    /// Extracts the meeting's shared data from a sheet and its record: the fields of <see cref="SharedMeetingFields"/> and the roll. The roll lists
    /// only those who did not come. Empty values are left out.
    /// </summary>
    public static JsonElement MeetingOf(JsonElement sheet, JsonElement? stepRecord = null)
    {
        var meeting = SharedMeetingFields
            .Add(Attended)
            .Add(Expected)
            .Select(field =>
                (
                    Field: field,
                    Value: Value.GetValue(sheet, field) is { IsEmpty: false } typed ? typed
                    : stepRecord is { } record ? Value.GetValue(record, field)
                    : Value.Empty
                )
            )
            .Where(entry => !entry.Value.IsEmpty)
            .ToDictionary(entry => entry.Field, entry => entry.Value.ToJson());
        if (Value.GetValue(sheet, $"{Score}.sum") is { IsEmpty: false } points)
            meeting[Score] = points.ToJson();
        if (Value.GetValue(sheet, MeetingFields.Roll) is { IsEmpty: false } roll)
            meeting[MeetingFields.Roll] = new JsonArray([
                .. roll
                    .Items.OfType<ObjectValue>()
                    .Where(row => Value.GetValue(row.Json, MeetingFields.State).Print() != RollStates.Present)
                    .Select(row => row.ToJson()),
            ]);
        return JsonSerializer.SerializeToElement(meeting, CaseJson.Options);
    }

    internal static readonly RecordPath DatePath = new(MeetingDate, RecordPath.Date, new("Ngày họp", "Meeting date"));

    internal static readonly Text NobodyEligible = new(
        "Không có ai được tính vào cơ sở biểu quyết ngày này. Đề nghị kiểm tra lại danh sách và ngày họp.",
        "Nobody is eligible to vote on that date. Check the register and the meeting date."
    );

    public static ImmutableArray<Field> Build(VotingBody body)
    {
        var voterSource = body.IsCell ? "cell-officials" : "committee-members";
        var memberSource = body.IsCell ? "cell-members" : null;
        ImmutableArray<FieldOption> forms =
        [
            new(SecretBallot, new("Bỏ phiếu kín", "Secret ballot")),
            new(MemberCard, ShowOfCards),
        ];
        if (!body.IsCell)
            forms = forms.Add(new(WrittenOpinion, new("Lấy ý kiến bằng văn bản", "Written vote")));
        var ballots = JsonSerializer.Serialize(forms.Select(form => form.Id).Where(form => form != MemberCard));

        var hasBallots = new Compare(new PathTerm(Form), Operator.In, Literal(ballots));
        var teller = Field.RequiredMember(Teller, "Người kiểm phiếu", "Teller", memberSource ?? voterSource) with
        {
            Required = false,
            ShownWhen = hasBallots,
        };

        Field BallotCountField(string id, string vi, string en) =>
            Field.RequiredCount(id, vi, en) with
            {
                ShownWhen = hasBallots,
            };

        return
        [
            new Field(MeetingDate, FieldType.Date, new("Ngày họp", "Meeting date")) { Required = true },
            new Field(Place, FieldType.Text, new("Nơi họp", "Venue")),
            ChairField(voterSource),
            MinutesTakerField(memberSource),
            new Field(Form, FieldType.Choice, new("Hình thức biểu quyết", "Voting method"))
            {
                Required = true,
                Options = forms,
            },
            ExcludedField(voterSource),
            AlsoPresentField,
            Field.RequiredCount(Present, "Số có mặt", "Present"),
            BallotCountField(Issued, "Số phiếu phát ra", "Ballots issued"),
            BallotCountField(Collected, "Số phiếu thu về", "Ballots collected"),
            BallotCountField(Valid, "Số phiếu hợp lệ", "Valid ballots"),
            Field.RequiredCount(For, "Tán thành", "For"),
            Field.RequiredCount(Against, "Không tán thành", "Against"),
            Field.RequiredCount(NoOpinion, "Không có ý kiến", "Abstentions") with
            {
                ShownWhen = new Compare(new PathTerm(Form), Operator.Is, Literal($"\"{MemberCard}\"")),
            },
            teller,
            new Field(Dissent, FieldType.LongText, new("Ý kiến khác", "Dissenting opinions")),
            new Field(MinutesKeptAt, FieldType.Text, new("Nơi lưu biên bản", "Location of the minutes")),
            SecondPersonField(memberSource),
            PaperConfirmation.Field,
        ];
    }

    internal static readonly ImmutableArray<FieldOption> Reasons =
    [
        new("temporary-elsewhere", new("Đang sinh hoạt đảng tạm thời nơi khác", "On temporary transfer elsewhere")),
        new(
            "exempt-and-absent",
            new("Được miễn công tác và sinh hoạt đảng, không dự họp", "Exempt from Party activities and absent")
        ),
        new("suspended", new("Không tính theo quy định", "Excluded under the rules")),
        new("person-concerned", new("Là người được xét", "The person concerned")),
        new("not-a-member", new("Không còn là đảng viên chính thức", "Not a full member")),
    ];

    internal static Field ChairField(string? optionsFrom) =>
        Field.RequiredMember(Chair, "Chủ trì", "Chair", optionsFrom);

    internal static Field MinutesTakerField(string? optionsFrom) =>
        Field.RequiredMember(MinutesTaker, "Thư ký ghi biên bản", "Minute-taker", optionsFrom);

    internal static Field SecondPersonField(string? optionsFrom) =>
        Field.RequiredMember(SecondPerson, "Người xác nhận thứ hai", "To be confirmed by", optionsFrom);

    internal static Field ExcludedField(string optionsFrom) =>
        new(
            Excluded,
            FieldType.Repeat,
            new("Đảng viên không tính vào số phải biểu quyết", "Members not counted as eligible voters")
        )
        {
            Fields =
            [
                Field.RequiredMember("member", "Đảng viên", "Member", optionsFrom),
                new("reason", FieldType.Choice, new("Lý do", "Reason")) { Required = true, Options = Reasons },
            ],
        };

    /// <summary>The source of options with the members who count only if they come.</summary>
    internal const string MembersAway = "meeting-away";

    internal static readonly Field AlsoPresentField = new(
        AlsoPresent,
        FieldType.Repeat,
        new(
            "Người được miễn hoặc sinh hoạt tạm thời nơi khác có dự và biểu quyết",
            "Exempt or temporarily transferred members who came and voted"
        )
    )
    {
        Help = new(
            "Ai có dự thì được tính, kể cả trong số có mặt. Không ai dự thì để trống.",
            "They count if they came, so include them in the number present. Leave empty if none came."
        ),
        Fields = [Field.RequiredMember(MeetingFields.Member, "Đảng viên", "Member", MembersAway)],
    };

    /// <summary>A sheet asks who came only where that changes the base.</summary>
    /// <param name="base">null: the base cannot be computed</param>
    internal static ImmutableArray<Field> FieldsForBase(VoteBase? @base, ImmutableArray<Field> fields) =>
        @base is { DependsOnWhoCame: true } ? fields : fields.RemoveAll(field => field.Id == AlsoPresent);

    private static LiteralTerm Literal(string json) => new(JsonElement.Parse(json));
}
