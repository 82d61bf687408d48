using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>
/// One unit's figures with their display texts, for the dashboard, the unit page and the weekly brief.
/// </summary>
internal sealed record Overview(OrganisationId Unit, UnitMetrics Metrics, OverdueTasks Late, ViewContext Context)
{
    /// <summary>
    /// A merged or dissolved unit stays in this lookup for a year, because its results still count in its parent's
    /// figures.
    /// </summary>
    private static readonly DirectoryCache<OrganisationId, ILookup<OrganisationId?, OrganisationId>> ChildrenByParent =
        new(
            (tree, day, _) =>
                tree
                    .All.Where(unit => Enumerable.Range(0, 13).Any(months => unit.Exists(day.AddMonths(-months))))
                    .Select(unit => unit.Id)
                    .Order(TreePosition.OrderIn(tree, day))
                    .ToLookup(id => tree.ParentAt(id, day))
        );

    public bool Exists => Tree.Get(Unit).Exists(Context.Today);

    public IEnumerable<Overview> Below =>
        ChildrenByParent.Get(Tree, Context.Today, Tree.Root)[Unit].Select(child => this with { Unit = child });

    public UnitFigure LateFigure =>
        new(
            UnitFigure.Late,
            new("Việc quá hạn", "Overdue tasks"),
            new(Late.Count(new(Unit))),
            new OverdueFilter(Unit).Address
        )
        {
            Note = Late.Count(new(Unit) { HeldAbove = true }) is > 0 and var above
                ? new Text($"{above} việc đang chờ cấp trên", $"{above} waiting at a higher level")
                : null,
        };

    /// <summary>The overdue tasks that the unit is responsible for.</summary>
    public UnitFigure HeldLateFigure
    {
        get
        {
            var held = new OverdueFilter(Unit) { WhereHeld = true };
            return LateFigure with { Number = new(Late.Count(held)), Address = held.Address, Note = null };
        }
    }

    public IReadOnlyList<UnitFigure> Figures => [LateFigure, .. Metrics.List(Unit)];

    public TargetPace? Pace =>
        Metrics.Find(Unit, Figure.Admitted).Number is { N: { } done, Of: var target }
            ? new(done, target, Context.Today)
            : null;

    /// <summary>Whether it is too early in the year to assess units against this year's plan.</summary>
    public bool IsYearStart => Metrics.Thresholds.IsYearStart(Context.Today);

    public Signal PaceSignal =>
        IsYearStart || Pace is not { } pace || Metrics.Find(Unit, Figure.Admitted).IsPartial
            ? Signal.Unknown
            : Metrics.Thresholds.JudgePace(pace);

    public Signal LastYearSignal =>
        Metrics.AdmittedLastYear(Unit) is { IsPartial: false } result
            ? Metrics.Thresholds.JudgeResult(result.Number)
            : Signal.Unknown;

    private OrganisationDirectory Tree => Context.Organisations;

    public UnitFigureView ToView(UnitFigure figure) => UnitFigureView.From(figure, Context);

    /// <summary>
    /// Returns the units directly below that need attention. Those with more reasons come first, then those with more
    /// overdue tasks.
    /// </summary>
    public OrganisationId[] NeedingAttention() =>
        [
            .. from child in Below
            let reasons = child.AttentionReasons().Count()
            where reasons > 0
            orderby reasons descending, Late.Count(new(child.Unit)) descending
            select child.Unit,
        ];

    /// <summary>The units that need attention, with the reasons.</summary>
    public IEnumerable<UnitAttentionView> Attention() =>
        from child in NeedingAttention()
        select new UnitAttentionView(Context.Organisation(child), [.. (this with { Unit = child }).AttentionReasons()]);

    public RunningCampaignView[] Campaigns(IEnumerable<CampaignListView> running) =>
        [
            .. running
                .OrderByDescending(campaign => campaign.Late)
                .Select(CampaignOf)
                .OrderByDescending(campaign => campaign.Delays.Count > 0),
        ];

