using Procedures.Organisations;

namespace Procedures.Definitions;

/// <summary>A path that every case has, beside the fields of its steps.</summary>
/// <param name="Type">text, number, date, yesNo, organisation or member: what it holds</param>
public sealed record SystemPath(string Path, string Type, Text Label);

/// <summary>What a designer offers in conditions, terms and emails beside the fields of the workflow; docs/reference/format/terms-and-conditions.md explains them.</summary>
public static class SystemPaths
{
    /// <summary>The prefix of a post in an organisation's path. Such a path gives the holder of the post.</summary>
    internal const string Posts = "posts.";

    /// <summary>All paths, also those of the posts that an office has added.</summary>
    public static ImmutableArray<SystemPath> With(Roles roles) =>
        [.. All, .. roles.Kinds.Where(kind => !Roles.Shipped.IsKnown(kind.Id)).Select(OfPost).OfType<SystemPath>()];

    /// <summary>Finds a system path; null when the path is not one that every case has.</summary>
    public static SystemPath? Find(string path, Roles roles) =>
        All.FirstOrDefault(known => known.Path == path)
        ?? (
            path.StartsWith($"organisation.{Posts}", StringComparison.Ordinal)
            && roles.Find(path[$"organisation.{Posts}".Length..]) is { } post
                ? OfPost(post)
                : null
        );

    private static SystemPath? OfPost(PostKind post) =>
        post.At.IsEmpty || post.May.Contains(PostRight.Administer)
            ? null
            : new(
                $"organisation.{Posts}{post.Id}",
                "member",
                new($"{post.Name.Vi} của tổ chức", $"{post.Name.En} of the organisation")
            );

