namespace Procedures.Papers;

/// <summary>A merge field that the author of a template can choose from a list.</summary>
/// <param name="Path">"cell-resolution.paper.number"; within rows the name of the column</param>
/// <param name="Group">the step that it comes from, or another heading</param>
public sealed record PaperField(string Path, Text Label, Text Group)
{
    /// <summary>The field of a step from which papers print the native place of the subject.</summary>
    public const string NativePlace = "nativePlace";

    /// <summary>True for a flag. A template uses it in conditions and never prints it.</summary>
    public bool IsAsked { get; init; }

    /// <summary>For a flag, what is true when it is set: "the chair was elected". Null if the label only names a value.</summary>
    public Text? Condition { get; init; }

    /// <summary>The columns, if the field is a list of rows. A row without named columns is <c>this</c>.</summary>
    public ImmutableArray<PaperField> Columns { get; init; } = [];

    /// <summary>True if the field prints an amount with its unit.</summary>
    internal bool IsMoney { get; init; }

    /// <summary>The markup of a table, if the field is one. A table cannot be inside a paragraph.</summary>
    internal string? Table { get; init; }

    /// <summary>The Handlebars markup that is inserted when the field is chosen.</summary>
    public string Mark => Table ?? InlineMarkup;

    /// <summary>Creates a flag whose label states its condition.</summary>
    internal static PaperField CreateFlag(string path, Text condition, Text group) =>
        new(path, new($"Khi {condition.Vi}", $"If {condition.En}"), group) { IsAsked = true, Condition = condition };

    private string InlineMarkup =>
        IsAsked ? $"{{{{#if {Path}}}}}…{{{{/if}}}}"
        : Columns.IsEmpty ? $"{{{{{Path}}}}}"
        : $"{{{{#each {Path}}}}}<p>- {string.Join(", ", Columns.Where(column => column is { IsAsked: false, Columns.IsEmpty: true }).Select(column => column.Mark))}</p>{{{{/each}}}}";
}

/// <summary>The merge fields that every paper has, whatever the workflow contains.</summary>
internal static class CommonFields
{
    public static readonly Text Case = new("Hồ sơ", "Case");

    private static readonly Text Paper = new("Văn bản này", "This paper"),
        Subject = new("Người hoặc tổ chức được xét", "Case subject"),
        Rows = new("Danh sách", "Lists");

    /// <summary>The number of a row. Every row of a list has this field.</summary>
    public static readonly PaperField RowNumber = new("no", new("Số thứ tự", "No."), Rows);

