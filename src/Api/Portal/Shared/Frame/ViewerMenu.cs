using Procedures.Api.Application.Figures;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Portal.Shared.Frame;

/// <summary>The menu of one viewer.</summary>
/// <param name="Entries">the first is the viewer's home page</param>
/// <param name="Bar">the four most used entries; a phone shows them in the bottom bar</param>
public sealed record ViewerMenu(IReadOnlyList<MenuEntry> Entries, IReadOnlyList<MenuEntry> Bar)
{
    private static readonly MenuEntry Overview = new("/", "layout-dashboard", "Bảng tình hình", "Overview");
    private static readonly MenuEntry MyCell = new("/my-cell", "house", "Chi bộ", "My cell");
    private static readonly MenuEntry Work = new("/work", "inbox", "Việc của tôi", "My work");
    private static readonly MenuEntry Report = new("/cases/start", "plus", "Báo việc", "Report");
    private static readonly MenuEntry Cases = new("/cases", "folder-open", "Hồ sơ", "Cases");
    private static readonly MenuEntry Campaigns = new("/campaigns", "flag", "Đợt công tác", "Campaigns");
    private static readonly MenuEntry Members = new("/members", "users", "Đảng viên", "Members");
    private static readonly MenuEntry Deadlines = new("/deadlines", "calendar-clock", "Thời hạn", "Deadlines");
    private static readonly MenuEntry Papers = new("/papers", "stamp", "Sổ văn bản", "Issued papers");
    private static readonly MenuEntry Guide = new("/guide", "book-open", "Hướng dẫn", "Guide");
    private static readonly MenuEntry Rules = new("/rules", "scale", "Quy định", "Rules", Administration: true);
    private static readonly MenuEntry Approvals = new(
        "/approvals",
        "user-check",
        "Duyệt quyền",
        "Approvals",
        Administration: true
    );
    private static readonly MenuEntry Users = new(
        "/administration/users",
        "user",
        "Người dùng",
        "Users",
        Administration: true
    );
    private static readonly MenuEntry Trouble = new(
        "/administration/trouble",
        "wrench",
        "Hồ sơ có lỗi",
        "Cases in trouble",
        Administration: true
    );

    private static readonly MenuEntry[] OfEveryPost =
    [
        Cases,
        Campaigns,
        new("/organisations", "network", "Tổ chức", "Organisations"),
        Members,
        Deadlines,
        new("/meetings", "list-checks", "Sinh hoạt", "Meetings"),
        new("/ratings", "star", "Xếp loại", "Ratings"),
        new("/figures", "chart-pie", "Số liệu", "Figures"),
        new("/statistics", "chart-column", "Thống kê", "Statistics"),
    ];

    private static readonly MenuEntry[] OfAdministrators =
    [
        new("/administration/begin", "flag", "Bắt đầu", "Setup", Administration: true),
        new("/designer", "workflow", "Quy trình", "Procedures", Administration: true),
        Rules,
        Trouble,
        new("/administration/calendar", "calendar-clock", "Lịch làm việc", "Working calendar", Administration: true),
        new("/administration/outbox", "mail", "Thư", "Mail", Administration: true),
        new("/administration/systems", "network", "Hệ thống khác", "Other systems", Administration: true),
        Users,
        new("/administration/protocol", "list-checks", "Nhật ký", "Audit log", Administration: true),
        new("/administration/anchors", "lock", "Dấu niêm", "Anchors", Administration: true),
    ];

    public static ViewerMenu Of(Viewer viewer, OrganisationDirectory directory)
    {
        if (viewer.Posts.IsEmpty)
        {
            MenuEntry[] few = [Work, new($"/members/{viewer.Person}", "user", "Về tôi", "About me"), Cases, Guide];
            return new(few, few);
        }
        MenuEntry[] entries = [.. EntriesOf(viewer, directory)];
        return new(entries, BarOf(viewer, entries));
    }

    /// <summary>The value of aria-current. Of two entries that cover a page, the one with the longer address has it.</summary>
    public string? Current(MenuEntry entry, string path) =>
        Entries.Where(other => other.Covers(path)).MaxBy(other => other.Address.Length) == entry ? "page" : null;

    private static IEnumerable<MenuEntry> EntriesOf(Viewer viewer, OrganisationDirectory directory)
    {
        if (HomeQueries.IsFor(viewer, directory))
            yield return Overview;
        if (MyCellQueries.CellOf(viewer) is not null)
            yield return MyCell;
        yield return Work;
        if (viewer.HoldsAny([Roles.CellSecretary, Roles.OrganisationOfficer, Roles.ProvincialOrganisationOfficer]))
            yield return Report;
        foreach (var entry in OfEveryPost)
            yield return entry;
        if (viewer.KeepsPapers())
            yield return Papers;
        yield return Guide;
        if (viewer.Administrator)
            foreach (var entry in OfAdministrators)
                yield return entry;
        else if (viewer.KeepsRules())
            yield return Rules;
        if (viewer.Approves || viewer.KeepsRules())
            yield return Approvals;
    }

    private static MenuEntry[] BarOf(Viewer viewer, MenuEntry[] entries)
    {
        var first = entries[0];
        if (viewer.Administrator)
            return [Work, Cases, Users, Trouble];
        if (first == Work)
            return [Work, Cases, entries.Contains(Papers) ? Papers : Members, Deadlines];
        return [first, Work, entries.Contains(Report) ? Report : Cases, first == Overview ? Campaigns : Members];
    }
}
