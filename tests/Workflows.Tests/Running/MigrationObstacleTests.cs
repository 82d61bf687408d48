using System.Collections.Immutable;
using Procedures.Running;
using Procedures.Steps;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Which cases stay on their version. Unless a test says otherwise, the case has asked for 900 and waits at "opinion".</summary>
public sealed class MigrationObstacleTests
{
    private const string Amount = """{"id":"amount","type":"money","vi":"Số tiền","required":true}""";
    private const string Main =
        "ask > opinion, opinion > large, large.True > high, large.False > low, high > done, low > done";

    private static WorkflowBuilder Request(
        string fields = Amount,
        string reads = "amount",
        int limit = 50,
        string more = "",
        string lines = Main
    ) =>
        new WorkflowBuilder()
            .Task("ask", $$"""{"fields":[{{fields}}]{{more}}}""")
            .Task("opinion")
            .Decision("large", $$"""{"field":"ask.{{reads}}","op":"more-than","value":{{limit}}}""")
            .Task("high")
            .Task("low")
            .Finish("done")
            .Lines(lines);

    private static ACase AtOpinion(WorkflowBuilder? workflow = null)
    {
        var @case = Of(workflow ?? Request());
        @case.Completes("ask", data: """{"amount":900}""");
        return @case;
    }

    /// <summary>Returns why the case stays, or null if it has moved.</summary>
    private static string? Move(ACase @case, WorkflowBuilder workflow, params (string From, string To)[] mapping)
    {
        var from = @case.Definition;
        var next = workflow.Read(version: from.Version + 1);
        var places = mapping.ToImmutableSortedDictionary(pair => pair.From, pair => pair.To);
        var move = new MigrateCase(from, next.VersionId, places, "Quy định mới") { By = Administrator };
        if (@case.With(next).Decide(move) is Refused refused)
            return refused.Refusal.Sentence.En;
        @case.Does(move);
        return null;
    }

    [Theory]
    [InlineData(Amount + """,{"id":"total","type":"money","vi":"Tổng","required":true}""", "amount")]
    [InlineData(Amount + """,{"id":"total","type":"money","vi":"Tổng"}""", "total")]
    [InlineData("""{"id":"amount","type":"money","vi":"Tổng","required":true,"max":100}""", "amount")]
    [InlineData("""{"id":"amount","type":"text","vi":"Tổng","required":true}""", "amount")]
    public void A_case_stays_if_a_completed_form_lacks_what_the_new_version_needs(string fields, string reads) =>
        Move(AtOpinion(), Request(fields, reads)).ShouldNotBeNull().ShouldContain("needs “Tổng”");

    [Fact]
    public void An_optional_field_that_nothing_reads_is_no_obstacle() =>
        Move(AtOpinion(), Request(Amount + """,{"id":"total","type":"money","vi":"Tổng"}""")).ShouldBeNull();

    [Fact]
    public void A_field_that_came_with_an_earlier_move_was_still_never_asked()
    {
        const string WithTotal = Amount + """,{"id":"total","type":"money","vi":"Tổng"}""";
        var @case = AtOpinion();
        Move(@case, Request(WithTotal)).ShouldBeNull();

        Move(@case, Request(WithTotal, reads: "total")).ShouldNotBeNull().ShouldContain("needs “Tổng”");
    }

    [Theory]
    [InlineData(500, true)]
    [InlineData(900, false)]
    public void A_new_check_keeps_only_the_cases_that_fail_it(int limit, bool stays)
    {
        var check =
            $$""","checks":[{"id":"cap","path":"amount","vi":"Quá mức","that":{"field":"amount","op":"at-most","value":{{limit}}} }]""";

        (Move(AtOpinion(), Request(more: check)) is not null).ShouldBe(stays);
    }

    [Fact]
    public void A_case_stays_if_a_completed_step_now_needs_a_paper() =>
        Move(
                AtOpinion(),
                Request(more: ""","dossier":[{"code":"HD","outcomes":["done"]}]""")
                    .With("dossier", """[{"code":"HD","vi":"Hóa đơn"}]""")
            )
            .ShouldNotBeNull()
            .ShouldContain("Hóa đơn");

