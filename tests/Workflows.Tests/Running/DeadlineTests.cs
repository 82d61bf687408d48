using Procedures.Running;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Deadlines of steps in a running case: fifteen working days from Monday 2-3-2026 end on 23-3-2026.</summary>
public sealed class DeadlineTests
{
    private const string FifteenDays = """ "deadline":{"rule":"sla.admission.opinions","ladder":"ladder.internal"} """;

    private static WorkflowBuilder WithOverduePath =>
        new WorkflowBuilder()
            .Task("host", $$"""{ {{FifteenDays}} }""")
            .Task(
                "escalate",
                """{"outcomes":["back",{"id":"extend","extendsHost":{"addWorkingDays":["today",{"value":5}]}},{"id":"close","closesHost":true},"note"]}"""
            )
            .Task("next")
            .Task("instead")
            .End("end")
            .Finish("done")
            .Lines(
                "host > next, host.overdue > escalate, escalate.back > host, escalate.extend > host, escalate.close > instead, escalate.note > end, next > done, instead > done"
            );

    [Fact]
    public void After_a_supplement_the_step_resumes_with_its_remaining_time_and_votes_stay_valid()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Vote("vote")
                .Approval(
                    "check",
                    $$"""{ {{FifteenDays}},"outcomes":["approve",{"id":"supplement","supplement":true,"commentRequired":true}]}"""
                )
                .Task("bring")
                .Finish("done")
                .Lines("vote > check, check > done, check.supplement > bring, bring > check")
        );
        @case.Completes("vote", data: VoteTests.Sheet(14, 6));
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("23-03-2026"));
        @case.On("09-03-2026").Completes("check", "supplement", comment: "Thiếu bản sao");
        @case.DeadlineOf("check").RestingWith.ShouldBe(10);
        @case.On("27-03-2026").FireDueTimers();
        @case.Item("bring").Returned.ShouldNotBeNull().Reason.ShouldBe("Thiếu bản sao");
        @case.On("30-03-2026").Completes("bring");
        @case.OpenSteps.ShouldBe("check");
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("13-04-2026"));
        @case.DeadlineOf("check").WorkItem.ShouldBe(@case.Item("check").Id);
        @case.State.Visits["vote"].Lapsed.ShouldBeFalse();
        @case.Completes("check", "approve");
        @case.State.Deadlines.ShouldBeEmpty();
    }

    [Fact]
    public void A_missed_deadline_opens_the_side_path_and_keeps_the_overdue_task()
    {
        var @case = Of(WithOverduePath);
        var host = @case.Item("host");
        @case.On("23-03-2026").FireDueTimers().OpenSteps.ShouldBe("host");
        @case.On("24-03-2026").FireDueTimers().OpenSteps.ShouldBe("escalate host");
        @case.Item("host").Id.ShouldBe(host.Id);
        @case.State.Tokens[@case.Item("escalate").Token].Host.ShouldBe(host.Id);
    }

    [Fact]
    public void A_deadline_that_fires_twice_or_late_takes_effect_once()
    {
        var @case = Of(WithOverduePath).On("15-04-2026");
        var deadline = @case.DeadlineOf("host").Id;
        @case.Does(new TimePassed(deadline) { By = Actor.Clock }).Events.OfType<Reminded>().Count().ShouldBe(1);
        @case.Does(new TimePassed(deadline) { By = Actor.Clock }).Events.ShouldBeEmpty();
        @case.State.WorkItems.Values.Count(item => item.Step == "escalate").ShouldBe(1);
    }

    [Fact]
    public void A_deadline_that_fires_before_its_time_finds_nothing_to_do()
    {
        var @case = Of(WithOverduePath).On("03-03-2026");
        @case.Does(new TimePassed(@case.DeadlineOf("host").Id) { By = Actor.Clock }).Events.ShouldBeEmpty();
    }

    [Fact]
    public void A_deadline_that_fires_after_the_step_was_done_finds_nothing_to_do()
    {
        var @case = Of(WithOverduePath);
        var deadline = @case.DeadlineOf("host").Id;
        @case.Completes("host");
        @case.On("24-03-2026").Does(new TimePassed(deadline) { By = Actor.Clock }).Events.ShouldBeEmpty();
        @case.Completes("next");
        @case.Does(new TimePassed(deadline) { By = Actor.Clock }).Events.ShouldBeEmpty();
    }

    [Fact]
    public void Each_scheduled_reminder_is_sent_once()
    {
        var @case = Of(WithOverduePath);
        foreach (
            var day in new[] { "19-03-2026", "20-03-2026", "23-03-2026", "24-03-2026", "25-03-2026", "26-03-2026" }
        )
            @case.On(day).FireDueTimers();
        @case
            .Events.OfType<Reminded>()
            .Select(mail => (mail.Rung, mail.On))
            .ShouldBe([
                (0, ShippedRules.Day("19-03-2026")),
                (1, ShippedRules.Day("23-03-2026")),
                (2, ShippedRules.Day("25-03-2026")),
            ]);
    }

    [Fact]
    public void A_side_path_that_returns_to_the_overdue_step_adds_no_second_task()
    {
        var @case = Of(WithOverduePath).On("24-03-2026").FireDueTimers();
        @case.Completes("escalate", "back");
        @case.OpenSteps.ShouldBe("host");
        @case.State.Tokens.Count.ShouldBe(1);
        @case.Completes("host");
        @case.OpenSteps.ShouldBe("next");
    }

    [Fact]
    public void A_side_path_can_end_without_affecting_the_overdue_task()
    {
        var @case = Of(WithOverduePath).On("24-03-2026").FireDueTimers();
        @case.Completes("escalate", "note");
        @case.OpenSteps.ShouldBe("host");
    }

    [Fact]
    public void A_side_path_can_extend_the_deadline_and_reopens_if_it_is_missed_again()
    {
        var @case = Of(WithOverduePath).On("24-03-2026").FireDueTimers();
        @case.Completes("escalate", "extend");
        @case.DeadlineOf("host").Due.ShouldBe(ShippedRules.Day("31-03-2026"));
        @case.DeadlineOf("host").Passed.ShouldBeFalse();
        @case.On("01-04-2026").FireDueTimers().OpenSteps.ShouldBe("escalate host");
    }

    [Fact]
    public void A_side_path_can_close_and_replace_the_overdue_task()
    {
        var @case = Of(WithOverduePath).On("24-03-2026").FireDueTimers();
        @case.Completes("escalate", "close");
        @case.OpenSteps.ShouldBe("instead");
        @case.State.Tokens.Single().Value.Host.ShouldBeNull();
        @case.State.Deadlines.ShouldBeEmpty();
        @case.Completes("instead");
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Fact]
    public void Completing_the_overdue_task_closes_its_side_path()
    {
        var @case = Of(WithOverduePath).On("24-03-2026").FireDueTimers();
        @case.Completes("host");
        @case.OpenSteps.ShouldBe("next");
    }

    [Fact]
    public void A_fork_on_a_side_path_joins_independently_of_the_main_path()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Fork("main", "x", "y")
                .Task("host", $$"""{ {{FifteenDays}} }""")
                .Task("b")
                .Join("join")
                .Finish("done")
                .Fork("aside", "p", "q")
                .Task("p")
                .Task("q")
                .Join("together")
                .Task("report")
                .End("end")
                .Lines(
                    "main.x > host, main.y > b, host > join, b > join, join > done, host.overdue > aside, aside.p > p, aside.q > q, p > together, q > together, together > report, report > end"
                )
        );
        @case.On("24-03-2026").FireDueTimers().OpenSteps.ShouldBe("b host p q");
        @case.Completes("p");
        @case.OpenSteps.ShouldBe("b host q");
        @case.Completes("q");
        @case.OpenSteps.ShouldBe("b host report");
        @case.Completes("b");
        @case.Completes("host");
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Fact]
    public void Suspension_pauses_deadlines_but_not_waits()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Fork("fork", "x", "y")
                .Task("a", $$"""{ {{FifteenDays}} }""")
                .Wait("rest", """{"value":"2026-03-12"}""")
                .Task("b")
                .Join("join")
                .Finish("done")
                .Lines("fork.x > a, fork.y > rest, rest > b, a > join, b > join, join > done")
        );
        @case.On("09-03-2026").Does(new Suspend("Chờ kết luận", @case.Today) { By = Secretary });
        @case.DeadlineOf("a").RestingWith.ShouldBe(10);
        @case.DeadlineOf("a").Next.ShouldBeNull();
        @case.On("16-03-2026").Does(new Resume("Đã có kết luận", @case.Today) { By = Secretary });
        @case.DeadlineOf("a").Due.ShouldBe(ShippedRules.Day("30-03-2026"));
        @case.OpenSteps.ShouldBe("a b");
    }

    private static WorkflowBuilder OneStep(string deadline) =>
        new WorkflowBuilder()
            .Approval(
                "check",
                $$"""{ {{deadline}},"outcomes":["approve",{"id":"supplement","supplement":true,"commentRequired":true}]}"""
            )
            .Task("bring")
            .Finish("done")
            .Lines("check > done, check.supplement > bring, bring > check");

    private static void Pause(ACase @case, string from, string to)
    {
        @case.On(from).FireDueTimers().Does(new Suspend("Chờ kết luận", @case.Today) { By = Secretary });
        @case.On(to).Does(new Resume("Đã có kết luận", @case.Today) { By = Secretary });
    }

    [Theory]
    [InlineData("09-03-2026", "09-03-2026", "23-03-2026")]
    [InlineData("31-03-2026", "31-03-2026", "23-03-2026")]
    [InlineData("31-03-2026", "07-04-2026", "30-03-2026")]
    public void An_overdue_task_is_equally_overdue_after_a_suspension(string from, string to, string due)
    {
        var @case = Of(OneStep(FifteenDays));
        Pause(@case, from, to);
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day(due));
        var reminded = @case.Events.OfType<Reminded>().Count();
        @case.FireDueTimers();
        @case.Events.OfType<Reminded>().Count().ShouldBe(reminded, "no reminder is sent twice");
    }

    [Theory]
    [InlineData("16-03-2026", "10-04-2026")]
    [InlineData("24-03-2026", "14-04-2026")]
    public void A_pause_before_a_deadline_starts_does_not_shorten_it(string resumed, string due)
    {
        var @case = Of(
            OneStep(FifteenDays.Replace("{", """{"from":{"value":"2026-03-20"},""", StringComparison.Ordinal))
        );
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("10-04-2026"));
        Pause(@case, "09-03-2026", resumed);
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day(due));
    }

    [Fact]
    public void An_overdue_task_suspended_by_an_older_release_resumes_as_overdue()
    {
        var @case = Of(OneStep(FifteenDays)).On("31-03-2026").FireDueTimers();
        @case.Does(new Suspend("Chờ", @case.Today) { By = Secretary });
        var resting = @case.DeadlineOf("check");
        resting.RestingWith.ShouldBe(-6);
        var old = @case.State with
        {
            Deadlines = @case.State.Deadlines.SetItem(resting.Id, resting with { RestingWith = 0 }),
        };
        @case
            .Decide(new Resume("Tiếp", @case.Today) { By = Secretary }, old)
            .ShouldBeOfType<Accepted>()
            .State.Deadlines[resting.Id]
            .Due.ShouldBe(ShippedRules.Day("23-03-2026"));
    }

    [Theory]
    [InlineData("20-03-2026")]
    [InlineData("31-03-2026")]
    public void A_fixed_due_date_ignores_suspensions_and_supplements(string from)
    {
        var @case = Of(OneStep(""" "deadline":{"due":{"value":"2026-03-25"},"ladder":"ladder.internal"} """));
        Pause(@case, from, "07-04-2026");
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("25-03-2026"));
        @case.FireDueTimers().DeadlineOf("check").Passed.ShouldBeTrue();
        @case.Completes("check", "supplement", comment: "Thiếu bản sao");
        @case.On("20-04-2026").Completes("bring");
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day("25-03-2026"));
    }

    [Theory]
    [InlineData(false, "09-03-2026", "01-04-2026", "15-04-2026")]
    [InlineData(false, "31-03-2026", "07-04-2026", "30-03-2026")]
    [InlineData(true, "31-03-2026", "07-04-2026", "30-03-2026")]
    public void Requesting_a_supplement_does_not_clear_an_overdue_deadline(
        bool statutory,
        string asked,
        string brought,
        string due
    )
    {
        var @case = Of(
            OneStep(
                FifteenDays.Replace("{", $"{{\"statutory\":{(statutory ? "true" : "false")},", StringComparison.Ordinal)
            )
        );
        @case
            .On(asked)
            .FireDueTimers()
            .Completes("check", "supplement", data: """{"breachReason":"Đông việc"}""", comment: "Thiếu bản sao");
        @case.On(brought).Completes("bring");
        @case.DeadlineOf("check").Due.ShouldBe(ShippedRules.Day(due));
    }

    [Fact]
    public void A_wait_ends_automatically_on_its_date()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("ask")
                .Wait("rest", """{"addDays":["ask.eventDate",{"value":10}]}""")
                .Task("b")
                .Finish("done")
                .Lines("ask > rest, rest > b, b > done")
        );
        @case.Completes("ask");
        @case.OpenSteps.ShouldBe("");
        @case.On("11-03-2026").FireDueTimers().OpenSteps.ShouldBe("");
        @case.On("12-03-2026").FireDueTimers().OpenSteps.ShouldBe("b");
    }

    [Fact]
    public void Undoing_a_step_does_not_resend_a_reminder()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Fork("fork", "x", "y")
                .Task("a")
                .Task("b", $$"""{ {{FifteenDays}} }""")
                .Join("join")
                .Finish("done")
                .Lines("fork.x > a, fork.y > b, a > join, b > join, join > done")
        );
        var item = @case.Item("a").Id;
        @case.Completes("a");
        @case.On("19-03-2026").FireDueTimers();
        @case.Does(new TakeBack(item) { By = Secretary });
        @case.OpenSteps.ShouldBe("a b");
        @case.FireDueTimers();
        @case.Events.OfType<Reminded>().ShouldHaveSingleItem();
    }

    [Fact]
    public void A_recount_that_gives_the_same_date_still_takes_the_new_length()
    {
        var @case = Of(WithOverduePath);
        var right = @case.DeadlineOf("host");
        var ofOldRule = right with { Length = right.Length! with { Amount = 17 }, Explanation = new("17 ngày") };
        var stored = @case.State with { Deadlines = @case.State.Deadlines.SetItem(right.Id, ofOldRule) };

        var recounted = @case.Decide(new RecountDeadlines("Đổi quy định") { By = Actor.Clock }, stored);

        var deadline = recounted.ShouldBeOfType<Accepted>().State.Deadlines[right.Id];
        (deadline.Due, deadline.Length, deadline.Explanation).ShouldBe((right.Due, right.Length, right.Explanation));
    }

    [Fact]
    public void A_span_that_has_passed_stays_passed_when_an_earlier_step_is_reopened()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Task("a")
                .Task("b")
                .Finish("done")
                .Lines("a > b, b > done")
                .With(
                    "spans",
                    """[{"id":"all","vi":"Cả việc","rule":"sla.admission.opinions","from":"today","until":"b","ladder":"ladder.internal","who":[{"role":"cell-secretary","of":"cell"}]}]"""
                )
        );
        @case.Completes("a");
        @case.On("30-06-2026").FireDueTimers();

        @case.Does(new ReopenFrom("a", "Làm lại") { By = Officer });

        @case.OpenSteps.ShouldBe("a");
        @case.State.Deadlines.Values.ShouldHaveSingleItem().Passed.ShouldBeTrue();
    }

    [Fact]
    public void A_deadline_can_be_extended_on_its_last_day()
    {
        const string spans = """
            [{"id":"all","vi":"Cả việc","rule":"admission.decide","from":"today","until":"a",
              "extension":"decide.extension","extendedBy":[{"role":"cell-secretary","of":"cell"}]}]
            """;
        var @case = ACase.Of(new WorkflowBuilder().Task("a").Finish("done").Lines("a > done").With("spans", spans));
        var deadline = @case.DeadlineOf("all");

        @case.On(deadline.Due.ToString("dd-MM-yyyy", null));
        @case.Does(new ExtendDeadline(deadline.Id, WorkingDays: 1, "Chờ xác minh") { By = ACase.Secretary });

        @case.DeadlineOf("all").Due.ShouldBeGreaterThan(deadline.Due);
    }
}
