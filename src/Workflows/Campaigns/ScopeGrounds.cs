namespace Procedures.Campaigns;

/// <summary>Why somebody comes into the scope of a running campaign, or leaves it.</summary>
public static class ScopeGrounds
{
    public static readonly ImmutableArray<(string Id, Text Name)> All =
    [
        ("merged", new("Sáp nhập", "Merged")),
        ("dissolved", new("Giải thể", "Dissolved")),
        ("founded", new("Thành lập mới", "Newly established")),
        ("appointed", new("Chỉ định cấp ủy", "Committee appointed")),
        ("not-eligible", new("Không đủ điều kiện", "Not eligible")),
        ("other", new("Lý do khác", "Other")),
    ];

    /// <summary>The name shown; an unknown ground shows as its id.</summary>
    public static Text NameOf(string id) => All.FirstOrDefault(entry => entry.Id == id).Name ?? new Text(id);
}
