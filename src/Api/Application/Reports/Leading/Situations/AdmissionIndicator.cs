using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>
/// Compares admissions with the plan up to today. In the first weeks of a year, it shows last year's result instead.
/// </summary>
internal sealed class AdmissionIndicator(Overview top, ProcedureUse procedureUse) : Indicator(top)
{
    public override Text NameInSentence => new("kết nạp", "admissions");

    public override HeatColumnView Column =>
        new(
            Figure.Admitted,
            Context.Say("Kết nạp", "Admitted"),
            Top.IsYearStart
                ? Context.Say($"Kết nạp {LastYear}", $"Admitted in {LastYear}")
                : Context.Say("Kết nạp", "Admitted"),
            Top.IsYearStart
                ? Context.Say($"cả năm {LastYear}", $"all of {LastYear}")
                : Context.Say("so với kế hoạch đến nay", "against the plan to date"),
            Context.Say(Top.IsYearStart ? MethodOfLastYear : MethodOfPlan) + SmallGapExplanation
        );

    private DateOnly Today => Context.Today;
    private int LastYear => Today.Year - 1;

    private Text MethodOfLastYear =>
        new(
            $"Kém khi năm trước đạt dưới {Thresholds.PlanPoorPercent} % chỉ tiêu, cần để ý khi không đạt chỉ tiêu. "
                + $"Năm nay được đánh giá sau {Thresholds.YearStartDays} ngày đầu.",
            $"Behind: below {Thresholds.PlanPoorPercent}% of last year's target. At risk: target missed. This "
                + $"year is assessed after the first {Plural.Format(Thresholds.YearStartDays, "day")}."
        );

    private Text MethodOfPlan =>
        new(
            $"Kém khi dưới {Thresholds.PlanPoorPercent} % kế hoạch đến nay, cần để ý khi dưới {Thresholds.PlanWatchPercent} %. "
                + $"Chậm không quá {Thresholds.PlanGraceDays} ngày vẫn là ổn.",
            $"Behind: below {Thresholds.PlanPoorPercent}% of the plan to date. At risk: below "
                + $"{Thresholds.PlanWatchPercent}%. A delay of up to {Plural.Format(Thresholds.PlanGraceDays, "day")} "
                + "still counts as on track."
        );

    public override Judgement Judge(OrganisationId unit)
    {
        if (!procedureUse.FeedHasBegun(FigureFeed.Admissions, unit, Context.Today))
            return new(Signal.NotInUse);
        var overview = Top with { Unit = unit };
        return Judgement.Determine(
            Top.IsYearStart ? overview.LastYearSignal : overview.PaceSignal,
            FigureOf(unit).Number
        );
    }

    public override UnitFigure FigureOf(OrganisationId unit)
    {
        if (Top.IsYearStart)
            return Top.Metrics.AdmittedLastYear(unit);
        var admitted = Top.Metrics.Find(unit, Figure.Admitted);
        var planned = (Top with { Unit = unit }).Pace?.Planned;
        return admitted with { Number = new(admitted.Number.N, planned > 0 ? planned : null) };
    }

    public override IEnumerable<double?> MonthlyValuesOf(OrganisationId unit) => Top.Metrics.AdmittedByMonth(unit);

    private DateOnly? BehindSince(OrganisationId unit)
    {
        // a past year cannot still be behind, and a typed number has no admission dates
        if (Top.IsYearStart || FigureOf(unit).Address is null || (Top with { Unit = unit }).Pace is not { } pace)
            return null;
        var admittedOn = Top.Metrics.Admissions(unit, FigurePeriod.YearTo(Today)).CountBy(day => day).ToDictionary();
        DateOnly? since = null;
        while (pace.Behind > 0 && pace.Today.Year == Today.Year)
        {
            since = pace.Today;
            pace = pace with
            {
                Done = pace.Done - admittedOn.GetValueOrDefault(pace.Today),
                Today = pace.Today.AddDays(-1),
            };
        }
        return since;
    }

    protected override UnitProblem Describe(OrganisationId unit, Signal signal) =>
        Top.IsYearStart ? DescribeMissedYear(unit, signal) : DescribePace(unit, signal);

    protected override long? CountInLowerUnit(UnitProblem problem, OrganisationId unit) =>
        problem.Figure == Figure.Admitted && Judge(unit).Signal >= Signal.Fine ? ShortfallOf(unit) : null;

    protected override UnitProblem? OtherNews() =>
        Judge(Top.Unit).Signal == Signal.Unknown && !Top.IsYearStart ? DescribeMissingTarget() : null;

    private long? ShortfallOf(OrganisationId unit)
    {
        var (admitted, planned) = FigureOf(unit).Number;
        return planned - admitted;
    }

    private UnitProblem DescribeMissedYear(OrganisationId unit, Signal signal)
    {
        var result = FigureOf(unit).Number.Words;
        var missing = FormatNumber(ShortfallOf(unit));
        return new(
            Figure.Admitted,
            signal,
            Context.Say(
                $"kết nạp năm {LastYear} thiếu {missing} người so với chỉ tiêu",
                $"admissions in {LastYear} fell {missing} short of the target"
            ),
            Context.Say($"được {result.Vi}", $"{result.En} admitted"),
            Context.Say("Xem nơi thiếu", "View by unit"),
            RankingUrl(unit)
        );
    }

    private UnitProblem DescribePace(OrganisationId unit, Signal signal)
    {
        var behind = FormatNumber(ShortfallOf(unit));
        var soFar = Top.Metrics.Find(unit, Figure.Admitted).Number.Words;
        var detail = Context.Say($"mới được {soFar.Vi}", $"{soFar.En} so far");
        if (BehindSince(unit) is { } since && SituationWords.DurationSince(since, Today) is var duration)
            detail += Context.Say($", chậm đã {duration.Vi}", $", behind schedule for {duration.En}");
        return new(
            Figure.Admitted,
            signal,
            Context.Say(
                $"kết nạp năm {Today.Year} chậm {behind} người so với kế hoạch",
                $"admissions in {Today.Year} are {behind} short of the plan to date"
            ),
            detail,
            Context.Say("Xem nơi chậm", "View by unit"),
            RankingUrl(unit)
        );
    }

    /// <summary>
    /// Without this, a unit that missed its target would appear to have no problem as soon as it stops setting one.
    /// </summary>
    private UnitProblem? DescribeMissingTarget()
    {
        var lastYear = Top.Metrics.AdmittedLastYear(Top.Unit).Number;
        if (lastYear is not { IsKnown: true, Of: not null } || Top.Metrics.ThisYear.Targets.ContainsKey(Top.Unit))
            return null;
        return new(
            FigureEntry.Target,
            Signal.Watch,
            Context.Say(
                $"chưa ghi chỉ tiêu kết nạp năm {Today.Year}",
                $"no admission target has been set for {Today.Year}"
            ),
            Context.Say(
                $"năm {LastYear} được {lastYear.Words.Vi}",
                $"the result for {LastYear} was {lastYear.Words.En}"
            ),
            Context.Say("Xem số liệu", "View figures"),
            $"/figures?unit={Top.Unit}"
        );
    }

    private static string RankingUrl(OrganisationId unit) => $"/?unit={unit}&by={Figure.Admitted}#units";
}