    [Fact]
    public void A_case_stays_if_a_completed_step_now_opens_another_case() =>
        Move(AtOpinion(), Request(more: ""","outcomes":[{"id":"done","opens":[{"procedure":"card"}]}]"""))
            .ShouldNotBeNull()
            .ShouldContain("does something");

    [Theory]
    [InlineData("ask > opinion", "ask > review, review > opinion", true)]
    [InlineData("opinion > large", "opinion > review, review > large", false)]
    public void A_new_step_keeps_only_the_cases_that_are_past_it(string line, string lines, bool stays)
    {
        var next = Request(lines: "").Task("review").Lines(Main.Replace(line, lines, StringComparison.Ordinal));

        (Move(AtOpinion(), next)?.Contains("“Bước review”", StringComparison.Ordinal) == true).ShouldBe(stays);
    }

    [Theory]
    [InlineData(899, false)]
    [InlineData(900, true)]
    public void A_changed_branch_keeps_only_the_cases_that_it_would_have_sent_elsewhere(int limit, bool stays)
    {
        var @case = AtOpinion();
        @case.Completes("opinion");

        (Move(@case, Request(limit: limit)) is not null).ShouldBe(stays);
    }

    [Fact]
    public void An_unchanged_branch_is_not_asked_again_when_its_answer_has_changed_since()
    {
        static WorkflowBuilder Early(string more) =>
            new WorkflowBuilder()
                .Decision("early", """{"field":"today","op":"less-than","value":{"value":"2026-03-05"}}""")
                .Task("first", more)
                .Task("second")
                .Finish("done")
                .Lines("early.True > first, early.False > second, first > done, second > done");

        Move(Of(Early("{}")).On("09-03-2026"), Early($$"""{"fields":[{{Amount}}]}""")).ShouldBeNull();
    }

    [Fact]
    public void A_replacement_step_cannot_jump_over_another()
    {
        var next = new WorkflowBuilder()
            .Task("ask", $$"""{"fields":[{{Amount}}]}""")
            .Task("review")
            .Task("high")
            .Finish("done")
            .Lines("ask > review, review > high, high > done");

        Move(AtOpinion(), next, ("opinion", "high")).ShouldNotBeNull().ShouldContain("“Bước review”");
    }

    [Fact]
    public void A_branch_that_a_first_arrival_has_closed_counts_once_the_join_waits_for_all()
    {
        static WorkflowBuilder Joined(JoinMode mode) =>
            new WorkflowBuilder()
                .Fork("both", "a", "b")
                .Task("left")
                .Task("right")
                .Join("meet", mode)
                .Task("last")
                .Finish("done")
                .Lines("both.a > left, both.b > right, left > meet, right > meet, meet > last, last > done");
        var @case = Of(Joined(JoinMode.WaitAny));
        @case.Completes("left");

        Move(@case, Joined(JoinMode.WaitAll)).ShouldNotBeNull().ShouldContain("parallel");
    }

    [Fact]
    public void A_step_that_a_repair_has_passed_over_is_no_obstacle()
    {
        var @case = Of(Request());
        @case.Does(
            new Repair(@case.Item("ask").Token, RepairAct.Move, "high", "Đã làm trên giấy") { By = Administrator }
        );

        Move(@case, Request(limit: 70)).ShouldBeNull();
    }

    [Theory]
    [InlineData("clear")]
    [InlineData("doubt")]
    public void A_change_to_a_restricted_step_keeps_a_case_whether_it_went_there_or_not(string outcome)
    {
        static WorkflowBuilder Screened(string fields) =>
            new WorkflowBuilder()
                .Task("screen", """{"outcomes":["clear",{"id":"doubt","class":"C"}]}""")
                .Task("verify", $$"""{"class":"C","fields":[{{fields}}]}""")
                .Task("last")
                .Finish("done")
                .Lines("screen.clear > last, screen.doubt > verify, verify > last, last > done");
        var @case = Of(Screened(""));
        @case.Completes("screen", outcome);

        Move(@case, Screened(Amount)).ShouldNotBeNull().ShouldContain("may have reached");
    }
}
