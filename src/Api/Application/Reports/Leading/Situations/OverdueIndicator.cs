using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>The tasks that are overdue today. Earlier counts come only from the weekly briefs.</summary>
/// <param name="monthEnds">the figures of the last brief of each month</param>
internal sealed class OverdueIndicator(Overview top, ProcedureUse procedureUse, IReadOnlyList<WeekFigures> monthEnds)
    : Indicator(top)
{
    public override Text NameInSentence => new("việc quá hạn", "overdue tasks");

    public override HeatColumnView Column =>
        new(
            UnitFigure.Late,
            Context.Say("Việc quá hạn", "Overdue tasks"),
            Context.Say("Quá hạn", "Overdue"),
            Context.Say("hôm nay", "today"),
            Context.Say(
                $"Kém từ {Thresholds.LatePoor} việc; đơn vị lớn thì tính trên mỗi trăm chi bộ. "
                    + $"Cần để ý từ {Thresholds.LateWatch} việc, hoặc khi có việc quá hạn {Thresholds.LateWatchDays} ngày làm việc "
                    + $"(đảng bộ: từ {Thresholds.WatchLeast} việc). Không tính việc đang chờ cấp trên.",
                $"Behind: {Thresholds.LatePoor} or more overdue tasks (per 100 cells in a large unit). At "
                    + $"risk: {Thresholds.LateWatch} or more, or any task "
                    + $"{Plural.Format(Thresholds.LateWatchDays, "working day")} overdue (for a committee, at least "
                    + $"{Plural.Format(Thresholds.WatchLeast, "task")}). Tasks waiting at a higher level are not "
                    + "counted."
            )
        );

    public override Judgement Judge(OrganisationId unit)
    {
        if (Top.Late.WaitingIn(unit) is not { } overdue)
            return new(procedureUse.IsAnyInUseWithin(unit, Context.Today) ? Signal.Fine : Signal.NotInUse);
        var count = overdue.Items.Count;
        var signal = Thresholds.JudgeLate(count, overdue.Days, Context.CellsIn(unit));
        return new(signal, Gap: count);
    }

    public override UnitFigure FigureOf(OrganisationId unit) => (Top with { Unit = unit }).HeldLateFigure;

    public override IEnumerable<double?> MonthlyValuesOf(OrganisationId unit)
    {
        var now = FigureOf(unit);
        var key = unit == Top.Unit ? WeekKeys.Create(now) : WeekKeys.ForOverdueAt(unit);
        foreach (var month in Top.Metrics.Meetings.Months.SkipLast(1))
            yield return monthEnds.FirstOrDefault(week => month.Contains(week.Day))?.Numbers.GetValueOrDefault(key);
        yield return now.Number.N;
    }

    /// <summary>
    /// Whether other news lines already cover most overdue tasks. A line about the total would then repeat them.
    /// </summary>
    public bool IsReportedElsewhere(Func<OrganisationId, string, bool> isInNews)
    {
        var alreadyReported = Top
            .Below.Where(child => isInNews(child.Unit, UnitFigure.Late))
            .SelectMany(child => Top.Late.WaitingIn(child.Unit)!.Items);
        var all = Top.Late.WaitingIn(Top.Unit)?.Items ?? [];
        return 2 * alreadyReported.Union(all.Where(item => item.IsStatutory)).Count() > all.Count;
    }

    protected override long? CountInLowerUnit(UnitProblem problem, OrganisationId unit) =>
        Top.Late.Count(new(unit) { WhereHeld = true });

    protected override UnitProblem Describe(OrganisationId unit, Signal signal)
    {
        var overdue = Top.Late.WaitingIn(unit)!;
        var count = FormatNumber(overdue.Items.Count);
        return new(
            UnitFigure.Late,
            signal,
            Context.Say(
                $"{count} việc quá hạn, lâu nhất {overdue.Days} ngày làm việc",
                $"{Plural.Format(overdue.Items.Count, "overdue task")} (longest delay: {Plural.Format(overdue.Days, "working day")})"
            ),
            OverdueWords.DescribeCause(overdue, Top.Late, Context),
            Context.Say("Xem ai giữ", "View assignees"),
            overdue.Filter.Address
        );
    }
}
