using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>The fields that every hearing has: how somebody was invited, who heard them, and what they said.</summary>
public static class HearingFields
{
    public const string Invitations = "invitations",
        HeardOn = "heardOn",
        HeardBy = "heardBy",
        Present = "present",
        Statement = "statement",
        OwnProposal = "ownProposal",
        MinutesKeptAt = VoteSheetFields.MinutesKeptAt,
        SignedByPerson = "signedByPerson",
        Witnesses = "witnesses";

    /// <summary>Columns of the invitations.</summary>
    public const string SentOn = "sentOn",
        DeliveryMethod = "way",
        ReceivedOn = "receivedOn",
        ForDate = "forDate",
        ProofKeptAt = "proofKeptAt",
        Answer = "answer",
        Reason = "reason";

    /// <summary>The person asks for another day. If they give a reason, this day does not count as missed.</summary>
    public const string AsksDelay = "asks-delay";

    /// <summary>The fields of the statement and its signing. They are dropped when the person neither spoke nor wrote.</summary>
    internal static readonly ImmutableArray<string> StatementFieldIds =
    [
        Statement,
        OwnProposal,
        SignedByPerson,
        Witnesses,
    ];

    /// <summary>The fields that are dropped when the hearing is postponed. Its invitations were sent all the same.</summary>
    internal static readonly ImmutableArray<string> HearingFieldIds =
    [
        HeardOn,
        HeardBy,
        Present,
        MinutesKeptAt,
        .. StatementFieldIds,
    ];

    private static readonly Condition Unsigned = Condition.Parse(
        JsonElement.Parse($$"""{ "field": "{{SignedByPerson}}", "op": "is", "value": false }""")
    );

    internal static readonly ImmutableArray<Field> All =
    [
        new(Invitations, FieldType.Repeat, new("Các lần mời", "Invitations"))
        {
            Fields =
            [
                new(SentOn, FieldType.Date, new("Ngày gửi giấy mời", "Sent on")) { Required = true },
                new(DeliveryMethod, FieldType.Choice, new("Cách gửi", "Delivery method"))
                {
                    Required = true,
                    Options =
                    [
                        new("by-hand", new("Trao tay", "By hand")),
                        new("through-cell", new("Qua chi bộ", "Through the cell")),
                        new("post", new("Bưu điện", "By post")),
                    ],
                },
                new(ReceivedOn, FieldType.Date, new("Ngày đến tay", "Received on"))
                {
                    NotBefore = [new PathTerm(SentOn)],
                },
                new(ForDate, FieldType.Date, new("Mời ngày", "Proposed hearing date"))
                {
                    Required = true,
                    Future = true,
                    NotBefore = [new PathTerm(SentOn)],
                },
                new(ProofKeptAt, FieldType.Text, new("Giấy tờ chứng minh lưu ở", "Location of proof"))
                {
                    Required = true,
                    Help = new(
                        "Phần ký nhận, phiếu báo phát hoặc biên bản giao",
                        "Signed receipt, delivery confirmation or handover record"
                    ),
                },
                new(Answer, FieldType.Choice, new("Trả lời", "Answer"))
                {
                    Options =
                    [
                        new("comes", new("Sẽ đến", "Will attend")),
                        new(AsksDelay, new("Xin hoãn", "Postponement requested")),
                        new("silent", new("Không trả lời", "No response")),
                    ],
                },
                new(Reason, FieldType.Text, new("Lý do xin hoãn", "Reason"))
                {
                    Help = new(
                        "Xin hoãn có lý do chính đáng thì không tính là vắng mặt",
                        "A postponement for a valid reason does not count as an absence"
                    ),
                },
            ],
        },
        new(HeardOn, FieldType.Date, new("Ngày nghe", "Hearing date")),
        new(HeardBy, FieldType.Member, new("Người nghe", "Heard by")),
        new(Present, FieldType.Repeat, new("Cùng dự", "Also present"))
        {
            Fields = [new("member", FieldType.Member, new("Đồng chí", "Member")) { Required = true }],
        },
        new(Statement, FieldType.LongText, new("Nội dung trình bày", "Statement")),
        // the workflow supplies the options
        new(OwnProposal, FieldType.Choice, new("Tự đề nghị hình thức", "Self-proposed sanction")),
        new(MinutesKeptAt, FieldType.Text, new("Nơi lưu biên bản", "Location of the minutes")),
        new(SignedByPerson, FieldType.YesNo, new("Người trình bày ký biên bản", "Signed by the person heard")),
        new(Witnesses, FieldType.Repeat, new("Người làm chứng", "Witnesses"))
        {
            ShownWhen = Unsigned,
            RequiredWhen = Unsigned,
            MinItems = 2,
            Fields = [new("fullName", FieldType.Text, new("Họ và tên", "Full name")) { Required = true }],
        },
    ];
}
