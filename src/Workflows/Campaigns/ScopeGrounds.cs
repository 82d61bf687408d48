namespace Procedures.Campaigns;

/// <summary>The reasons for adding a subject to the scope of a running campaign, or for removing one.</summary>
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

    /// <summary>The display name of a reason. An unknown reason is shown as its id.</summary>
    public static Text NameOf(string id) => All.FirstOrDefault(entry => entry.Id == id).Name ?? new Text(id);
}
