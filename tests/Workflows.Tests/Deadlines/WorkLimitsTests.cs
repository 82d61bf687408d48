using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Workflows.Tests.Rules;
using Procedures.Workflows.Tests.Running;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Deadlines;

public sealed class WorkLimitsTests
{
    private const string Appraisal = "dossier-appraisal";

    private static readonly DateOnly Today = ShippedRules.Day("02-03-2026");
    private static readonly Definition Admission = Shipped.Definition("admission");

    [Theory]
    [InlineData(14, 0, LimitKind.Span)]
    [InlineData(3, 20, LimitKind.Step)]
    [InlineData(-4, -1, LimitKind.Step)]
    [InlineData(5, 5, LimitKind.Span)]
    public void The_earliest_limit_applies_and_the_statutory_one_wins_a_tie(
        int own,
        int statutory,
        LimitKind binding
    ) => LimitsOf(Appraisal, own, statutory).Binding!.Kind.ShouldBe(binding);

    // The submission and the vote share 7 working days, and the decision has 3, to fit 294-QĐ/TW, 4.3.1.
    [Theory]
    [InlineData(Appraisal, 7, 17, null)]
    [InlineData(Appraisal, 7, 16, 17)]
    [InlineData(Appraisal, -2, 9, 10)]
    [InlineData(Appraisal, 7, -1, null)]
    [InlineData("submit-to-body", 7, 10, null)]
    [InlineData("submit-to-body", 7, 9, 10)]
    [InlineData("decision", 3, 1, null)]
    public void A_statutory_limit_is_at_risk_when_the_later_steps_do_not_fit(
        string step,
        int own,
        int statutory,
        int? needed
    )
    {
        var limits = LimitsOf(step, own, statutory);

        var shortfall = Shortfall.Find(step, limits, Admission, Today, ShippedRules.Calendar, rule =>
            ShippedRules.Book.GetValue(rule, Today)
        );

        (shortfall?.DaysNeeded).ShouldBe(needed);
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(3, true)]
    [InlineData(0, true)]
    [InlineData(-1, false)]
    public void A_statutory_limit_is_at_risk_at_its_last_step_when_few_days_remain(int statutory, bool isAtRisk)
    {
        var limits = LimitsOf("decision", 1, statutory);

        var risk = LimitRisk.Find("decision", limits, Admission, Today, ShippedRules.Calendar, rule =>
            ShippedRules.Book.GetValue(rule, Today)
        );

        (risk is { Limit.Statutory: true, DaysNeeded: null }).ShouldBe(isAtRisk);
    }

    [Theory]
    [InlineData("check", true)]
    [InlineData("decide", true)]
    [InlineData("archive", false)]
    public void A_span_does_not_limit_a_parallel_branch_that_it_does_not_wait_for(string step, bool isCovered)
    {
        var definition = new WorkflowBuilder()
            .Task("ask")
            .Fork("both", "main", "side")
            .Task("check")
            .Task("decide")
            .Task("archive")
            .Join("joined")
            .Finish("done")
            .Lines("ask > both, check > decide, decide > joined, archive > joined, joined > done")
            .Line("both", "main", "check")
            .Line("both", "side", "archive")
            .With(
                "spans",
                """[{"id":"all","vi":"Cả việc","rule":"admission.decide","from":"today","until":"decide","who":[{"role":"cell-secretary","of":"cell"}]}]"""
            )
            .Read();

        definition.Spans[0].Covers(step, definition).ShouldBe(isCovered);
    }

    [Fact]
    public void A_refusal_is_due_within_the_limit_for_the_decision() =>
        Admission.Spans[0].Covers("refusal", Admission).ShouldBeTrue();

    [Fact]
    public void A_watch_only_span_limits_no_task() =>
        (Admission.Spans[0] with { Watch = true }).Covers(Appraisal, Admission).ShouldBeFalse();

    [Fact]
    public void A_span_that_a_secret_step_has_started_does_not_show_on_ordinary_work() =>
        (Admission.Spans[0] with { StartsAt = "political-review" }).Covers(Appraisal, Admission).ShouldBeFalse();

    private static WorkLimits LimitsOf(string step, int ownDaysLeft, int statutoryDaysLeft)
    {
        TimeLimit[] running =
        [
            new(LimitKind.Step, step, ShippedRules.Calendar.AddWorkingDays(Today, ownDaysLeft), Statutory: false),
            new(
                LimitKind.Span,
                "admission.decide",
                ShippedRules.Calendar.AddWorkingDays(Today, statutoryDaysLeft),
                Statutory: true
            ),
        ];
        return WorkLimits.Compute(step, running, Admission);
    }
}
