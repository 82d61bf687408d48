namespace Procedures.Definitions;

/// <summary>A field of Party work. Lists and the rollout group procedures by it, and the guide has a part for each.</summary>
public sealed record Topic(string Id, Text Name)
{
    /// <summary>The topic of a workflow that names none of the others.</summary>
    public static readonly Topic Other = new("other", new("Quy trình khác", "Other procedures"));

    /// <summary>The ratings pages show the results of the procedures in this topic.</summary>
    public static readonly Topic Ratings = new("rating", new("Xếp loại, khen thưởng", "Ratings and awards"));

    /// <summary>In the order in which lists show them.</summary>
    public static readonly ImmutableArray<Topic> All =
    [
        new("meetings", new("Sinh hoạt chi bộ", "Cell meetings")) { IsInFirstSet = true },
        new("joining", new("Phát triển đảng viên", "New members")) { IsInFirstSet = true },
        new("transfers", new("Chuyển sinh hoạt", "Transfers")) { IsInFirstSet = true },
        new("membership", new("Quản lý đảng viên", "Membership")),
        new("structure", new("Sắp xếp tổ chức", "Cells and committees")),
        new("congress", new("Đại hội", "Congresses")),
        Ratings,
        new("oversight", new("Kiểm tra, kỷ luật", "Inspection and discipline")),
        new("cadres", new("Công tác cán bộ", "Cadres")),
        new("tasks", new("Công tác của cấp ủy", "Committee work")),
        Other,
    ];

    /// <summary>Whether the initial setup suggests starting with this topic's procedures.</summary>
    public bool IsInFirstSet { get; init; }

    /// <summary>The topic with this id, or <see cref="Other"/>.</summary>
    public static Topic Find(string? id) => All.FirstOrDefault(topic => topic.Id == id, Other);
}
