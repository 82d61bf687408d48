using System.Collections.Immutable;
using Procedures.Running;
using Procedures.Workflows.Tests.Organisations;
using static Procedures.Workflows.Tests.Running.ACase;
using Delegate = Procedures.Running.Delegate;

namespace Procedures.Workflows.Tests.Running;

public sealed class RefusalTests
{
    private static WorkflowBuilder Procedure =>
        new WorkflowBuilder()
            .With("dossier", """[{"code":"1-KNĐ","vi":"Đơn xin vào Đảng","en":"Application","required":true}]""")
            .Task(
                "ask",
                """
                {"fields":[{"id":"askedOn","type":"date","vi":"Ngày hỏi","en":"Day of asking","requiredWhen":{"field":"outcome","op":"is","value":"done"}}],"eventDate":"askedOn","dossier":[{"code":"1-KNĐ","outcomes":["done"]}],
                 "outcomes":["done",{"id":"drop","commentRequired":true}]}
                """
            )
            .Task(
                "answer",
                """
                {"fields":[{"id":"answeredOn","type":"date","vi":"Ngày trả lời","en":"Day of the answer","required":true,"notBefore":["ask.askedOn"]},
                           {"id":"rows","type":"repeat","vi":"Dòng","fields":[{"id":"n","type":"number","vi":"Số"}]}],
                 "checks":[{"id":"small","path":"rows[].n","that":{"each":"rows","that":{"field":"n","op":"at-most","value":3}},"vi":"Số {n} quá lớn.","en":"The number {n} is too large."}]}
                """
            )
            .Finish("done")
            .Finish("dropped")
            .Lines("ask > answer, answer > done, ask.drop > dropped");

    private static ACase Asked()
    {
        var @case = Of(Procedure);
        @case.Completes("ask", "done", data: """{"askedOn":"2026-02-20"}""", ticked: "1-KNĐ");
        return @case;
    }

    [Fact]
    public void An_unknown_outcome_is_refused()
    {
        var @case = Of(Procedure);
        @case.Refuses(@case.Completing("ask", "approve"), "unknown-outcome");
        @case.Refuses(@case.Completing("ask"), "unknown-outcome");
    }

    [Fact]
    public void Completing_a_step_twice_is_refused()
    {
        var @case = Of(Procedure);
        var twice = @case.Completing("ask", "drop", comment: "Thôi");
        var first = @case.Completing("ask", "done", data: """{"askedOn":"2026-02-20"}""", ticked: "1-KNĐ");
        @case.Does(first);
        @case.Refuses(twice, "already-done");
        @case.Refuses(new Claim(first.WorkItem) { By = Secretary }, "already-done");
    }

    [Fact]
    public void A_form_opened_before_the_task_changed_is_refused()
    {
        var @case = Of(Procedure);
        var stale = @case.Completing("ask", "drop", comment: "Thôi", version: @case.Item("ask").Version);
        @case.Does(new MoveCase(Organisations.ATree.Id(7), "Chuyển nơi ở", @case.Today) { By = Administrator });
        @case.Does(new MoveCase(Organisations.ATree.Id(6), "Chuyển nhầm", @case.Today) { By = Administrator });

        @case.Refuses(stale, "stale-version");
        @case.Does(stale with { Version = @case.Item("ask").Version });
    }

    [Fact]
    public void A_form_stays_valid_after_a_claim_and_release()
    {
        var @case = Of(Procedure);
        var opened = @case.Completing("ask", "drop", comment: "Thôi", version: @case.Item("ask").Version);

        @case.Does(new Claim(@case.Item("ask").Id) { By = Secretary });
        @case.Does(new Release(@case.Item("ask").Id) { By = Secretary });

        @case.Does(opened);
    }

    [Fact]
    public void A_closed_case_refuses_work_but_accepts_comments()
    {
        var @case = Of(Procedure);
        var item = @case.Item("ask").Id;
        @case.Completes("ask", "drop", comment: "Thôi");
        @case.Refuses(new Claim(item) { By = Secretary }, "case-closed");
        @case.Refuses(new Suspend("Dừng", @case.Today) { By = Secretary }, "case-closed");
        @case.Does(new AddComment("Đã lưu hồ sơ") { By = Secretary });
    }

