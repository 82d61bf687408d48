using Procedures.Running;

namespace Procedures.Workflows.Tests.Running;

public sealed class ReturnTests
{
    /// <summary>ask → fork: a1 → a2 (may return to a1 or ask) | b → join → check (may return to a1 or ask).</summary>
    private static WorkflowBuilder Procedure =>
        new WorkflowBuilder()
            .With("dossier", """[{"code":"1-KNĐ","vi":"Đơn"}]""")
            .Task("ask", """{"dossier":["1-KNĐ"]}""")
            .Fork("fork", "x", "y")
            .Task("a1")
            .Task("a2", Back("done"))
            .Task("b")
            .Join("join")
            .Approval("check", Back("approve"))
            .Finish("done")
            .Lines(
                "ask > fork, fork.x > a1, fork.y > b, a1 > a2, a2.done > join, b > join, join > check, check.approve > done"
            );

    private static string Back(string straight) =>
        $$"""{"outcomes":[{"id":"{{straight}}"},{"id":"return","commentRequired":true,"returnsTo":["a1","ask"]},{"id":"void","returnsTo":["a1"],"lapse":["1-KNĐ"]}]}""";

    [Fact]
    public void A_step_before_the_target_of_a_return_stays_done_although_a_later_loop_leads_to_it()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Task("plan")
                .Task("write")
                .Task("check", """{"outcomes":[{"id":"done"},{"id":"return","returnsTo":["write"]}]}""")
                .Task("meet", """{"outcomes":[{"id":"held"},{"id":"postponed"}]}""")
                .Finish("done")
                .Lines("plan > write, write > check, check.done > meet, meet.held > done, meet.postponed > plan")
        );
        @case.Completes("plan");
        @case.Completes("write");

        @case.Completes("check", "return", comment: "Thiếu báo cáo", returnTo: "write");

        @case.State.Visits["write"].Lapsed.ShouldBeTrue();
        @case.State.Visits["plan"].Lapsed.ShouldBeFalse();
    }

    [Fact]
    public void An_approval_after_a_join_returns_to_the_step_before_the_fork()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Task("ask")
                .Fork("fork", "x", "y")
                .Task("a")
                .Task("b")
                .Join("join")
                .Approval("check")
                .Finish("done")
                .Lines("ask > fork, fork.x > a, fork.y > b, a > join, b > join, join > check")
                .Lines("check > done, check.refuse > done")
        );
        foreach (var step in "ask a b".Split(' '))
            @case.Completes(step);

        @case.Completes("check", "return", comment: "Thiếu dự toán");

        @case.OpenSteps.ShouldBe("ask");
    }

    [Fact]
    public void A_return_inside_a_branch_leaves_the_other_branch_alone()
    {
        var @case = ACase.Of(Procedure);
        @case.Completes("ask");
        @case.Completes("a1");
        var parallelTask = @case.Item("b");
        @case.Completes("a2", "return", comment: "Thiếu chữ ký", returnTo: "a1");
        @case.OpenSteps.ShouldBe("a1 b");
        @case.Item("b").Id.ShouldBe(parallelTask.Id);
        @case.Item("a1").Returned.ShouldNotBeNull().Reason.ShouldBe("Thiếu chữ ký");
        @case.Item("a1").Returned!.From.ShouldBe("a2");
    }

    [Fact]
    public void A_return_to_before_the_fork_closes_the_sibling_and_the_fork_opens_anew()
    {
        var @case = ACase.Of(Procedure);
        @case.Completes("ask");
        @case.Completes("a1");
        var accepted = @case.Completes("a2", "return", comment: "Làm lại từ đầu", returnTo: "ask");
        @case.OpenSteps.ShouldBe("ask");
        accepted.Events.OfType<WorkItemClosed>().Single().Step.ShouldBe("b");
        @case.State.Scopes.ShouldBeEmpty();
        @case.Completes("ask");
        @case.OpenSteps.ShouldBe("a1 b");
        @case.State.Scopes.Count.ShouldBe(1);
    }

    [Fact]
    public void A_return_into_a_branch_of_a_closed_fork_runs_that_branch_alone()
    {
        var @case = ACase.Of(Procedure);
        foreach (var step in "ask a1 a2 b".Split(' '))
            @case.Completes(step, step == "a2" ? "done" : null);
        @case.Completes("check", "return", comment: "Xem lại", returnTo: "a1");
        @case.OpenSteps.ShouldBe("a1");
        @case.Completes("a1");
        @case.Completes("a2", "done");
        @case.OpenSteps.ShouldBe("check");
    }

    [Fact]
    public void Visits_and_outcomes_are_counted_over_every_round()
    {
        var @case = ACase.Of(Procedure);
        @case.Completes("ask");
        for (var round = 0; round < 2; round++)
        {
            @case.Completes("a1");
            @case.Completes("a2", "return", comment: "Chưa được", returnTo: "a1");
        }
        @case.Completes("a1");
        @case.Completes("a2", "done");
        @case.State.Visits["a1"].Count.ShouldBe(3);
        @case.State.Visits["a2"].Count.ShouldBe(3);
        @case.State.Visits["a2"].Outcomes["return"].ShouldBe(2);
        @case.State.Visits["a2"].Outcomes["done"].ShouldBe(1);
    }

    [Fact]
    public void A_return_voids_the_steps_from_its_target_onwards_and_the_listed_papers()
    {
        var @case = ACase.Of(Procedure);
        @case.Completes("ask", ticked: "1-KNĐ");
        foreach (var step in "a1 a2 b".Split(' '))
            @case.Completes(step, step == "a2" ? "done" : null);
        @case.Completes("check", "void");
        @case.State.Dossier["1-KNĐ"].State.ShouldBe(DossierState.LapsedState);
        @case.State.Visits["a1"].Lapsed.ShouldBeTrue();
        @case.State.Visits["a2"].Lapsed.ShouldBeTrue();
        @case.State.Visits["ask"].Lapsed.ShouldBeFalse();
        @case.State.Visits["b"].Lapsed.ShouldBeFalse();
        @case.Completes("a1");
        @case.State.Visits["a1"].Lapsed.ShouldBeFalse();
    }

    [Fact]
    public void Only_steps_that_the_case_has_passed_can_be_returned_to()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Task("ask", """{"outcomes":["left","right"]}""")
                .Task("left")
                .Task("right")
                .Approval("check", """{"outcomes":[{"id":"approve"},{"id":"return","returnsTo":["left","right"]}]}""")
                .Finish("done")
                .Lines("ask.left > left, ask.right > right, left > check, right > check, check > done")
        );
        @case.Completes("ask", "left");
        @case.Completes("left");
        @case
            .RefusesAt("returnTo", @case.Completing("check", "return", returnTo: "right"))
            .ShouldBe("Choose the step to return the case to.");
        // With only one visited target, no choice is needed.
        @case.Completes("check", "return");
        @case.OpenSteps.ShouldBe("left");
    }

    [Fact]
    public void A_return_closes_what_still_runs_of_a_fork_that_comes_after_its_target()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Task("ask")
                .Fork("fork", "x", "y", "z")
                .Task("a")
                .Task("b")
                .Task("aside")
                .End("end")
                .Join("join")
                .Approval("check", """{"outcomes":[{"id":"approve"},{"id":"return","returnsTo":["ask"]}]}""")
                .Finish("done")
                .Lines(
                    "ask > fork, fork.x > a, fork.y > b, fork.z > aside, a > join, b > join, aside > end, join > check, check > done"
                )
        );
        foreach (var step in "ask a b".Split(' '))
            @case.Completes(step);
        @case.OpenSteps.ShouldBe("aside check");
        @case.Completes("check", "return");
        @case.OpenSteps.ShouldBe("ask");
        @case.Completes("ask");
        @case.OpenSteps.ShouldBe("a aside b");
    }

    [Fact]
    public void An_opening_form_that_lacks_papers_waits_where_it_is()
    {
        var @case = ACase.Of(
            new WorkflowBuilder()
                .Activity("open", "Procedures.Intake", """{"who":[{"role":"cell-secretary","of":"cell"}]}""")
                .Finish("done")
                .Finish("refused")
                .Lines("open.accept > done, open.refuse > refused")
        );
        @case.Completes("open", "supplement", comment: "Thiếu bản sao");
        @case.OpenSteps.ShouldBe("open");
        @case.Completes("open", "accept");
        @case.State.Outcome.ShouldBe("done");
    }

    /// <summary>An approval with its default settings, after a decision node.</summary>
    private static WorkflowBuilder Fresh =>
        new WorkflowBuilder()
            .Task("ask")
            .Task("complete")
            .Decision("enough", """{"field":"ask.outcome","op":"is","value":"done"}""")
            .Approval("decide")
            .Finish("done")
            .Finish("refused")
            .Lines(
                "ask > enough, enough.True > decide, enough.False > complete, complete > decide, decide.approve > done, decide.refuse > refused"
            );

    [Fact]
    public void By_default_a_return_goes_to_the_previous_step_and_needs_a_reason()
    {
        Fresh.Read().Step("decide").Outcome("return")!.ReturnsTo.ShouldBe(["complete", "ask"], ignoreOrder: true);
        var @case = ACase.Of(Fresh);
        @case.Completes("ask");
        @case.RefusesAt("comment", @case.Completing("decide", "return")).ShouldBe("Enter a reason.");
        @case.Completes("decide", "return", comment: "Thiếu căn cứ");
        @case.OpenSteps.ShouldBe("ask");
        @case.Item("ask").Returned.ShouldNotBeNull().Reason.ShouldBe("Thiếu căn cứ");
    }

    [Fact]
    public void An_explicit_line_or_target_replaces_the_default_return()
    {
        Fresh.Lines("decide.return > complete").Read().Step("decide").Outcome("return")!.ReturnsTo.ShouldBeEmpty();
        new WorkflowBuilder()
            .Task("first")
            .Task("second")
            .Approval("decide", """{"outcomes":[{"id":"approve"},{"id":"return","returnsTo":["first"]}]}""")
            .Finish("done")
            .Lines("first > second, second > decide, decide > done")
            .Read()
            .Step("decide")
            .Outcome("return")!
            .ReturnsTo.ShouldBe(["first"]);
    }
}