    public static readonly ImmutableArray<PaperField> All =
    [
        new("paper.number", new("Số văn bản", "Number"), Paper),
        new("paper.date", new("Ngày văn bản", "Date"), Paper),
        new("paper.place", new("Nơi ghi ở dòng ngày", "Place of issue"), Paper),
        new("paper.name", new("Tên văn bản", "Name"), Paper),
        new("paper.code", new("Mã mẫu trong hồ sơ", "Dossier code"), Paper),
        new("paper.series", new("Ký hiệu sau số", "Number suffix"), Paper),
        new("paper.amends", new("Số, ngày của danh sách được sửa đổi", "Number and date of the amended list"), Paper),
        new("paper.board", new("Tên riêng của ban tổ chức", "Own name of the organisation board"), Paper),
        new("paper.provinceBoard", new("Ban tổ chức của tỉnh ủy", "The province’s organisation board"), Paper),
        new("paper.issuerName", new("Cơ quan ban hành", "Issued by"), Paper),
        new("paper.issuer", new("Cơ quan ban hành, chữ hoa", "Issued by, in capitals"), Paper),
        new("paper.committee", new("Cấp ủy của cơ quan ban hành", "Issuer’s own committee"), Paper),
        new("paper.congress", new("Đại hội ban hành, chữ hoa", "Issuing congress, in capitals"), Paper),
        new("paper.above", new("Cấp ủy cấp trên, chữ hoa", "Parent committee, in capitals"), Paper),
        new("paper.aboveName", new("Cấp ủy cấp trên của cơ quan ban hành", "Issuer’s parent committee"), Paper),
        new("paper.bodyName", new("Tập thể ban hành (Ban thường vụ …)", "Issuing body"), Paper),
        new("paper.body", new("Ký thay mặt (T/M …)", "Signed on behalf of"), Paper),
        new("paper.post", new("Chức danh người ký", "Signatory’s post"), Paper),
        PaperField.CreateFlag("paper.automatic", new("hệ thống tự lập văn bản", "generated automatically"), Paper),
        new("paper.listed", new("Danh sách gồm ai (đảng viên, tổ chức đảng)", "Whom the list is about"), Paper),
        new("paper.listsLeadership", new("Danh sách có tập thể lãnh đạo", "The list grades a leadership team"), Paper),
        new("paper.signer", new("Họ và tên người ký", "Signatory"), Paper),
        new("case.number", new("Số hồ sơ", "Case number"), Case),
        new("case.name", new("Tên hồ sơ", "Case title"), Case),
        new("case.procedure", new("Tên quy trình", "Procedure"), Case),
        new("case.organisation", new("Tổ chức của hồ sơ", "The case's organisation"), Case),
        new("case.above", new("Cấp ủy cấp trên của tổ chức này", "Parent committee"), Case),
        new("case.grassroots", new("Đảng ủy cơ sở phía trên", "Grassroots committee"), Case),
        new("case.between", new("Các cấp ủy giữa tổ chức này và nơi ban hành", "Intermediate committees"), Case),
        new("case.decider", new("Cấp có thẩm quyền quyết định", "Deciding body"), Case),
        new("case.aboveDecider", new("Cấp ủy cấp trên của cấp quyết định", "Committee above the deciding body"), Case),
        PaperField.CreateFlag(
            "case.hasCommittee",
            new("tổ chức của hồ sơ có cấp ủy", "the organisation has a committee"),
            Case
        ),
        new("case.period", new("Kỳ của hồ sơ (năm, quý, tháng)", "Case period"), Case),
        new("case.openedOn", new("Ngày mở hồ sơ", "Opened on"), Case),
        new("case.lastDecision", new("Số, ngày của quyết định gần nhất", "Number and date of the last decision"), Case),
        new("subject.name", new("Họ và tên", "Name"), Subject),
        new("subject.birthDate", new("Ngày sinh", "Date of birth"), Subject),
        new("subject.nativePlace", new("Quê quán", "Home town"), Subject),
        new("subject.offices", new("Chức vụ trong Đảng", "Party offices"), Subject),
        new("subject.cell", new("Chi bộ", "Cell"), Subject),
        new("subject.helper", new("Đảng viên giúp đỡ", "Mentor"), Subject),
        new("subject.joinDate", new("Ngày kết nạp", "Date of admission"), Subject),
        new("subject.decisionDate", new("Ngày quyết định kết nạp", "Admission decision date"), Subject),
        new("subject.probationEnd", new("Ngày hết dự bị", "End of probation"), Subject),
        new("subject.officialDate", new("Ngày công nhận chính thức", "Full membership date"), Subject),
        new("grounds", new("Các căn cứ", "Legal bases"), Rows)
        {
            Columns = [new("this", new("Căn cứ", "Legal basis"), Rows)],
        },
        new("fields", new("Mọi điều đã ghi ở bước lập văn bản", "All fields of the issuing step"), Rows)
        {
            Columns = [new("label", new("Tên trường", "Field"), Rows), new("words", new("Nội dung", "Value"), Rows)],
        },
    ];

    /// <summary>The merge fields of a paper that has a row for every case of the same sitting or report.</summary>
    public static readonly ImmutableArray<PaperField> OfList =
    [
        new("list", new("Các hồ sơ trong danh sách", "Listed cases"), Rows)
        {
            Columns =
            [
                RowNumber,
                new("name", new("Tên", "Name"), Rows),
                new("cell", new("Chi bộ", "Cell"), Rows),
                new("grades", new("Các mức của một tổ chức", "Organisation’s grades"), Rows),
                new("grade", new("Mức", "Grade"), Rows),
                new("votes", new("Số phiếu", "Votes"), Rows),
            ],
        },
        new("ballots", new("Các hội nghị đã bỏ phiếu xếp mức", "Grading meetings"), Rows)
        {
            Columns =
            [
                new("date", new("Ngày họp", "Date"), Rows),
                new("present", new("Có mặt", "Present"), Rows),
                new("base", new("Được tính để bỏ phiếu", "Eligible voters"), Rows),
            ],
        },
        new("totals", new("Tổng số theo từng mức", "Totals by grade"), Rows)
        {
            Columns =
            [
                new("grade", new("Mức", "Grade"), Rows),
                new("count", new("Số lượng", "Number"), Rows),
                new("share", new("Tỷ lệ", "Percentage"), Rows),
            ],
        },
        new("missing", new("Người hoặc nơi không có hồ sơ trong đợt", "Excluded from the campaign"), Rows)
        {
            Columns = [new("name", new("Tên", "Name"), Rows), new("reason", new("Lý do", "Reason"), Rows)],
        },
        new("quotas", new("Chỉ tiêu của từng nhóm", "Quotas by group"), Rows)
        {
            Columns = [new("this", new("Nhóm", "Group"), Rows)],
        },
    ];
}
