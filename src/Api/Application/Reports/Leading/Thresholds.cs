using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>The limits at which a figure is on track, at risk or behind. See docs/reference/figure-definitions.md.</summary>
internal sealed class Thresholds
{
    private const int Hundred = 100;

    public required int MetPoorPercent { get; init; }
    public required int MetWatchPercent { get; init; }
    public required int PlanPoorPercent { get; init; }
    public required int PlanWatchPercent { get; init; }
    public required int SmallGapPercent { get; init; }

    /// <summary>The largest shortfall that can still count as small.</summary>
    public required int SmallGapMost { get; init; }

    /// <summary>The minimum number of missed meetings, or of overdue tasks in a committee, for "at risk".</summary>
    public required int WatchLeast { get; init; }
    public required int PlanGraceDays { get; init; }
    public required int YearStartDays { get; init; }
    public required int LateWatch { get; init; }
    public required int LateWatchDays { get; init; }
    public required int LatePoor { get; init; }
    public required int LapseDays { get; init; }
    public required int LaunchDays { get; init; }
    public required int FollowUpDays { get; init; }

    public static Thresholds Read(ReferenceData current, DateOnly today)
    {
        return new()
        {
            MetPoorPercent = ReadCount("figures.met-poor-percent"),
            MetWatchPercent = ReadCount("figures.met-watch-percent"),
            PlanPoorPercent = ReadCount("figures.plan-poor-percent"),
            PlanWatchPercent = ReadCount("figures.plan-watch-percent"),
            SmallGapPercent = ReadCount("figures.small-gap-percent"),
            SmallGapMost = ReadCount("figures.small-gap-most"),
            WatchLeast = ReadCount("figures.watch-least"),
            PlanGraceDays = ReadCount("figures.plan-grace-days"),
            YearStartDays = ReadCount("figures.year-start-days"),
            LateWatch = ReadCount("figures.late-watch"),
            LateWatchDays = ReadCount("figures.late-watch-days"),
            LatePoor = ReadCount("figures.late-poor"),
            LapseDays = ReadCount("figures.lapse-days"),
            LaunchDays = ReadCount("figures.launch-days"),
            FollowUpDays = ReadCount("figures.urging-days"),
        };

        int ReadCount(string rule) => current.Rules.GetValue(rule, today, current.Province).Count;
    }

    public bool IsYearStart(DateOnly today) => today.DayOfYear <= YearStartDays;

    public Signal JudgeMeetings(FigureNumber met)
    {
        var signal = JudgeShare(met, MetPoorPercent, MetWatchPercent);
        return signal == Signal.Watch && met.Of - met.N < WatchLeast ? Signal.Fine : signal;
    }

    /// <summary>A unit that has reached the plan of a few days ago is fine, however small its share is.</summary>
    public Signal JudgePace(TargetPace pace)
    {
        if (pace.Planned is null)
            return Signal.Unknown;
        var earlier = pace with { Today = pace.Today.AddDays(-PlanGraceDays) };
        var isWithinGrace = earlier.Today.Year < pace.Today.Year || earlier.Behind <= 0;
        return isWithinGrace ? Signal.Fine : JudgePlan(new(pace.Done, pace.Planned), PlanWatchPercent);
    }

    /// <summary>Judges what should be complete by now.</summary>
    public Signal JudgeResult(FigureNumber result) => JudgePlan(result, watchPercent: Hundred);

    /// <param name="days">working days that the oldest item is late</param>
    /// <param name="cells">the unit's number of cells; above a hundred, the limit grows in proportion</param>
    public Signal JudgeLate(int count, int days, int cells)
    {
        if (count * Hundred >= LatePoor * Math.Max(cells, Hundred))
            return Signal.Poor;
        if (cells > 1 && count < Math.Min(WatchLeast, LateWatch))
            return Signal.Fine;
        return count >= LateWatch || days >= LateWatchDays ? Signal.Watch : Signal.Fine;
    }

    /// <summary>About half of all units end a little below any plan. Such a gap does not single a unit out.</summary>
    private Signal JudgePlan(FigureNumber reached, int watchPercent)
    {
        var signal = JudgeShare(reached, PlanPoorPercent, watchPercent);
        var gap = reached.Of - reached.N;
        var isSmall = gap <= SmallGapMost && gap * Hundred <= reached.Of * SmallGapPercent;
        return signal == Signal.Watch && isSmall ? Signal.Fine : signal;
    }

    private static Signal JudgeShare(FigureNumber share, int poorPercent, int watchPercent)
    {
        if (share is not { N: { } part, Of: { } whole and > 0 })
            return Signal.Unknown;
        if (part * Hundred < whole * poorPercent)
            return Signal.Poor;
        return part * Hundred < whole * watchPercent ? Signal.Watch : Signal.Fine;
    }
}
