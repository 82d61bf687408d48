using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Home;

/// <summary>One of the few figures of the dashboard.</summary>
/// <param name="Number">"787", "20/3.494"</param>
/// <param name="Words">what it is, after the number: "kết nạp năm nay, 43,72 % của 1.800"</param>
/// <param name="Beside">the line below it; null if there is none</param>
/// <param name="Address">the list behind it</param>
public sealed record HomeFigure(string Id, string Number, string Words, string? Beside, string Address);

/// <summary>A unit with overdue tasks below it.</summary>
/// <param name="Holder">the main assignee, with their post and number of tasks</param>
/// <param name="Days">by how many working days the oldest item is late</param>
public sealed record LateUnitView(OrganisationReference Unit, string Holder, int Days, int Late, string Address);

/// <summary>A leader's dashboard: their own tasks, key figures, and who has overdue tasks.</summary>
/// <param name="Work">the leader's most urgent tasks</param>
/// <param name="MoreWork">how many more tasks the leader has</param>
public sealed record HomeView(
    OrganisationReference Unit,
    DateTimeOffset At,
    IReadOnlyList<HomeFigure> Figures,
    IReadOnlyList<InboxRowView> Work,
    int MoreWork,
    IReadOnlyList<LateUnitView> Late,
    int MoreLate
)
{
    /// <summary>Targets, campaigns, units and assignees.</summary>
    public required OverviewView Overview { get; init; }

    /// <summary>The problems and the status of each unit.</summary>
    public required SituationView Situation { get; init; }
}

/// <param name="Unit">null: the committee that the viewer leads</param>
/// <param name="Table">null: only the weakest of the units below</param>
public sealed record DashboardQuery(int? Unit = null, HeatFilter? Table = null)
{
    /// <summary>The tasks of a shared sheet are one row.</summary>
    public bool GroupsSheets { get; init; }
}

/// <summary>The dashboard of any unit, as its page shows it.</summary>
/// <param name="IsLed">the viewer leads the unit, and so can act on its news</param>
public sealed record DashboardView(HomeView Home, bool IsLed)
{
    /// <summary>The units below; null while the register is being read.</summary>
    public HeatTableView? Table { get; init; }

    /// <summary>The leader's shared sheets, if the query asks for them. Their tasks are then not among the others.</summary>
    public IReadOnlyList<InboxSheetView> Sheets { get; init; } = [];

    /// <summary>The steps with most overdue tasks.</summary>
    public IReadOnlyList<OverdueStepView> OverdueSteps { get; init; } = [];
}

/// <summary>Builds a leader's dashboard. From restricted cases it shows only the leader's own work.</summary>
[Singleton]
public sealed class HomeQueries(InboxQueries inbox, UnitQueries units, SituationQueries situations, ViewContexts views)
{
    private const int MaxWork = 5,
        MaxSteps = 5,
        MaxUnits = 10,
        MaxScanned = 100;

    /// <summary>Whether the viewer gets this dashboard, as the leader of an organisation that has others below it.</summary>
    public static bool IsAvailableTo(Viewer viewer, OrganisationDirectory tree) =>
        Leadership.CommitteeOf(viewer, tree) is not null;

    /// <returns>null if the viewer leads no organisation that has others below it</returns>
    public async Task<HomeView?> FindAsync(Viewer viewer, Language language, CancellationToken cancel = default) =>
        (await DashboardAsync(viewer, new(), language, cancel))?.Home;

    /// <returns>null if the viewer does not see the unit, or asks for none and leads no committee</returns>
    public async Task<DashboardView?> DashboardAsync(
        Viewer viewer,
        DashboardQuery query,
        Language language,
        CancellationToken cancel
    )
    {
        var context = views.Context(viewer, language);
        var wanted = query.Unit is null
            ? Leadership.CommitteeOf(viewer, context.Organisations)
            : FigureQueries.UnitOf(viewer, query.Unit, context);
        if (wanted is not { } unit)
            return null;
        var inboxTask = inbox.InboxAsync(
            viewer,
            new InboxQuery(InboxQueries.Mine, Size: MaxScanned) { WithQueue = true, Sheets = query.GroupsSheets },
            language,
            withAssignees: false
        );
        var situation = await situations.ReadAsync(unit, context);
        var work = await inboxTask;
        var overview = situation.Top;
        var overviewView = await units.ViewAsync(overview, situation.Campaigns);
        var late = overview.Late.Below(unit);

        HomeFigure?[] headlines =
        [
            HomeFigures.Work(work, context),
            HomeFigures.Late(late, unit, context),
            HomeFigures.Admitted(overviewView.Targets[0], context),
            HomeFigures.Campaign(overviewView),
            HomeFigures.Meetings(overview),
        ];
        var home = new HomeView(
            Unit: context.Organisation(unit),
            At: overviewView.At,
            Figures: [.. headlines.OfType<HomeFigure>()],
            Work: [.. work.Items.Take(MaxWork)],
            MoreWork: Math.Max(0, work.Total - MaxWork),
            Late:
            [
                .. late.OrderByDescending(group => group.Days).Take(MaxUnits).Select(group => LineOf(group, context)),
            ],
            MoreLate: Math.Max(0, late.Length - MaxUnits)
        )
        {
            Overview = overviewView,
            Situation = situation.View(viewer.Person),
        };
        return new(home, context.Leads(unit))
        {
            Table = query.Table is { } filter ? situation.Heat.Table(filter) : home.Situation.Heat,
            Sheets = work.Sheets,
            OverdueSteps = [.. overview.OverdueSteps().Take(MaxSteps)],
        };
    }

    private static LateUnitView LineOf(OverdueGroup group, ViewContext context)
    {
        var assignee = group.MainAssignee is { } main
            ? $"{main.Assignee.Name}, {context.RoleInSentence(main.Assignee.Role)} ({main.Items.Count}/{group.Items.Count})"
            : "";
        return new(
            context.Organisation(group.Filter.Unit),
            assignee,
            group.Days,
            group.Items.Count,
            group.Filter.Address
        );
    }
}
