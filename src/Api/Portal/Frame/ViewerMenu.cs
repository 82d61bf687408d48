using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Home;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Figures.Locks;
using Procedures.Organisations;

namespace Procedures.Api.Portal.Frame;

/// <summary>The menu of one viewer.</summary>
/// <param name="Groups">the lines of the menu at the side, eight at most</param>
/// <param name="Bar">the four most used entries; a phone shows them in the bottom bar</param>
public sealed record ViewerMenu(IReadOnlyList<MenuGroup> Groups, IReadOnlyList<MenuEntry> Bar)
{
    private static readonly MenuEntry Overview = new("/", "layout-dashboard", "Bảng tình hình", "Dashboard");
    private static readonly MenuEntry Work = new("/work", "inbox", "Việc của tôi", "My tasks");
    private static readonly MenuEntry NewCase = new("/cases/start", "plus", "Báo việc", "New case");
    private static readonly MenuEntry Cases = new("/cases", "folder-open", "Hồ sơ", "Cases");
    private static readonly MenuEntry Campaigns = new("/campaigns", "flag", "Đợt công tác", "Campaigns");
    private static readonly MenuEntry Members = new("/members", "users", "Đảng viên", "Members");
    private static readonly MenuEntry Deadlines = new("/deadlines", "calendar-clock", "Thời hạn", "Deadlines");
    private static readonly MenuEntry Papers = new("/papers", "stamp", "Sổ văn bản", "Paper register");
    private static readonly MenuEntry Guide = new("/guide", "book-open", "Hướng dẫn", "Guide");
    private static readonly MenuEntry Rules = new("/rules", "scale", "Quy định", "Rules");
    private static readonly MenuEntry Approvals = new("/approvals", "user-check", "Duyệt quyền", "Approvals");
    private static readonly MenuEntry Users = new("/administration/users", "user", "Người dùng", "Users");
    private static readonly MenuEntry FailedCases = new(
        "/administration/trouble",
        "wrench",
        "Hồ sơ có lỗi",
        "Cases with errors"
    );

    private static readonly MenuEntry Forms = new("/figures?tab=forms", "file-text", "Biểu thống kê", "Report forms");

    private static readonly MenuEntry Meetings = new("/figures?tab=meetings", "list-checks", "Sinh hoạt", "Meetings");
    private static readonly MenuEntry Ratings = new("/ratings", "star", "Xếp loại", "Ratings");

    private static readonly MenuEntry[] FigureEntries =
    [
        new("/figures", "chart-pie", "Báo cáo", "Reports"),
        new("/statistics", "chart-column", "Báo cáo hồ sơ", "Case reports"),
    ];

    private static readonly MenuEntry[] AdministratorEntries =
    [
        new("/administration/health", "heart-pulse", "Tình trạng", "Health"),
        new("/administration/begin", "flag", "Bắt đầu", "Setup"),
        new("/administration/rollout", "play", "Triển khai", "Rollout"),
        new("/designer", "workflow", "Quy trình", "Procedures"),
        Rules,
        new("/administration/updates", "merge", "Bản cập nhật", "Updates"),
        FailedCases,
        new("/administration/calendar", "calendar-clock", "Lịch làm việc", "Working calendar"),
        new("/administration/outbox", "mail", "Thư", "Outbox"),
        new("/administration/systems", "network", "Hệ thống khác", "Other systems"),
        Users,
        new("/administration/protocol", "list-checks", "Nhật ký", "Audit log"),
        new("/administration/anchors", "lock", "Dấu niêm", "Anchors"),
    ];

    /// <summary>The entries of all groups. The first is the viewer's home page.</summary>
    public IReadOnlyList<MenuEntry> Entries { get; } = [.. Groups.SelectMany(group => group.Entries)];

