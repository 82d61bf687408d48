namespace Procedures.Api.Portal.Shared.Frame;

/// <summary>An entry of the menu; it stands there only when its page works for the viewer.</summary>
public sealed record MenuEntry(string Address, string Icon, string Vi, string En, bool Administration = false)
{
    private static readonly MenuEntry[] Everybody =
    [
        new("/work", "inbox", "Việc của tôi", "My work"),
        new("/cases", "folder-open", "Hồ sơ", "Cases"),
        new("/campaigns", "flag", "Đợt công tác", "Campaigns"),
        new("/organisations", "network", "Tổ chức", "Organisations"),
        new("/members", "users", "Đảng viên", "Members"),
        new("/deadlines", "calendar-clock", "Thời hạn", "Deadlines"),
        new("/meetings", "list-checks", "Sinh hoạt", "Meetings"),
        new("/ratings", "star", "Xếp loại", "Ratings"),
        new("/figures", "chart-pie", "Số liệu", "Figures"),
        new("/statistics", "chart-column", "Thống kê", "Statistics"),
        new("/guide", "book-open", "Hướng dẫn", "Guide"),
    ];

    /// <summary>The first page of who answers for others' work.</summary>
    private static readonly MenuEntry Overview = new("/", "layout-dashboard", "Bảng tình hình", "Overview");
    private static readonly MenuEntry Papers = new("/papers", "stamp", "Sổ văn bản", "Issued papers");

    private static readonly MenuEntry Rules = new("/rules", "scale", "Quy định", "Rules", Administration: true);

    private static readonly MenuEntry Approvals = new(
        "/approvals",
        "user-check",
        "Duyệt quyền",
        "Approvals",
        Administration: true
    );

    private static readonly MenuEntry[] Administrators =
    [
        new("/administration/begin", "flag", "Bắt đầu", "Begin", Administration: true),
        new("/designer", "workflow", "Quy trình", "Procedures", Administration: true),
        Rules,
        new("/administration/trouble", "wrench", "Hồ sơ có lỗi", "Cases in trouble", Administration: true),
        new("/administration/calendar", "calendar-clock", "Lịch làm việc", "Working calendar", Administration: true),
        new("/administration/outbox", "mail", "Thư", "Mail", Administration: true),
        new("/administration/users", "user", "Người dùng", "Users", Administration: true),
        new("/administration/protocol", "list-checks", "Nhật ký", "Protocol", Administration: true),
        new("/administration/anchors", "lock", "Dấu niêm", "Anchors", Administration: true),
    ];

    /// <param name="keepsRules">also without being an administrator</param>
    /// <param name="keepsPapers">of some issuer</param>
    /// <param name="leads">an organisation that has others below it</param>
    /// <param name="approves">as the second person</param>
    public static IReadOnlyList<MenuEntry> For(
        bool administrator,
        bool keepsRules,
        bool keepsPapers,
        bool leads,
        bool approves
    ) =>
        [
            .. leads ? [Overview] : Array.Empty<MenuEntry>(),
            .. keepsPapers ? [.. Everybody[..^1], Papers, Everybody[^1]] : Everybody,
            .. administrator ? Administrators
            : keepsRules ? [Rules]
            : Array.Empty<MenuEntry>(),
            .. approves || keepsRules ? [Approvals] : Array.Empty<MenuEntry>(),
        ];

    public string Words(bool english) => english ? En : Vi;

    public string? CurrentOn(string path) =>
        path == Address
        || path.StartsWith(Address + "/", StringComparison.Ordinal)
        || (Address == "/work" && path.StartsWith("/work-items/", StringComparison.Ordinal))
            ? "page"
            : null;
}
