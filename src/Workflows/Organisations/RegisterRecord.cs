namespace Procedures.Organisations;

/// <summary>A record about a person or an organisation, besides its main row: a rating, a sanction, a congress.</summary>
/// <param name="Id">the row's number; 0 for a row that is not stored yet</param>
/// <param name="To">the last day on which it counts; null: no end</param>
/// <param name="Data">what a record of its kind holds, by the names of <see cref="RecordKinds"/></param>
/// <param name="State">under-review, annulled or returned; null for an ordinary record that counts</param>
public sealed record RegisterRecord(
    long Id,
    string Kind,
    DateOnly From,
    DateOnly? To,
    JsonElement Data,
    string? State = null
)
{
    public const string Annulled = "annulled",
        UnderReview = "under-review",
        Returned = "returned";
    public static readonly ImmutableArray<string> States = [UnderReview, Annulled, Returned];

    /// <summary>Whether the record counts. A record under review still counts.</summary>
    public bool Counts => State is null or UnderReview;
}

/// <summary>A kind of record and the values that it may hold.</summary>
public sealed record RecordKind(string Id, Text Name, ImmutableArray<(string Id, string Type, Text Name)> Values)
{
    /// <summary>True if the records are about organisations. By default they are about people.</summary>
    public bool OfOrganisations { get; init; }

    /// <summary>
    /// The values that identify a row: a new rating for 2026 replaces the rating for 2026, not the latest one. If empty, the latest row is
    /// replaced.
    /// </summary>
    public ImmutableArray<string> Keys { get; init; } = [];

    /// <summary>The value that must be unique, such as a card number.</summary>
    public string? Unique { get; init; }
}

/// <summary>The built-in kinds of records. An office adds its own as a <see cref="Rules.RecordRule"/>.</summary>
public static class RecordKinds
{
    public const string Congress = "congress",
        Profile = "profile",
        Absence = "absence",
        Unpaid = "unpaid",
        Card = "card",
        PostManagement = "post-management",
        Rating = "rating",
        Quarter = "quarter",
        Sanction = "sanction",
        Award = "award",
        Badge = "badge",
        Recount = "recount",
        Education = "education",
        Delegate = "delegate";

    private static readonly (string, string, Text) DecisionNumber =
            ("decisionNo", "text", new("Số quyết định", "Decision number")),
        DecisionDate = ("decisionDate", "date", new("Ngày quyết định", "Decision date")),
        Year = ("year", "number", new("Năm", "Year")),
        Grade = ("grade", "text", new("Mức", "Grade")),
        Points = ("points", "number", new("Điểm", "Points"));

    public static readonly ImmutableArray<RecordKind> All =
    [
        new(
            Rating,
            new("Xếp loại", "Rating"),
            [
                Year,
                ("object", "text", new("Đối tượng", "Subject")),
                ("self", "text", new("Tự xếp loại", "Self-rating")),
                ("cell", "text", new("Chi bộ xếp loại", "Rated by the cell")),
                Grade,
                Points,
                ("how", "text", new("Cách xác định", "Method")),
                ("group", "text", new("Nhóm", "Group")),
                DecisionNumber,
                DecisionDate,
                ("notRated", "text", new("Lý do không xếp loại", "Reason not rated")),
            ]
        )
        {
            Keys = ["year", "object"],
        },
        new(
            Quarter,
            new("Đánh giá quý", "Quarterly rating"),
            [("post", "text", new("Chức danh", "Post")), ("quarter", "text", new("Quý", "Quarter")), Grade, Points]
        ),
        new(
            Sanction,
            new("Kỷ luật", "Sanction"),
            [
                Grade,
                ("body", "text", new("Tập thể quyết định", "Deciding body")),
                ("at", "organisation", new("Tổ chức quyết định", "Deciding organisation")),
                DecisionNumber,
                ("signedOn", "date", new("Ngày ký", "Signed on")),
                ("announcedOn", "date", new("Ngày công bố", "Announced on")),
                ("deliveredOn", "date", new("Ngày giao quyết định", "Delivered on")),
            ]
        ),
        new(
            Award,
            new("Khen thưởng", "Award"),
            [
                Year,
                ("kind", "text", new("Loại", "Type")),
                ("form", "text", new("Hình thức", "Form")),
                DecisionNumber,
                DecisionDate,
            ]
        ),
        new(
            Congress,
            new("Đại hội", "Congress"),
            [
                ("heldOn", "date", new("Ngày đại hội", "Held on")),
                ("termName", "text", new("Nhiệm kỳ", "Term")),
                ("termUntil", "date", new("Hết nhiệm kỳ", "End of term")),
                ("seats", "number", new("Số cấp ủy viên", "Seats")),
                ("ratifiedOn", "date", new("Ngày chuẩn y", "Ratified on")),
            ]
        )
        {
            OfOrganisations = true,
        },
        new(
            Card,
            new("Thẻ đảng viên", "Membership card"),
            [("number", "text", new("Số thẻ", "Number")), ("reason", "text", new("Lý do cấp", "Reason"))]
        )
        {
            Unique = "number",
        },
        new(
            Badge,
            new("Huy hiệu Đảng", "Party badge"),
            [
                ("milestone", "number", new("Năm tuổi Đảng", "Years")),
                ("number", "text", new("Số huy hiệu", "Number")),
                ("round", "text", new("Đợt", "Round")),
            ]
        )
        {
            Unique = "number",
        },
        new(
            Recount,
            new("Tính lại tuổi Đảng", "Recount of membership years"),
            [
                DecisionNumber,
                ("firstDecision", "date", new("Ngày quyết định kết nạp lần đầu", "First admission decision date")),
                ("monthsOut", "number", new("Số tháng không sinh hoạt", "Months outside Party life")),
                ("daysOut", "number", new("Số ngày lẻ không sinh hoạt", "Further days outside Party life")),
            ]
        ),
        new(Absence, new("Vắng sinh hoạt", "Absence"), []),
        new(
            Education,
            new("Giáo dục, giúp đỡ", "Guidance and support"),
            [("ground", "text", new("Lý do", "Reason")), ("until", "date", new("Xét lại ngày", "Review date"))]
        ),
        new(
            Delegate,
            new("Đại biểu đại hội", "Congress delegate"),
            [
                ("congressOf", "organisation", new("Đại hội của", "Congress of")),
                ("substitute", "text", new("Dự khuyết", "Alternate")),
            ]
        ),
        new(Unpaid, new("Chưa đóng đảng phí", "Unpaid dues"), [("month", "text", new("Tháng", "Month"))]),
        new(
            "course",
            new("Bồi dưỡng", "Course"),
            [
                ("topic", "text", new("Chuyên đề", "Topic")),
                ("certificateNo", "text", new("Số chứng nhận", "Certificate number")),
            ]
        ),
        new(
            PostManagement,
            new("Diện quản lý", "Managed at a higher level"),
            [("by", "text", new("Cấp quản lý", "Managed by"))]
        ),
        new(
            Profile,
            new("Đặc điểm chi bộ", "Cell profile"),
            [
                ("cellKind", "text", new("Loại chi bộ", "Cell type")),
                ("meetingDay", "number", new("Ngày họp thường kỳ", "Regular meeting day")),
                ("villages", "text", new("Thôn, tổ dân phố", "Villages")),
            ]
        )
        {
            OfOrganisations = true,
        },
    ];

    public static RecordKind? Find(string id) => All.FirstOrDefault(kind => kind.Id == id);
}