    public static ViewerMenu Of(ViewContext context)
    {
        var viewer = context.Viewer;
        if (viewer.Posts.IsEmpty && !viewer.HasAdministratorPost)
        {
            MenuEntry[] few = [Work, new($"/members/{viewer.Person}", "user", "Về tôi", "About me"), Cases, Guide];
            return new([.. few.Select(MenuGroup.Of)], few);
        }
        MenuGroup[] groups = [.. GroupsOf(context).Where(group => group.Entries.Count > 0)];
        return new(groups, BarOf(viewer, [.. groups.SelectMany(group => group.Entries)]));
    }

    /// <summary>The entry of a page. Of two entries that cover it, the one with the longer address has it.</summary>
    public MenuEntry? EntryOf(string path) =>
        Entries.Where(entry => entry.Covers(path)).MaxBy(entry => entry.Address.Length);

    private static IEnumerable<MenuGroup> GroupsOf(ViewContext context)
    {
        var viewer = context.Viewer;
        var directory = context.Organisations;
        var cell = MyCellQueries.CellOf(viewer);
        var myCell = new MenuEntry($"/organisations/{cell}", "house", "Chi bộ", "My cell");
        var myUnit = new MenuEntry(viewer.OwnUnitPage(), "network", "Đơn vị", "My unit");
        MenuEntry[] homes =
        [
            .. OnlyIf(HomeQueries.IsFor(viewer, directory), Overview),
            .. OnlyIf(cell is not null, myCell),
        ];
        if (homes is [var home, ..])
            yield return MenuGroup.Of(home);
        yield return MenuGroup.Of(Work);
        var startsOften = StartsCasesOften(viewer);
        if (context.Uses(definition => startsOften || StartPermissions.MayStart(definition, context)))
            yield return MenuGroup.Of(NewCase);

        var papers = OnlyIf(viewer.ManagesPapers(), Papers);
        var campaigns = OnlyIf(context.Uses(LaunchesCampaign), Campaigns);
        yield return new("folder-open", new("Theo dõi", "Monitoring"), [Cases, .. campaigns, Deadlines, .. papers]);
        var meetings = OnlyIf(context.UsesFeed(FigureFeed.RegularMeetings), Meetings);
        var ratings = OnlyIf(context.Uses(definition => definition.Topic == Topic.Ratings), Ratings);
        // a leader who also leads a cell finds the cell here
        yield return new(
            "users",
            new("Tổ chức đảng", "The Party"),
            [.. homes.Skip(1), Members, .. OnlyIf(myUnit.Address != myCell.Address, myUnit), .. meetings, .. ratings]
        );
        var reports = viewer.Posts.Any(post => ReportingUnits.Reports(post.Organisation, directory, viewer.Today));
        yield return new("chart-column", new("Thống kê", "Statistics"), [.. OnlyIf(reports, Forms), .. FigureEntries]);
        yield return MenuGroup.Of(Guide);

        var settings = viewer.HasAdministratorPost ? AdministratorEntries : OnlyIf(viewer.MayEditRules(), Rules);
        var approvals = OnlyIf(viewer.IsApprover || viewer.HasAdministratorPost || viewer.MayEditRules(), Approvals);
        yield return new("wrench", new("Quản trị", "Administration"), [.. settings, .. approvals]);
    }

    private static bool LaunchesCampaign(Definition definition) =>
        definition.Nodes.Values.Any(node => node.Campaign is not null);

    private static MenuEntry[] OnlyIf(bool isShown, MenuEntry entry) => isShown ? [entry] : [];

    private static bool StartsCasesOften(Viewer viewer) =>
        viewer.HoldsAny([Roles.CellSecretary, Roles.OrganisationOfficer, Roles.ProvincialOrganisationOfficer]);

    private static MenuEntry[] BarOf(Viewer viewer, MenuEntry[] entries)
    {
        var first = entries[0];
        if (viewer.HasAdministratorPost)
            return [Work, Cases, Users, FailedCases];
        if (first == Work)
            return [Work, Cases, entries.Contains(Papers) ? Papers : Members, Deadlines];
        var last = first == Overview && entries.Contains(Campaigns) ? Campaigns : Members;
        return [first, Work, StartsCasesOften(viewer) && entries.Contains(NewCase) ? NewCase : Cases, last];
    }
}
