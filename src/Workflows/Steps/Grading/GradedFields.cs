using Procedures.Definitions;
using static Procedures.Steps.VoteSheetFields;

namespace Procedures.Steps;

/// <summary>The sheet of a ballot with several grades. Its header fields have the same ids as on every vote's sheet.</summary>
public static class GradedFields
{
    public const string Votes = "votes",
        Grade = "grade",
        Count = "count",
        Tellers = "tellers",
        StandIn = "standIn",
        Member = "member",
        Listed = "listed",
        ListFor = "listFor",
        ListAgainst = "listAgainst",
        Down = "down",
        TieFor = "tieFor";

    internal static ImmutableArray<Field> Build(GradedVote step) =>
        [
            new(MeetingDate, FieldType.Date, new("Ngày họp", "Meeting date")) { Required = true },
            new(Place, FieldType.Text, new("Nơi họp", "Venue")),
            ChairField("meeting-officials"),
            MinutesTakerField(WholeRoll),
            Field.Member(
                StandIn,
                "Người thay khi xét chủ trì, thư ký, người xác nhận",
                "Stand-in for the vote on the chair, minute-taker or second person",
                WholeRoll
            ),
            ExcludedField("meeting-officials"),
            AlsoPresentField,
            Field.RequiredCount(Present, "Số có mặt", "Present"),
            .. step.Asked is null
                ? []
                : (Field[])
                    [
                        Field.RequiredCount(For, "Tán thành", "For"),
                        Field.RequiredCount(Against, "Không tán thành", "Against"),
                        Field.RequiredCount(NoOpinion, "Không có ý kiến", "Abstentions"),
                    ],
            .. !step.IsList
                ? []
                : (Field[])
                    [
                        new(Listed, FieldType.Choice, new("Mức theo danh sách", "Listed grade"))
                        {
                            OptionsFrom = RuleChoices.From(step.Grades),
                            Help = new("Để trống: bỏ phiếu riêng", "Leave empty for a separate ballot"),
                        },
                        Field.Count(ListFor, "Tán thành cả danh sách", "For the whole list") with
                        {
                            ShownWhen = IsListed,
                            RequiredWhen = IsListed,
                        },
                        Field.Count(ListAgainst, "Không tán thành", "Against the list") with
                        {
                            ShownWhen = IsListed,
                        },
                    ],
            AsBallotField(step, Field.Count(Issued, "Số phiếu phát ra", "Ballots issued")),
            AsBallotField(step, Field.Count(Collected, "Số phiếu thu về", "Ballots collected")),
            AsBallotField(step, Field.Count(Valid, "Số phiếu hợp lệ", "Valid ballots")),
            AsBallotField(
                step,
                new(Votes, FieldType.Repeat, new("Số phiếu của từng mức", "Votes for each option"))
                {
                    Fields =
                    [
                        new(Grade, FieldType.Choice, new("Mức", "Grade"))
                        {
                            Required = true,
                            OptionsFrom = RuleChoices.From(step.Grades),
                        },
                        Field.RequiredCount(Count, "Số phiếu", "Votes"),
                    ],
                }
            ),
            new(Tellers, FieldType.Repeat, new("Người kiểm phiếu", "Tellers"))
            {
                Required = true,
                Fields = [Field.RequiredMember(Member, "Đảng viên", "Member", WholeRoll)],
            },
            .. step.Quota is null
                ? []
                : (Field[])
                    [
                        new(
                            Down,
                            FieldType.YesNo,
                            new("Đưa xuống mức dưới vì vượt chỉ tiêu", "Moved down a grade (over quota)")
                        ),
                        Field.Count(TieFor, "Số phiếu khi chọn giữa những người bằng nhau", "Tie-break votes"),
                    ],
            new(Dissent, FieldType.LongText, new("Ý kiến khác", "Dissenting opinions")),
            new(MinutesKeptAt, FieldType.Text, new("Nơi lưu biên bản", "Location of the minutes")),
            SecondPersonField(WholeRoll),
            PaperConfirmation.Field,
        ];

    // everybody on the roll is offered, because a person who is graded may chair and count for the others
    private const string WholeRoll = "meeting-members";

    /// <summary>Makes a ballot field required, but hides it while the row is voted on as part of a list.</summary>
    private static Field AsBallotField(GradedVote step, Field field) =>
        field with
        {
            Required = true,
            ShownWhen = step.IsList ? new Not(IsListed) : null,
        };

    private static readonly Condition IsListed = new Compare(new PathTerm(Listed), Operator.IsNotEmpty, null);

    /// <summary>Reads the votes for each grade from the rows of the form.</summary>
    internal static ImmutableArray<(string Grade, int Count, int Row)> VotesIn(JsonElement data) =>
        [
            .. Value
                .GetValue(data, Votes)
                .Items.OfType<ObjectValue>()
                .Select(
                    (row, at) =>
                        (Value.GetValue(row.Json, Grade).Print(), Value.GetValue(row.Json, Count).Whole ?? 0, at)
                )
                .Where(row => row.Item1.Length > 0),
        ];

    internal static JsonArray Rows(IEnumerable<KeyValuePair<string, int>> votes) =>
        new([.. votes.Select(vote => new JsonObject { [Grade] = vote.Key, [Count] = vote.Value })]);

    internal static PersonId? PersonIn(JsonElement data, string field) =>
        Value.GetValue(data, field).Whole is { } id ? new PersonId(id) : null;
}
