using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Tests.Reports.Leading;

public sealed class ThresholdTests
{
    private static readonly Thresholds Limits = new()
    {
        MetPoorPercent = 85,
        MetWatchPercent = 95,
        PlanPoorPercent = 60,
        PlanWatchPercent = 95,
        SmallGapPercent = 20,
        SmallGapMost = 10,
        WatchLeast = 2,
        PlanGraceDays = 7,
        YearStartDays = 31,
        LateWatch = 3,
        LateWatchDays = 5,
        LatePoor = 10,
        LapseDays = 110,
        LaunchDays = 14,
        FollowUpDays = 30,
    };

    [Theory]
    [InlineData(19, 20, Signal.Fine)] // exactly 95 %
    [InlineData(17, 20, Signal.Watch)] // exactly 85 %
    [InlineData(18, 19, Signal.Fine)] // one cell alone
    [InlineData(17, 19, Signal.Watch)]
    [InlineData(16, 20, Signal.Poor)]
    [InlineData(0, 1, Signal.Poor)]
    [InlineData(0, 0, Signal.Unknown)]
    public void Meetings_are_judged_by_their_share(int met, int owed, Signal signal) =>
        Limits.JudgeMeetings(new(met, owed)).ShouldBe(signal);

    // with a target of 365, the plan is one person a day
    [Theory]
    [InlineData(5, 0, 365, Signal.Fine)] // the days of grace reach back into last year
    [InlineData(20, 13, 365, Signal.Fine)] // seven days behind
    [InlineData(40, 32, 365, Signal.Fine)] // exactly 20 % are missing
    [InlineData(40, 31, 365, Signal.Watch)]
    [InlineData(40, 24, 365, Signal.Watch)] // exactly 60 %
    [InlineData(40, 23, 365, Signal.Poor)]
    [InlineData(300, 285, 365, Signal.Fine)] // exactly 95 %
    [InlineData(100, 0, 2, Signal.Fine)] // nobody is planned yet
    [InlineData(100, 0, 0, Signal.Unknown)]
    public void A_unit_that_is_a_few_days_behind_its_plan_is_on_track(
        int dayOfYear,
        int done,
        int target,
        Signal signal
    ) => Limits.JudgePace(new(done, target, new DateOnly(2025, 12, 31).AddDays(dayOfYear))).ShouldBe(signal);

    [Theory]
    [InlineData(36, 36, Signal.Fine)]
    [InlineData(29, 36, Signal.Fine)]
    [InlineData(28, 36, Signal.Watch)] // more than 20 % are missing
    [InlineData(990, 1_000, Signal.Fine)]
    [InlineData(989, 1_000, Signal.Watch)] // more than ten people are missing
    [InlineData(21, 36, Signal.Poor)]
    public void A_missed_target_is_at_risk_unless_the_gap_is_small(int done, int target, Signal signal) =>
        Limits.JudgeResult(new(done, target)).ShouldBe(signal);

    [Theory]
    [InlineData(2, 4, 40, Signal.Fine)]
    [InlineData(1, 5, 40, Signal.Fine)] // one task alone marks only its cell
    [InlineData(1, 5, 1, Signal.Watch)]
    [InlineData(2, 5, 40, Signal.Watch)]
    [InlineData(3, 1, 40, Signal.Watch)]
    [InlineData(10, 1, 40, Signal.Poor)]
    [InlineData(499, 1, 5_000, Signal.Watch)]
    [InlineData(500, 1, 5_000, Signal.Poor)]
    public void Overdue_tasks_are_judged_by_their_number_their_age_and_the_size_of_the_unit(
        int count,
        int days,
        int cells,
        Signal signal
    ) => Limits.JudgeLate(count, days, cells).ShouldBe(signal);
}
