using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <summary>The kinds of earlier records. Their fields have the ids under which procedures write the same records.</summary>
internal static class EarlierKinds
{
    private const string GradesRule = "rating.grades";
    private const int MaxCount = 999;
    private const int EarliestYear = 1900;

    private static readonly Field OfYear = Count(EarlierKind.Year, new("Năm", "Year")) with { Min = EarliestYear };

    private static readonly Field[] Decision =
    [
        Optional(Words("decisionNo", new("Số quyết định", "Decision number"))),
        Optional(PastDay(EarlierKind.DecisionDate, new("Ngày quyết định", "Decision date"))),
    ];

    public static readonly EarlierKind Congress = new(
        "congress",
        new("Đại hội, nhiệm kỳ", "Congress and term"),
        RecordKinds.Congress,
        [
            PastDay(EarlierKind.From, new("Ngày đại hội", "Congress date")),
            Words("termName", new("Nhiệm kỳ", "Term")),
            LastDay("termUntil", new("Ngày hết nhiệm kỳ", "Term end date")),
            Optional(Count("seats", new("Số cấp ủy viên", "Number of seats"))),
        ],
        Keys: [EarlierKind.From]
    )
    {
        OfOrganisations = true,
    };

    public static readonly EarlierKind MeetingDay = new(
        "meeting-day",
        new("Ngày họp thường kỳ", "Regular meeting day"),
        RecordKinds.Profile,
        [Count("meetingDay", new("Ngày họp hằng tháng", "Monthly meeting day")) with { Max = 31 }],
        Keys: []
    )
    {
        OfOrganisations = true,
    };

    private static readonly EarlierKind Award = new(
        "award-to-member",
        new("Khen thưởng đảng viên", "Member award"),
        RecordKinds.Award,
        [
            OfYear,
            Choice(
                "kind",
                new("Loại khen thưởng", "Award type"),
                [
                    new("year", new("Trong năm", "Annual")),
                    new("five-years", new("Năm năm liền", "Five consecutive years")),
                ]
            ),
            Choice(
                "form",
                new("Hình thức", "Form of award"),
                [
                    new("praise", new("Biểu dương", "Formal praise")),
                    new("certificate", new("Giấy khen", "Certificate")),
                    new("diploma", new("Bằng khen", "Certificate of merit")),
                ]
            ),
            .. Decision,
        ],
        Keys: [EarlierKind.Year, "kind"]
    );

    private static readonly EarlierKind Badge = new(
        "party-badge",
        new("Huy hiệu Đảng", "Party badge"),
        RecordKinds.Badge,
        [
            Count("milestone", new("Năm tuổi Đảng", "Years of membership")),
            PastDay(EarlierKind.From, new("Ngày quyết định", "Decision date")),
        ],
        Keys: ["milestone"]
    );

    private static readonly EarlierKind Recount = new(
        "recount",
        new("Tính lại tuổi Đảng", "Recount of membership years"),
        RecordKinds.Recount,
        [
            PastDay(EarlierKind.From, new("Ngày quyết định tính lại", "Recount decision date")),
            Words("decisionNo", new("Số quyết định", "Decision number")),
            PastDay("firstDecision", new("Ngày quyết định kết nạp lần đầu", "First admission decision date")),
            Count("monthsOut", new("Số tháng không sinh hoạt", "Months outside Party life")),
            Optional(Count("daysOut", new("Số ngày lẻ", "Further days"))),
        ],
        Keys: [EarlierKind.From]
    );

    private static readonly EarlierKind ManagedAbove = new(
        "managed-above",
        new("Diện cấp trên quản lý", "Managed by the committee above"),
        RecordKinds.PostManagement,
        [
            Words("by", new("Cấp quản lý", "Managed by")),
            PastDay(EarlierKind.From, new("Từ ngày", "From")),
            Optional(LastDay(EarlierKind.To, new("Đến hết ngày", "Until"))),
        ],
        Keys: [EarlierKind.From]
    );

    public static EarlierKind[] All(ReferenceData referenceData, DateOnly today)
    {
        var grades = referenceData.Rules.TryAt(GradesRule, today, out var rule, referenceData.Province)
            ? RuleChoices.List(rule)
            : [];
        var grade = Choice("grade", new("Xếp loại", "Grade"), grades);
        var rating = new EarlierKind(
            "rating-of-member",
            new("Xếp loại đảng viên", "Member rating"),
            RecordKinds.Rating,
            [OfYear, grade, .. Decision],
            Keys: [EarlierKind.Year]
        )
        {
            Rated = "member",
        };
        return
        [
            Congress,
            MeetingDay,
            rating,
            rating with
            {
                Id = "rating-of-organisation",
                Name = new("Xếp loại tổ chức", "Organisation rating"),
                Rated = "organisation",
                OfOrganisations = true,
            },
            Award,
            Award with
            {
                Id = "award-to-organisation",
                Name = new("Khen thưởng tổ chức", "Organisation award"),
                OfOrganisations = true,
            },
            Badge,
            Recount,
            ManagedAbove,
        ];
    }

    private static Field Words(string id, Text label) => new(id, FieldType.Text, label) { Required = true };

    private static Field Count(string id, Text label) =>
        new(id, FieldType.Number, label)
        {
            Required = true,
            Whole = true,
            Min = 1,
            Max = MaxCount,
        };

    private static Field PastDay(string id, Text label) => new(id, FieldType.Date, label) { Required = true };

    private static Field LastDay(string id, Text label) => PastDay(id, label) with { Future = true };

    private static Field Choice(string id, Text label, ImmutableArray<FieldOption> options) =>
        new(id, FieldType.Choice, label) { Required = true, Options = options };

    private static Field Optional(Field field) => field with { Required = false };
}
