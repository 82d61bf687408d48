using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Home;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Portal.Frame;

/// <summary>The menu of one viewer. Search finds the pages that it leaves out.</summary>
/// <param name="Entries">the first is the viewer's home page</param>
public sealed record ViewerMenu(IReadOnlyList<MenuEntry> Entries)
{
    private const int MaxEntries = 8;
    private const int PlacesInBar = 5;

    private static readonly MenuEntry Dashboard = new("/", "layout-dashboard", "Bảng tình hình", "Dashboard");
    private static readonly MenuEntry Work = new("/work", "inbox", "Việc của tôi", "My tasks", "/work-items");
    private static readonly MenuEntry NewCase = new("/cases/start", "plus", "Lập hồ sơ", "New case");
    private static readonly MenuEntry Cases = new("/cases", "folder-open", "Hồ sơ", "Cases");
    private static readonly MenuEntry Campaigns = new("/campaigns", "flag", "Đợt công tác", "Campaigns");
    private static readonly MenuEntry Members = new("/members", "users", "Đảng viên", "Members");
    private static readonly MenuEntry Papers = new("/papers", "stamp", "Sổ văn bản", "Paper register");
    private static readonly MenuEntry Reports = new(
        "/figures",
        "chart-column",
        "Báo cáo",
        "Reports",
        "/statistics",
        "/ratings",
        "/year"
    );
    private static readonly MenuEntry Rules = new("/rules", "scale", "Quy định", "Rules", "/regulations");
    private static readonly MenuEntry Administration = new(
        "/administration/begin",
        "wrench",
        "Quản trị",
        "Administration",
        ["/administration", "/designer", "/rules", "/regulations"]
    );

    /// <summary>
    /// A menu that is too long drops these entries, in this order. My tasks, Cases and the unit's page link to them.
    /// </summary>
    private static readonly MenuEntry[] DroppableEntries = [Campaigns, NewCase, Papers];

    /// <summary>The entries of a phone's bottom bar. If not all fit, its last place opens the rest.</summary>
    public IEnumerable<MenuEntry> Bar => Entries.Count <= PlacesInBar ? Entries : Entries.Take(PlacesInBar - 1);

    public static ViewerMenu Build(ViewContext context)
    {
        MenuEntry[] entries = [.. EntriesOf(context)];
        var dropped = DroppableEntries.Intersect(entries).Take(entries.Length - MaxEntries);
        return new([.. entries.Except(dropped)]);
    }

    /// <summary>
    /// Returns the menu entry of a page. If several entries cover it, the one with the longest address wins.
    /// </summary>
    public MenuEntry? EntryOf(string path) =>
        Entries.Where(entry => entry.Covers(path)).MaxBy(entry => entry.Address.Length);

    private static IEnumerable<MenuEntry> EntriesOf(ViewContext context)
    {
        var viewer = context.Viewer;
        if (viewer.Posts.IsEmpty && !viewer.HasAdministratorPost)
            return [Work, Cases, new($"/members/{viewer.Person}", "user", "Về tôi", "About me")];

        var cell = MyCellQueries.CellOf(viewer);
        var committee = viewer
            .Posts.Where(post => post.Organisation != cell)
            .OrderBy(post => post.Path.Length)
            .Select(post => (OrganisationId?)post.Organisation)
            .FirstOrDefault();
        var hasDashboard = HomeQueries.IsAvailableTo(viewer, context.Organisations);
        var myCell = cell is null ? null : new MenuEntry($"/organisations/{cell}", "house", "Chi bộ", "My cell");
        var isAboveCells = committee is not null;
        // a clerk has no dashboard, and uses the paper register most
        var papers = isAboveCells && viewer.ManagesPapers() ? Papers : null;
        MenuEntry?[] entries =
        [
            hasDashboard ? Dashboard : myCell,
            Work,
            StartsCasesOften(context) ? NewCase : null,
            Cases,
            viewer.HasAdministratorPost ? Administration : null,
            hasDashboard ? null : papers,
            isAboveCells && context.Uses(procedure => procedure.LaunchesCampaign()) ? Campaigns : null,
            hasDashboard ? myCell : null,
            isAboveCells ? new($"/organisations/{committee}", "network", "Đơn vị", "My unit") : null,
            Members,
            hasDashboard ? papers : null,
            isAboveCells ? Reports : null,
            !viewer.HasAdministratorPost && viewer.MayEditRules() ? Rules : null,
        ];
        return entries.OfType<MenuEntry>();
    }

    private static bool StartsCasesOften(ViewContext context) =>
        context.Viewer.HoldsAny([Roles.CellSecretary, Roles.OrganisationOfficer, Roles.ProvincialOrganisationOfficer])
        && context.Uses(_ => true);
}