    [Fact]
    public void A_command_without_its_required_reason_is_refused()
    {
        var @case = Of(Procedure);
        @case.RefusesAt("comment", @case.Completing("ask", "drop")).ShouldBe("Enter a reason.");
        @case.Refuses(new Suspend(" ", @case.Today) { By = Secretary }, "reason-missing");
        @case.Refuses(
            new Delegate(@case.Item("ask").Id, Deputy.Person!.Value, "") { By = Secretary },
            "reason-missing"
        );
    }

    [Fact]
    public void An_unchecked_or_unknown_dossier_line_is_refused()
    {
        var @case = Of(Procedure);
        @case
            .RefusesAt("dossier.1-KNĐ", @case.Completing("ask", "done", data: """{"askedOn":"2026-02-20"}"""))
            .ShouldBe("1-KNĐ (Application) has not been checked.");
        @case
            .RefusesAt("dossier.9", @case.Completing("ask", "drop", comment: "Thôi", ticked: "9"))
            .ShouldContain("no item “9”");
        @case.Does(
            new TickDossier("1-KNĐ", new DossierTick(DossierState.Checked, null, null, "Tủ 3", null)) { By = Secretary }
        );
        @case.State.Dossier["1-KNĐ"].CheckedBy.ShouldBe(Secretary.Person);
        @case.Completes("ask", "done", data: """{"askedOn":"2026-02-20"}""");
    }

    [Fact]
    public void Ticking_several_papers_is_refused_if_one_is_invalid()
    {
        var @case = Of(Procedure);
        var right = new DossierTick(DossierState.Checked, @case.Today, null, null, null);
        var lines = ImmutableSortedDictionary<string, DossierTick>.Empty.Add("1-KNĐ", right);
        @case
            .RefusesAt("dossier.9", new TickPapers(lines.Add("9", right)) { By = Secretary })
            .ShouldContain("no item “9”");
        @case
            .RefusesAt(
                "dossier.1-KNĐ",
                new TickPapers(lines.SetItem("1-KNĐ", right with { PaperDate = @case.Today.AddDays(1) }))
                {
                    By = Secretary,
                }
            )
            .ShouldContain("in the future");
        @case.Does(new TickPapers(lines) { By = Secretary });
        @case.State.Dossier["1-KNĐ"].State.ShouldBe(DossierState.Checked);
    }

    [Fact]
    public void A_failed_check_is_reported_at_the_failing_row()
    {
        var @case = Asked();
        @case
            .RefusesAt(
                "rows[1].n",
                @case.Completing("answer", data: """{"answeredOn":"2026-02-21","rows":[{"n":3},{"n":4}]}""")
            )
            .ShouldBe("The number 4 is too large.");
    }

    [Fact]
    public void A_date_that_is_too_early_or_in_the_future_is_refused()
    {
        var @case = Asked();
        @case
            .RefusesAt("answeredOn", @case.Completing("answer", data: """{"answeredOn":"2026-02-19"}"""))
            .ShouldContain("20/02/2026");
        @case
            .RefusesAt("answeredOn", @case.Completing("answer", data: """{"answeredOn":"2026-03-03"}"""))
            .ShouldContain("future");
        @case.Completes("answer", data: """{"answeredOn":"2026-02-20"}""");
    }

    [Fact]
    public void Opening_a_case_without_permission_or_outside_a_cell_is_refused()
    {
        var @case = Unopened(Procedure.Read());
        @case.Refuses(
            new OpenCase(default, ATree.Id(6), @case.Subject, CaseJson.Empty) { By = Stranger },
            "may-not-start"
        );
        @case.Refuses(
            new OpenCase(default, ATree.Id(3), @case.Subject, CaseJson.Empty) { By = Secretary },
            "not-a-cell"
        );
    }

    /// <summary>A refused form leaves nothing behind: the next attempt starts from the same state.</summary>
    [Fact]
    public void A_refusal_changes_nothing()
    {
        var @case = Of(Procedure);
        var before = CaseJson.Write(@case.State);
        @case.Decide(@case.Completing("ask", "done", ticked: "1-KNĐ")).ShouldBeOfType<Refused>();
        CaseJson.Write(@case.State).ShouldBe(before);
    }
}