    public static readonly ImmutableArray<SystemPath> All =
    [
        new("subject.name", "text", new("Họ và tên người được xét", "Name of the person concerned")),
        new("subject.state", "text", new("Tình trạng trong danh sách", "State in the register")),
        new("subject.birthDate", "date", new("Ngày sinh của người được xét", "Date of birth of the person concerned")),
        new("subject.joinDate", "date", new("Ngày kết nạp", "Date of admission")),
        new("subject.probationEnd", "date", new("Ngày hết dự bị", "End of probation")),
        new("subject.officialDate", "date", new("Ngày công nhận chính thức", "Date of official membership")),
        new("subject.decisionDate", "date", new("Ngày quyết định kết nạp", "Date of the decision to admit")),
        new("subject.person", "member", new("Người được xét", "The person concerned")),
        new("subject.cell", "organisation", new("Chi bộ của người được xét", "Cell of the person concerned")),
        new(
            "subject.formerCell",
            "organisation",
            new("Chi bộ trước đây của người được xét", "Former cell of the person concerned")
        ),
        new("subject.helper", "member", new("Đảng viên giúp đỡ", "Helper")),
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
        new("subject.posts", "text", new("Chức danh đang giữ", "Posts held")),
        new(
            "subject.target",
            "text",
            new(
                "Đối tượng theo bảng thẩm quyền (đảng viên, cấp ủy viên các cấp)",
                "What the person is for the competence table (member, on a committee)"
            )
        ),
        new(
            "subject.marks",
            "text",
            new(
                "Tình trạng kèm theo (đình chỉ, miễn sinh hoạt…)",
                "What stands beside the state (suspended, excused …)"
            )
        ),
        new(MemberPaths.Name, "text", new("Người được xét: họ và tên", "The person considered: name")),
        new(MemberPaths.Age, "number", new("Người được xét: tuổi", "The person considered: age")),
        new(MemberPaths.BirthDate, "date", new("Người được xét: ngày sinh", "The person considered: date of birth")),
        new(
            MemberPaths.HasLeft,
            "yesNo",
            new(
                "Người được xét: không còn là đảng viên trong tỉnh",
                "The person considered: is no member here any more"
            )
        ),
        new(MemberPaths.IsWoman, "yesNo", new("Người được xét: là nữ", "The person considered: is a woman")),
        new(
            MemberPaths.Barred,
            "yesNo",
            new("Người được xét: chưa được giữ chức vụ cao hơn", "The person considered: barred from a higher post")
        ),
        new("period.year", "number", new("Năm của kỳ", "Year of the period")),
        new("period.name", "text", new("Kỳ của hồ sơ", "The case's period")),
        new("period.start", "date", new("Ngày đầu kỳ", "First day of the period")),
        new("period.end", "date", new("Ngày cuối kỳ", "Last day of the period")),
        new("period.planned", "date", new("Ngày dự kiến trong kỳ", "Planned day of the period")),
        new("period.closes", "date", new("Ngày cuối được nhập của kỳ", "Last day to enter the period")),
        new("organisation.type", "text", new("Loại tổ chức của hồ sơ", "Type of the case's organisation")),
        new("organisation.kind", "text", new("Loại hình của tổ chức", "Kind of place at which the organisation is")),
        new("organisation.area", "text", new("Khu vực của tổ chức", "Area of the organisation")),
        new(
            "organisation.flags",
            "text",
            new("Đặc điểm của tổ chức trong ngày", "Marks of the organisation on the day")
        ),
        new("organisation.founded", "date", new("Ngày thành lập tổ chức", "Day the organisation was founded")),
        new("organisation.members", "number", new("Số đảng viên của tổ chức", "Members of the organisation")),
        new(
            "organisation.officials",
            "number",
            new("Số đảng viên chính thức của tổ chức", "Official members of the organisation")
        ),
        new("organisation.committee", "repeat", new("Các cấp ủy viên của tổ chức", "The members of its committee")),
        new("organisation.hasCommittee", "yesNo", new("Tổ chức có cấp ủy", "The organisation has a committee")),
        new(
            "organisation.disciplined",
            "yesNo",
            new(
                "Lãnh đạo hoặc đơn vị trực thuộc bị kỷ luật trong kỳ",
                "A leader or a unit below was disciplined in the period"
            )
        ),
        new(
            "organisation.overdue",
            "number",
            new(
                "Số việc đang quá hạn của tổ chức và cấp dưới",
                "Open work of the organisation and below that is past its day"
            )
        ),
        new("organisation.vacantSeats", "number", new("Số cấp ủy viên còn khuyết", "Vacant seats of its committee")),
        .. Roles.Shipped.Kinds.Select(OfPost).OfType<SystemPath>(),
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
            new($"{kind.Name.Vi} đã ghi", $"{kind.Name.En}: rows")
        )),
        new("case.organisation", "organisation", new("Tổ chức của hồ sơ", "The case's organisation")),
        new("case.organisationName", "text", new("Tên tổ chức của hồ sơ", "Name of the case's organisation")),
        new("case.number", "text", new("Số hồ sơ", "Case number")),
        new("case.openedOn", "date", new("Ngày mở hồ sơ", "Day the case was opened")),
        new(
            "case.others",
            "text",
            new("Hồ sơ khác đang mở về cùng đối tượng", "Other open cases about the same subject")
        ),
        new(
            "case.alike",
            "text",
            new(
                "Hồ sơ khác đang chờ người xem ở cùng bước",
                "Other cases that wait at the same step with whoever looks"
            )
        ),
        new(
            "case.daysSuspended",
            "number",
            new("Số ngày hồ sơ chưa xem xét theo quy trình", "Days the case was deferred as drawn")
        ),
        new("today", "date", new("Hôm nay", "Today")),
        new("outcome", "text", new("Kết quả đang chọn", "The outcome being chosen")),
        new("competence.case", "text", new("Trường hợp thẩm quyền", "Case of competence")),
        new("competence.proposer", "organisation", new("Tổ chức đề nghị", "Proposing organisation")),
        new("competence.proposerBody", "text", new("Tập thể đề nghị", "Proposing body")),
        new("competence.decider", "organisation", new("Tổ chức quyết định", "Deciding organisation")),
        new("competence.deciderBody", "text", new("Tập thể quyết định", "Deciding body")),
        new("place.cell", "organisation", new("Chi bộ", "Cell")),
        new("place.sectional", "organisation", new("Đảng ủy bộ phận (nếu có)", "Sectional committee (if any)")),
        new("place.grassroots", "organisation", new("Đảng ủy cơ sở", "Grassroots committee")),
        new("place.grassroots.name", "text", new("Tên đảng ủy cơ sở", "Name of the grassroots committee")),
        new("place.above", "organisation", new("Cấp ủy cấp trên trực tiếp", "The next committee above")),
        new(
            "from.above",
            "organisation",
            new("Cấp trên của nơi đã làm bước trước", "The committee above whoever handled the step before")
        ),
        new("place.province", "organisation", new("Tỉnh ủy", "The province")),
        new("roll.official", "number", new("Số đảng viên chính thức được tính", "Official members counted")),
        new("register.nextNumber", "text", new("Số tiếp theo của sổ văn bản", "Next number of the register of papers")),
        new(
            "register.founded",
            "organisation",
            new("Tổ chức vừa thành lập ở bước này", "The organisation that this step has founded")
        ),
        new("move.sameCommune", "yesNo", new("Nơi đến cùng đảng bộ xã", "The new place is in the same commune")),
    ];
}
