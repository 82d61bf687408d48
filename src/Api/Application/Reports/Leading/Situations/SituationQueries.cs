using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>
/// Reads a <see cref="CommitteeStatus"/>. The public queries return null for a unit that the viewer does not see.
/// </summary>
[Singleton]
public sealed class SituationQueries(
    UnitQueries units,
    UnitMetricsReader metrics,
    DutyStatusReader duties,
    CampaignQueries campaigns,
    FollowedUpTaskStore followUpStore,
    WeekFigureStore weeks,
    ViewContexts views
)
{
    /// <summary>How the unit and its weakest subordinate units are doing.</summary>
    public async Task<HeatTableView?> TableAsync(Viewer viewer, int id, Language language)
    {
        var context = views.Context(viewer, language);
        return FigureQueries.UnitOf(viewer, id, context) is { } unit
            ? (await ReadAsync(unit, context)).Heat.Weakest()
            : null;
    }

    public async Task<FollowUpListView?> FollowUpListAsync(Viewer viewer, int id, Language language)
    {
        var context = views.Context(viewer, language);
        if (FigureQueries.UnitOf(viewer, id, context) is not { } unit)
            return null;
        var results = new FollowUpResults(await FollowUpsAsync(unit, context, metrics.Thresholds), context);
        return new(context.Organisation(unit), results.TallyOf(unit), [.. results.PeopleOf(unit)]);
    }

    internal async Task<CommitteeStatus> ReadAsync(OrganisationId unit, ViewContext context)
    {
        var thresholds = metrics.Thresholds;
        var dutiesTask = duties.ReadAsync(unit);
        var campaignsTask = campaigns.RunningAsync(unit);
        var followUpsTask = FollowUpsAsync(unit, context, thresholds);
        var top = await units.OverviewAsync(unit, context);
        var dutyStatus = await dutiesTask;
        var running = await campaignsTask;
        return new()
        {
            Top = top,
            Duties = dutyStatus,
            Unlaunched = await duties.UnlaunchedAsync(unit, dutyStatus.Use, thresholds),
            FollowUps = new(await followUpsTask, context),
            Campaigns = running,
            Campaign = await CampaignAsync(top, running),
            MonthEnds = await weeks.MonthEndsAsync(unit, top.Metrics.Meetings.Months[0].Start),
        };
    }

    /// <summary>For emails. It counts the province once for all these committees.</summary>
    internal async Task<List<CommitteeStatus>> ReadAsync(IEnumerable<OrganisationId> committees, OverdueTasks late)
    {
        var province = views.Context(views.ProvinceReader(), Language.Vietnamese);
        var root = province.Organisations.Root;
        var figures = await metrics.ReadAsync(root);
        var dutyStatus = await duties.ReadAsync(root);
        var followUps = new FollowUpResults(await FollowUpsAsync(root, province, figures.Thresholds), province);
        var situations = new List<CommitteeStatus>();
        foreach (var unit in committees)
        {
            var top = new Overview(unit, figures, late, views.Context(views.ReaderOf(unit), Language.Vietnamese));
            var running = await campaigns.RunningAsync(unit);
            situations.Add(
                new()
                {
                    Top = top,
                    Duties = dutyStatus,
                    Unlaunched = await duties.UnlaunchedAsync(unit, dutyStatus.Use, figures.Thresholds),
                    FollowUps = followUps,
                    Campaigns = running,
                    Campaign = await CampaignAsync(top, running),
                    MonthEnds = [],
                }
            );
        }
        return situations;
    }

    private async Task<List<FollowedUpTask>> FollowUpsAsync(
        OrganisationId unit,
        ViewContext context,
        Thresholds thresholds
    )
    {
        var tree = context.Organisations;
        var since = context.Today.AddDays(-thresholds.FollowUpDays);
        var taskFollowUps = await followUpStore.WithinAsync(
            tree.PathPrefixAt(unit, context.Today),
            since,
            context.Today
        );
        var figureFollowUps =
            from sent in await followUpStore.ListForFiguresAsync(since)
            let place = new OrganisationId(sent.Urging.Figures[0].Unit)
            where tree.Find(place) is not null
            select new FollowedUpTask(sent.Urging, sent.Name, tree.PathAt(place, context.Today), IsOpen: true);
        return [.. taskFollowUps, .. figureFollowUps];
    }

    private async Task<CampaignIndicator?> CampaignAsync(Overview top, IEnumerable<CampaignListView> running) =>
        running.MaxBy(campaign => campaign.Late) is { } campaign
            ? new(top, campaign, await campaigns.CountByChildUnitAsync(top.Unit, campaign))
            : null;
}
