using Procedures.Organisations;

namespace Procedures.Definitions;

/// <summary>A path that every case has, beside the fields of its steps.</summary>
/// <param name="Type">text, number, date, yesNo, organisation or member: what it holds</param>
public sealed record SystemPath(string Path, string Type, Text Label);

/// <summary>
/// What a designer offers in conditions, terms and emails beside the fields of the workflow;
/// docs/reference/format/terms-and-conditions.md explains them.
/// </summary>
public static class SystemPaths
{
    /// <summary>The prefix of a post in an organisation's path. Such a path gives the holder of the post.</summary>
    internal const string PostsPrefix = "posts.";

    /// <summary>All paths, also those of the posts that an office has added.</summary>
    public static ImmutableArray<SystemPath> AllIncludingPosts(Roles roles) =>
        [
            .. All,
            .. roles.Kinds.Where(kind => !Roles.Shipped.IsKnown(kind.Id)).Select(FindForPost).OfType<SystemPath>(),
        ];

    /// <summary>Finds a system path; null when the path is not one that every case has.</summary>
    public static SystemPath? Find(string path, Roles roles) =>
        All.FirstOrDefault(known => known.Path == path)
        ?? (
            path.StartsWith($"organisation.{PostsPrefix}", StringComparison.Ordinal)
            && roles.Find(path[$"organisation.{PostsPrefix}".Length..]) is { } post
                ? FindForPost(post)
                : null
        );

    private static SystemPath? FindForPost(PostKind post) =>
        post.At.IsEmpty || post.May.Contains(PostRight.Administer)
            ? null
            : new(
                $"organisation.{PostsPrefix}{post.Id}",
                "member",
                new($"{post.Name.Vi} của tổ chức", $"{post.Name.En} of the organisation")
            );