    /// <summary>A page of a campaign, narrowed to this unit.</summary>
    public string AddressOf(CampaignListView campaign, string page, string? show) =>
        Addresses.WithQuery(
            $"/campaigns/{campaign.Id}{page}",
            ("step", campaign.Step),
            ("unit", $"{Unit}"),
            ("show", show)
        );

    /// <summary>The steps at which tasks are overdue. The step with most tasks comes first.</summary>
    public IEnumerable<OverdueStepView> OverdueSteps() =>
        from step in Late.List(new(Unit)).GroupBy(OverdueFilter.StepOf)
        orderby step.Count() descending
        let filter = new OverdueFilter(Unit) { Step = step.Key }
        select new OverdueStepView(Context.Say(Late.StepName(step.First())), step.Count(), filter.Address);

    public CountLink? Bottleneck() =>
        OverdueSteps().FirstOrDefault() is { Count: > 1 } step
            ? Link(
                step.Count,
                new($"việc quá hạn dồn ở “{step.Name}”", $"tasks overdue at “{step.Name}”"),
                step.Address
            )
            : null;

    public string? EndedNote()
    {
        if (Exists)
            return null;
        return Tree.Get(Unit).Successor is { } successor
            ? Context.Say($"Đã sáp nhập vào {Tree.NameOf(successor)}", $"Merged into {Tree.LabelOf(successor).En}")
            : Context.Say("Không còn hoạt động", "No longer active");
    }

    private IEnumerable<CountLink> AttentionReasons()
    {
        if (HeldLateFigure is { Number.N: > 0 } late)
            yield return ReasonLink(late, "overdue task");
        if (!Exists)
            yield break;
        foreach (
            var figure in Metrics
                .List(Unit)
                .Where(figure => figure is { Id: UnitFigure.Paused or UnitFigure.NoSecretary, Number.N: > 0 })
        )
            yield return ReasonLink(
                figure,
                figure.Id == UnitFigure.Paused
                    ? "cell with no meeting recorded for two months"
                    : "organisation without a secretary"
            );
        if (PaceSignal >= Signal.Watch && Pace is { } pace)
        {
            var words = new Text(
                $"kết nạp, kế hoạch đến nay {pace.Planned}",
                $"admitted, against {Context.Number(pace.Planned ?? 0)} planned to date"
            );
            yield return Link(pace.Done, words, Metrics.Find(Unit, Figure.Admitted).Address);
        }
    }

    private CountLink ReasonLink(UnitFigure figure, string singular)
    {
        var count = figure.Number.N ?? 0;
        var english = Plural.Word(count, singular, figure.Name.En.ToLowerInvariant());
        return Link(count, new(figure.Name.Vi.ToLowerInvariant(), english), figure.Address);
    }

    private RunningCampaignView CampaignOf(CampaignListView campaign)
    {
        var lateWork = new OverdueFilter(Unit) { Case = new CaseId(Guid.Parse(campaign.Id)) };
        var lateItems = Late.Count(lateWork);
        var delays = new List<CountLink>();
        if (campaign.Late > 0)
            delays.Add(
                Link(
                    campaign.Late,
                    new("hồ sơ chậm mốc", $"{Plural.Word(campaign.Late, "case")} behind schedule"),
                    AddressOf(campaign, "/cases", "late")
                )
            );
        if (lateItems > 0)
            delays.Add(
                Link(lateItems, new("việc quá hạn", $"{Plural.Word(lateItems, "task")} overdue"), lateWork.Address)
            );
        var done = new UnitFigure(
            $"campaign/{campaign.Id}/{campaign.Step}",
            campaign.Names,
            new(campaign.Done, campaign.Scope),
            AddressOf(campaign, "/cases", "done")
        );
        return new(Context.Say(campaign.Names), AddressOf(campaign, "", null), ToView(done), delays);
    }

    private CountLink Link(long count, Text words, string? address) =>
        new($"{Context.Number(count)} {Context.Say(words)}", address);
}
