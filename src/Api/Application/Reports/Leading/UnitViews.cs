using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>A text that begins with a number, and the address of the list that the number counts.</summary>
public sealed record CountLink(string Words, string? Address);

/// <param name="Number">"24/28", "3", "chưa có"</param>
/// <param name="Note">which part it covers, or the source of a typed number</param>
/// <param name="Address">the list that it counts; null: there is none</param>
public sealed record UnitFigureView(
    string Id,
    string Name,
    string Number,
    string? Percent,
    string? Note,
    string? Address
)
{
    public long? N { get; init; }

    public long? Of { get; init; }

    internal static UnitFigureView From(UnitFigure figure, ViewContext context) =>
        new(
            figure.Id,
            context.Say(figure.Name),
            context.Say(figure.Number.Words),
            figure.Number.PercentIn(context.Language),
            figure.Note?.In(context.Language),
            figure.Number.IsKnown ? figure.Address : null
        )
        {
            N = figure.Number.N,
            Of = figure.Number.Of,
        };
}

/// <param name="Verdict">"Thiếu 6 người so với chỉ tiêu"; null without a target, and where the number is incomplete</param>
public sealed record EndedYearView(UnitFigureView Result, string? Verdict);

/// <summary>A target of the year with its pace.</summary>
/// <param name="Before">the same days of last year</param>
/// <param name="Verdict">"Chậm 9 người so với tiến độ"</param>
public sealed record TargetView(
    UnitFigureView Now,
    UnitFigureView Before,
    UnitFigureView LastYear,
    string Verdict,
    DateOnly Today
)
{
    /// <summary>
    /// The status against the plan. In the first weeks of a year, it is the status of last year's result.
    /// </summary>
    public Signal Signal { get; init; }

    /// <summary>How last year ended. Null after the first weeks of a year.</summary>
    public EndedYearView? YearEnded { get; init; }

    /// <summary>The number planned up to today; null without a target.</summary>
    public long? Planned { get; init; }

    /// <summary>
    /// The expected total on 31 December at the current pace; null where the register does not know the pace.
    /// </summary>
    public long? Forecast { get; init; }

    /// <summary>How the plan and the forecast are calculated.</summary>
    public string Method { get; init; } = "";

    /// <summary>The running total at the end of each month that is over.</summary>
    public IReadOnlyList<int> Months { get; init; } = [];

    /// <summary>The same totals for last year.</summary>
    public IReadOnlyList<int> MonthsBefore { get; init; } = [];
}

/// <param name="Delays">why it is not on schedule; empty when it is</param>
public sealed record RunningCampaignView(
    string Name,
    string Address,
    UnitFigureView Done,
    IReadOnlyList<CountLink> Delays
);

public sealed record UnitAttentionView(OrganisationReference Unit, IReadOnlyList<CountLink> Reasons);

/// <summary>What a leader's dashboard and a unit's page have in common.</summary>
public sealed record OverviewView
{
    /// <summary>When it was counted.</summary>
    public required DateTimeOffset At { get; init; }

    public required IReadOnlyList<TargetView> Targets { get; init; }

    /// <summary>The late ones first.</summary>
    public required IReadOnlyList<RunningCampaignView> Campaigns { get; init; }

    /// <summary>The units directly below that need attention most.</summary>
    public required IReadOnlyList<UnitAttentionView> Attention { get; init; }

    /// <summary>How many more units need attention.</summary>
    public required int MoreAttention { get; init; }

    public required int UnitsBelow { get; init; }

    public required UnitFigureView Late { get; init; }

    /// <summary>The assignees with the most overdue tasks.</summary>
    public required IReadOnlyList<LateHolderView> Holders { get; init; }
}

/// <param name="Above">the parent's figure; null if the viewer does not see the parent</param>
/// <param name="Rank">"3/28" among the units with the same parent, the best first</param>
public sealed record ComparedFigureView(UnitFigureView Own, UnitFigureView? Above, string? Rank);

public sealed record UnitMonthView(DateOnly Start, UnitFigureView Met, UnitFigureView Admitted);

/// <summary>The page of a commune, a committee or a cell.</summary>
/// <param name="Above">its parent; null where the viewer does not see it</param>
public sealed record UnitPageView(
    OrganisationReference Unit,
    OrganisationReference? Above,
    OverviewView Overview,
    IReadOnlyList<ComparedFigureView> Figures,
    IReadOnlyList<UnitMonthView> Months
)
{
    /// <summary>The step at which most work is late.</summary>
    public CountLink? Bottleneck { get; init; }

    /// <summary>Says that it was merged or dissolved.</summary>
    public string? Ended { get; init; }
}

/// <param name="Ended">says that it was merged or dissolved</param>
public sealed record UnitRowView(OrganisationReference Unit, string? Ended, IReadOnlyList<UnitFigureView> Figures);

/// <summary>A step with the number of its overdue tasks, and the address of their list.</summary>
public sealed record OverdueStepView(string Name, int Count, string Address);
