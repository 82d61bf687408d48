namespace Procedures.Definitions;

/// <summary>A field of Party work. Lists group procedures by it, and the guide has a part for each.</summary>
public sealed record Topic(string Id, Text Name)
{
    /// <summary>The topic of a drawing that names none of the others.</summary>
    public static readonly Topic Other = new("other", new("Quy trình khác", "Other procedures"));

    /// <summary>In the order in which lists show them.</summary>
    public static readonly ImmutableArray<Topic> All =
    [
        new("meetings", new("Sinh hoạt chi bộ", "Cell meetings")),
        new("joining", new("Phát triển đảng viên", "New members")),
        new("transfers", new("Chuyển sinh hoạt", "Transfers")),
        new("membership", new("Quản lý đảng viên", "Membership")),
        new("structure", new("Sắp xếp tổ chức", "Cells and committees")),
        new("congress", new("Đại hội", "Congresses")),
        new("rating", new("Xếp loại, khen thưởng", "Ratings and awards")),
        new("oversight", new("Kiểm tra, kỷ luật", "Inspection and discipline")),
        new("cadres", new("Công tác cán bộ", "Cadres")),
        new("tasks", new("Công tác của cấp ủy", "A committee's work")),
        Other,
    ];

    /// <summary>The topic with this id, or <see cref="Other"/>.</summary>
    public static Topic Of(string? id) => All.FirstOrDefault(topic => topic.Id == id, Other);
}
