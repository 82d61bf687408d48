using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Leading.Duties;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>
/// The page of a unit and its lists. Each query returns null for a unit that the viewer does not see.
/// </summary>
[Singleton]
public sealed class UnitQueries(
    UnitMetricsReader metricsReader,
    DutyStatusReader duties,
    OverdueQueries late,
    CampaignQueries campaigns,
    RequestLoad requests,
    ViewContexts views
)
{
    private const int MaxLines = 5;
    private const int PageSize = 50;

    private static readonly PageCache<OrganisationId, Overview> OverviewsOfPage = new();

    public async Task<UnitPageView?> PageAsync(Viewer viewer, int id, Language language)
    {
        var context = views.Context(viewer, language);
        if (FigureQueries.UnitOf(viewer, id, context) is not { } unit)
            return null;
        var tree = context.Organisations;
        var parent = tree.ParentAt(unit, context.Today);
        var parentOverview =
            parent is { } parentUnit && viewer.Sees(tree.PathPrefixAt(parentUnit, context.Today))
                ? await OverviewAsync(parentUnit, context)
                : null;
        var overview = parentOverview is null
            ? await OverviewAsync(unit, context)
            : parentOverview with
            {
                Unit = unit,
            };
        return new(
            context.Organisation(unit),
            parentOverview is null ? null : context.Organisation(parentOverview.Unit),
            await ViewAsync(overview, await campaigns.RunningAsync(unit)),
            CompareWithParent(overview, parentOverview),
            Months(overview)
        )
        {
            Bottleneck = overview.Bottleneck(),
            Ended = overview.EndedNote(),
        };
    }

    /// <summary>The unit itself, then each unit directly below it.</summary>
    /// <param name="sort">the figure whose worst units come first</param>
    public async Task<IReadOnlyList<UnitRowView>?> TableAsync(Viewer viewer, int id, string sort, Language language)
    {
        var context = views.Context(viewer, language);
        if (FigureQueries.UnitOf(viewer, id, context) is not { } unit)
            return null;
        var top = await OverviewAsync(unit, context);
        var requestsOf = await requests.ReadAsync(unit, context);
        var below = top.Below.OrderBy(child =>
            FiguresOf(child).FirstOrDefault(figure => figure.Id == sort)?.Score ?? decimal.MaxValue
        );
        return
        [
            .. below
                .Prepend(top)
                .Select(row => new UnitRowView(
                    context.Organisation(row.Unit),
                    row.EndedNote(),
                    [.. FiguresOf(row).Select(row.ToView)]
                )),
        ];

        IEnumerable<UnitFigure> FiguresOf(Overview row) => row.Figures.Concat(requestsOf(row.Unit));
    }

    public async Task<FigureListView?> ListAsync(Viewer viewer, UnitListQuery query, Language language)
    {
        var context = views.Context(viewer, language);
        if (FigureQueries.UnitOf(viewer, query.Unit, context) is not { } unit)
            return null;
        var metrics = await metricsReader.ReadAsync(unit);
        var month = metrics.Meetings.Months.FirstOrDefault(period => period.Id == query.Month);
        return query.Figure switch
        {
            UnitFigure.Paused => ToListView(metrics.Find(unit, query.Figure), metrics.Meetings.Paused(unit)),
            UnitFigure.NoSecretary => ToListView(metrics.Find(unit, query.Figure), metrics.WithoutSecretary(unit)),
            UnitFigure.Met when month is not null => ToListView(
                metrics.Meetings.Met(unit, month),
                metrics
                    .Meetings.Owed(unit, month)
                    .Where(meeting => meeting.IsHeld != query.Missing)
                    .Select(meeting => UnitPaths.Last(meeting.CellPath))
            ),
            UnitFigure.NotMet when month is not null => ToListView(
                metrics.Meetings.NotMetFigure(unit, month),
                metrics.Meetings.NotMet(unit, month)
            ),
            UnitFigure.Lapsed when await LapsedAsync() is { } lapsed => ToListView(lapsed.Figure, lapsed.Organisations),
            _ => null,
        };

        async Task<LapsedDuty?> LapsedAsync() => (await duties.ReadAsync(unit)).Lapses.Find(unit, query.Duty);

        FigureListView ToListView(UnitFigure figure, IEnumerable<OrganisationId> rows)
        {
            var tree = context.Organisations;
            var (page, next) = OrganisationQueries.PageAfter(
                rows.Order(TreePosition.OrderIn(tree, context.Today)),
                query.Cursor,
                PageSize,
                tree,
                context.Today
            );
            var (count, whole) = figure.Number;
            return new(
                query.Figure,
                context.Say(figure.Name),
                context.Organisation(unit),
                Period: "",
                Count: (int)(count ?? 0),
                Missing: (int?)(whole - count),
                ShowsMissing: query.Missing,
                [.. page.Select(RowOf)],
                next
            )
            {
                Head = new(
                    context.Say("Tổ chức", "Organisation"),
                    context.Say("Trực thuộc", "Parent organisation"),
                    context.Say("Người phụ trách", "Led by")
                ),
            };
        }

        FigureRowView RowOf(OrganisationId id)
        {
            var organisation = context.Organisation(id);
            var parent = context.Organisations.ParentAt(id, context.Today);
            var place = parent is { } committee ? context.Organisation(committee).Name : "";
            return new(Person: null, organisation.Name, organisation, place, On: null)
            {
                Said = NoteOn(id),
                Address = $"/organisations/{id}",
            };
        }

        string NoteOn(OrganisationId row)
        {
            var isOfMeetings = query.Figure is UnitFigure.Met or UnitFigure.NotMet or UnitFigure.Paused;
            var since = isOfMeetings ? metrics.Meetings.NotMetSince(row) : null;
            var head = context.LeadersOf(row).FirstOrDefault();
            return SituationWords.JoinNonEmpty(
                head is null ? null : $"{head.Name}, {context.RoleInSentence(head.Role)}",
                since is null
                    ? null
                    : context.Say($"chưa ghi nhận họp từ {since.Name.Vi}", $"no meeting recorded since {since.Name.En}")
            );
        }
    }

    internal async Task<Overview> OverviewAsync(OrganisationId unit, ViewContext context) =>
        await OverviewsOfPage.GetAsync(unit, async () =>
        {
            // read the overdue tasks first: the meeting figures need them too, and then get them from the page's cache
            var overdue = await late.ReadAsync(unit);
            return new Overview(unit, await metricsReader.ReadAsync(unit), overdue, context);
        }) with
        {
            Context = context,
        };

    internal async Task<OverviewView> ViewAsync(Overview overview, IEnumerable<CampaignListView> running)
    {
        var filter = new OverdueFilter(overview.Unit);
        var assignees = AssigneeTasks.Group(overview.Late.List(filter)).Take(MaxLines);
        return new()
        {
            At = overview.Context.Now.InVietnam,
            Targets = [TargetViews.Build(overview)],
            Campaigns = overview.Campaigns(running),
            Attention = [.. overview.Attention().Take(MaxLines)],
            MoreAttention = Math.Max(0, overview.NeedingAttention().Length - MaxLines),
            UnitsBelow = overview.Below.Count(),
            Late = overview.ToView(overview.LateFigure),
            Holders = await late.AssigneesAsync([.. assignees], filter, overview.Late, overview.Context),
        };
    }

    private static ComparedFigureView[] CompareWithParent(Overview overview, Overview? parentOverview)
    {
        var parentFigures = parentOverview?.Figures.ToDictionary(figure => figure.Id, overview.ToView);
        var siblingScores = (parentOverview?.Below ?? [])
            .Where(sibling => sibling.Exists)
            .SelectMany(sibling => sibling.Figures)
            .ToLookup(figure => figure.Id, figure => figure.Score);
        return
        [
            .. overview.Figures.Select(figure => new ComparedFigureView(
                overview.ToView(figure),
                parentFigures?[figure.Id],
                RankOf(figure)
            )),
        ];

        // where all are equal, a rank says nothing
        string? RankOf(UnitFigure figure)
        {
            decimal[] scores = [.. siblingScores[figure.Id].OfType<decimal>()];
            var isRanked = overview.Exists && figure.Score is not null && scores.Any(score => score != figure.Score);
            return isRanked ? $"{1 + scores.Count(score => score > figure.Score)}/{scores.Length}" : null;
        }
    }

    private static UnitMonthView[] Months(Overview overview)
    {
        var (unit, metrics, _, context) = overview;
        DateOnly[] ceremonies = [.. metrics.Admissions(unit, new(metrics.Meetings.Months[0].Start, context.Today))];
        return
        [
            .. from month in metrics.Meetings.Months
            let days = new FigurePeriod(month.Start, month.End)
            let admitted = metrics.Admitted(unit, days, ceremonies.Count(days.Covers))
            select new UnitMonthView(
                month.Start,
                overview.ToView(metrics.Meetings.Met(unit, month)),
                overview.ToView(admitted)
            ),
        ];
    }
}

/// <param name="Month">"2026-05", for the cells that met</param>
/// <param name="Missing">the cells that did not meet</param>
public sealed record UnitListQuery(int? Unit, string Figure, string? Month, bool Missing, string? Cursor)
{
    /// <summary>"procedure/2026-Q1": the procedure and the period, for a duty that lapsed.</summary>
    public string? Duty { get; init; }
}
