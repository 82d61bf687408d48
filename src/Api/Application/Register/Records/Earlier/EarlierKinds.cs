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

    private static readonly Field YearField = CountField(EarlierKind.Year, new("Năm", "Year")) with
    {
        Min = EarliestYear,
    };

    private static readonly Field[] DecisionFields =
    [
        Optional(TextField("decisionNo", new("Số quyết định", "Decision number"))),
        Optional(PastDateField(EarlierKind.DecisionDate, new("Ngày quyết định", "Decision date"))),
    ];

    public static readonly EarlierKind Congress = new(
        "congress",
        new("Đại hội, nhiệm kỳ", "Congress and term"),
        RecordKinds.Congress,
        [
            PastDateField(EarlierKind.From, new("Ngày đại hội", "Congress date")),
            TextField("termName", new("Nhiệm kỳ", "Term")),
            EndDateField("termUntil", new("Ngày hết nhiệm kỳ", "Term end date")),
            Optional(CountField("seats", new("Số cấp ủy viên", "Number of seats"))),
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
        [CountField("meetingDay", new("Ngày họp hằng tháng", "Monthly meeting day")) with { Max = 31 }],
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
            YearField,
            ChoiceField(
                "kind",
                new("Loại khen thưởng", "Award type"),
                [
                    new("year", new("Trong năm", "Annual")),
                    new("five-years", new("Năm năm liền", "Five consecutive years")),
                ]
            ),
            ChoiceField(
                "form",
                new("Hình thức", "Form of award"),
                [
                    new("praise", new("Biểu dương", "Formal praise")),
                    new("certificate", new("Giấy khen", "Certificate")),
                    new("diploma", new("Bằng khen", "Certificate of merit")),
                ]
            ),
            .. DecisionFields,
        ],
        Keys: [EarlierKind.Year, "kind"]
    );

    private static readonly EarlierKind Badge = new(
        "party-badge",
        new("Huy hiệu Đảng", "Party badge"),
        RecordKinds.Badge,
        [
            CountField("milestone", new("Năm tuổi Đảng", "Years of membership")),
            PastDateField(EarlierKind.From, new("Ngày quyết định", "Decision date")),
        ],
        Keys: ["milestone"]
    );

    private static readonly EarlierKind Recount = new(
        "recount",
        new("Tính lại tuổi Đảng", "Recount of membership years"),
        RecordKinds.Recount,
        [
            PastDateField(EarlierKind.From, new("Ngày quyết định tính lại", "Recount decision date")),
            TextField("decisionNo", new("Số quyết định", "Decision number")),
            PastDateField("firstDecision", new("Ngày quyết định kết nạp lần đầu", "First admission decision date")),
            CountField("monthsOut", new("Số tháng không sinh hoạt", "Months outside Party life")),
            Optional(CountField("daysOut", new("Số ngày lẻ", "Further days"))),
        ],
        Keys: [EarlierKind.From]
    );

    private static readonly EarlierKind ManagedAbove = new(
        "managed-above",
        new("Diện cấp trên quản lý", "Managed by the committee above"),
        RecordKinds.PostManagement,
        [
            TextField("by", new("Cấp quản lý", "Managed by")),
            PastDateField(EarlierKind.From, new("Từ ngày", "From")),
            Optional(EndDateField(EarlierKind.To, new("Đến hết ngày", "Until"))),
        ],
        Keys: [EarlierKind.From]
    );

    public static EarlierKind[] All(ReferenceData referenceData, DateOnly today)
    {
        var grades = referenceData.Rules.TryAt(GradesRule, today, out var rule, referenceData.Province)
            ? RuleChoices.List(rule)
            : [];
        var grade = ChoiceField("grade", new("Xếp loại", "Grade"), grades);
        var rating = new EarlierKind(
            "rating-of-member",
            new("Xếp loại đảng viên", "Member rating"),
            RecordKinds.Rating,
            [YearField, grade, .. DecisionFields],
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

    private static Field TextField(string id, Text label) => new(id, FieldType.Text, label) { Required = true };

    private static Field CountField(string id, Text label) =>
        new(id, FieldType.Number, label)
        {
            Required = true,
            Whole = true,
            Min = 1,
            Max = MaxCount,
        };

    private static Field PastDateField(string id, Text label) => new(id, FieldType.Date, label) { Required = true };

    private static Field EndDateField(string id, Text label) => PastDateField(id, label) with { Future = true };

    private static Field ChoiceField(string id, Text label, ImmutableArray<FieldOption> options) =>
        new(id, FieldType.Choice, label) { Required = true, Options = options };

    private static Field Optional(Field field) => field with { Required = false };
}