    public static readonly ImmutableArray<SystemPath> All =
    [
        new("subject.name", "text", new("Họ và tên người được xét", "Name of the person concerned")),
        new("subject.state", "text", new("Tình trạng trong danh sách", "Membership status")),
        new("subject.birthDate", "date", new("Ngày sinh của người được xét", "Date of birth of the person concerned")),
        new(
            "subject.birthText",
            "text",
            new("Ngày hoặc năm sinh của người được xét", "Date or year of birth of the person concerned")
        ),
        new("subject.joinDate", "date", new("Ngày kết nạp", "Date of admission")),
        new("subject.probationEnd", "date", new("Ngày hết dự bị", "End of probation")),
        new("subject.officialDate", "date", new("Ngày công nhận chính thức", "Full membership date")),
        new("subject.decisionDate", "date", new("Ngày quyết định kết nạp", "Admission decision date")),
        new("subject.person", "member", new("Người được xét", "Person concerned")),
        new("subject.cell", "organisation", new("Chi bộ của người được xét", "Cell of the person concerned")),
        new(
            "subject.formerCell",
            "organisation",
            new("Chi bộ trước đây của người được xét", "Former cell of the person concerned")
        ),
        new("subject.helper", "member", new("Đảng viên giúp đỡ", "Mentor")),
        new(
            "subject.inCommittee",
            "yesNo",
            new("Người được xét là cấp ủy viên", "The person concerned sits on the committee")
        ),
        new(
            "subject.committees",
            "repeat",
            new("Các cấp ủy mà người được xét tham gia", "Committees on which the person concerned sits")
        ),
        new(
            "subject.lastUnsanctioned",
            "organisation",
            new("Cấp ủy có mọi người khác đang bị kỷ luật", "Committees whose other members are all sanctioned")
        ),
        new("subject.heldOffices", "repeat", new("Các chức vụ trong Đảng đang giữ", "Party offices held")),
        new("subject.posts", "text", new("Chức danh đang giữ", "Posts held")),
        new(
            "subject.target",
            "text",
            new(
                "Đối tượng theo bảng thẩm quyền (đảng viên, cấp ủy viên các cấp)",
                "Category in the competence table (member, committee member)"
            )
        ),
        new(
            "subject.marks",
            "text",
            new("Tình trạng kèm theo (đình chỉ, miễn sinh hoạt…)", "Additional status (suspended, exempt…)")
        ),
        new("subject.notRated", "text", new("Lý do không thuộc diện xếp loại", "Ground for not being rated")),
        new(MemberPaths.Name, "text", new("Người được xét: họ và tên", "Candidate: name")),
        new(MemberPaths.Age, "number", new("Người được xét: tuổi", "Candidate: age")),
        new(MemberPaths.BirthDate, "date", new("Người được xét: ngày sinh", "Candidate: date of birth")),
        new(
            MemberPaths.BirthText,
            "text",
            new("Người được xét: ngày hoặc năm sinh", "Candidate: date or year of birth")
        ),
        new(
            MemberPaths.HasLeft,
            "yesNo",
            new("Người được xét: không còn là đảng viên trong tỉnh", "Candidate: no longer a member in the province")
        ),
        new(MemberPaths.DiedOn, "date", new("Người được xét: ngày từ trần", "Candidate: date of death")),
        new(
            MemberPaths.YearsFrom,
            "date",
            new("Người được xét: ngày bắt đầu tính tuổi Đảng", "Candidate: start of the years of membership")
        ),
        new(MemberPaths.Badge, "number", new("Người được xét: huy hiệu cao nhất", "Candidate: highest badge")),
        new(MemberPaths.IsWoman, "yesNo", new("Người được xét: là nữ", "Candidate: female")),
        new(
            MemberPaths.Barred,
            "yesNo",
            new("Người được xét: chưa được giữ chức vụ cao hơn", "Candidate: barred from promotion")
        ),
        new("period.year", "number", new("Năm của kỳ", "Year of the period")),
        new("period.name", "text", new("Kỳ của hồ sơ", "Case period")),
        new("period.start", "date", new("Ngày đầu kỳ", "First day of the period")),
        new("period.end", "date", new("Ngày cuối kỳ", "Last day of the period")),
        new("period.planned", "date", new("Ngày dự kiến trong kỳ", "Planned date in the period")),
        new("period.closes", "date", new("Ngày cuối được nhập của kỳ", "Last date for entry")),
        new("organisation.type", "text", new("Loại tổ chức của hồ sơ", "Organisation type")),
        new("organisation.kind", "text", new("Loại hình của tổ chức", "Organisation sector")),
        new("organisation.area", "text", new("Khu vực của tổ chức", "Organisation area")),
        new(
            "organisation.flags",
            "text",
            new("Đặc điểm của tổ chức trong ngày", "Organisation attributes on the date")
        ),
        new("organisation.founded", "date", new("Ngày thành lập tổ chức", "Date established")),
        new("organisation.members", "number", new("Số đảng viên của tổ chức", "Number of members")),
        new("organisation.officials", "number", new("Số đảng viên chính thức của tổ chức", "Number of full members")),
        new("organisation.committee", "repeat", new("Các cấp ủy viên của tổ chức", "Committee members")),
        new("organisation.hasCommittee", "yesNo", new("Tổ chức có cấp ủy", "The organisation has a committee")),
        new(
            "organisation.disciplined",
            "yesNo",
            new(
                "Lãnh đạo hoặc đơn vị trực thuộc bị kỷ luật trong kỳ",
                "A leader or subordinate unit was disciplined in the period"
            )
        ),
        new(
            "organisation.overdue",
            "number",
            new("Số việc đang quá hạn của tổ chức và cấp dưới", "Overdue tasks in the organisation and its units")
        ),
        new("organisation.vacantSeats", "number", new("Số cấp ủy viên còn khuyết", "Vacant committee seats")),
        .. Roles.Shipped.Kinds.Select(FindForPost).OfType<SystemPath>(),
        .. RecordKinds
            .All.Where(kind => kind.OfOrganisations)
            .SelectMany(kind =>
                kind.Values.Select(value => new SystemPath(
                    $"organisation.{value.Id}",
                    value.Type,
                    new(
                        $"{value.Name.Vi} ({kind.Name.Vi.ToLowerInvariant()})",
                        $"{value.Name.En} ({kind.Name.En.ToLowerInvariant()})"
                    )
                ))
            ),
        .. RecordKinds.All.Select(kind => new SystemPath(
            $"records.{kind.Id}",
            "repeat",
            new($"{kind.Name.Vi} đã ghi", $"{kind.Name.En}: records")
        )),
        new("case.organisation", "organisation", new("Tổ chức của hồ sơ", "The case's organisation")),
        new("case.organisationName", "text", new("Tên tổ chức của hồ sơ", "Name of the case's organisation")),
        new("case.number", "text", new("Số hồ sơ", "Case number")),
        new("case.openedOn", "date", new("Ngày mở hồ sơ", "Date the case was opened")),
        new(
            "case.others",
            "text",
            new("Hồ sơ khác đang mở về cùng đối tượng", "Other open cases about the same subject")
        ),
        new(
            "case.alike",
            "text",
            new("Hồ sơ khác đang chờ người xem ở cùng bước", "Viewer’s other cases at the same step")
        ),
        new(
            "case.daysSuspended",
            "number",
            new("Số ngày hồ sơ chưa xem xét theo quy trình", "Days deferred under the workflow")
        ),
        new("case.datesSuspended", "date", new("Những ngày hồ sơ chưa xem xét", "Dates deferred under the workflow")),
        new("today", "date", new("Hôm nay", "Today")),
        new("outcome", "text", new("Kết quả đang chọn", "Selected outcome")),
        new("competence.case", "text", new("Trường hợp thẩm quyền", "Applicable competence rule")),
        new("competence.proposer", "organisation", new("Tổ chức đề nghị", "Proposing organisation")),
        new("competence.proposerBody", "text", new("Tập thể đề nghị", "Proposing body")),
        new("competence.decider", "organisation", new("Tổ chức quyết định", "Deciding organisation")),
        new("competence.deciderBody", "text", new("Tập thể quyết định", "Deciding body")),
        new("place.cell", "organisation", new("Chi bộ", "Cell")),
        new("place.sectional", "organisation", new("Đảng ủy bộ phận (nếu có)", "Sectional committee (if any)")),
        new("place.grassroots", "organisation", new("Đảng ủy cơ sở", "Grassroots committee")),
        new("place.grassroots.name", "text", new("Tên đảng ủy cơ sở", "Name of the grassroots committee")),
        new(
            "place.grassroots.kind",
            "text",
            new("Loại hình của đảng bộ cơ sở", "Sector of the grassroots organisation")
        ),
        new(
            "place.grassroots.firstType",
            "text",
            new("Cấp ban đầu của đảng bộ cơ sở", "Earliest type of the grassroots organisation")
        ),
        new("place.above", "organisation", new("Cấp ủy cấp trên trực tiếp", "Parent committee")),
        new(
            "from.above",
            "organisation",
            new("Cấp trên của nơi đã làm bước trước", "Parent committee of the previous step’s organisation")
        ),
        new("place.commune", "organisation", new("Đảng ủy xã, phường hoặc tương đương", "Commune, ward or equivalent")),
        new("place.province", "organisation", new("Tỉnh ủy", "The province")),
        new("roll.official", "number", new("Số đảng viên chính thức được tính", "Full members eligible to vote")),
        new("register.nextNumber", "text", new("Số tiếp theo của sổ văn bản", "Next number in the paper register")),
        new(
            "register.founded",
            "organisation",
            new("Tổ chức vừa thành lập ở bước này", "Organisation created in this step")
        ),
        new("move.sameCommune", "yesNo", new("Nơi đến cùng đảng bộ xã", "Destination is in the same commune")),
    ];
}
