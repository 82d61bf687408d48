using Procedures.Organisations;
using Procedures.Running;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A case as one of many that an officer closes. Its step "check" is due on 9-3-2026.</summary>
public sealed class BulkClosingTests
{
    private static readonly Guid Closing = new("00000000-0000-0000-0000-0000000000c1");

    public static TheoryData<string> Reasons => [.. ClosingReasons.All];

    /// <summary>The case from which the fixture "format-1-closed" was written.</summary>
    internal static ACase FixtureCase()
    {
        var @case = Waiting();
        @case.Does(Close() with { Note = "Tồn từ năm trước" });
        @case.Does(Undo());
        @case.Completes("check");
        return @case;
    }

    [Theory, MemberData(nameof(Reasons))]
    public void A_closed_case_ends_with_its_reason_and_does_nothing_else(string reason)
    {
        var @case = Waiting();

        var closed = @case.Does(Close(reason));

        (@case.State.Status, @case.State.Outcome, @case.OpenSteps).ShouldBe((CaseStatus.Withdrawn, reason, ""));
        @case.State.Deadlines.ShouldBeEmpty();
        closed
            .Events.Select(@event => @event.GetType())
            .Distinct()
            .ShouldBe([typeof(ClosedInBulk), typeof(WorkItemClosed), typeof(DeadlineEnded), typeof(CaseFinished)]);
    }

    [Fact]
    public void Undo_restores_the_same_tasks_and_overdue_ones_stay_overdue()
    {
        var @case = Waiting().On("20-04-2026").FireDueTimers();
        var before = @case.State;
        @case.Does(Close());

        @case.On("04-05-2026").Does(Undo());

        CaseJson.Write(@case.State with { Version = before.Version }).ShouldBe(CaseJson.Write(before));
    }

    [Fact]
    public void A_deadline_missed_while_the_case_was_closed_is_overdue_without_old_reminders()
    {
        var @case = Waiting();
        @case.Does(Close());

        @case.On("04-05-2026").Does(Undo());
        @case.FireDueTimers();

        (@case.DeadlineOf("check").Due, @case.DeadlineOf("check").Passed).ShouldBe(
            (ShippedRules.Day("09-03-2026"), true)
        );
        @case.Events.OfType<Reminded>().ShouldBeEmpty();
    }

    [Fact]
    public void A_suspended_case_comes_back_suspended()
    {
        var @case = Waiting();
        @case.Does(new Suspend("Chờ xác minh", @case.Today) { By = Secretary });
        @case.Does(Close());

        @case.Does(Undo());

        @case.State.Suspension.ShouldNotBeNull().Reason.ShouldBe("Chờ xác minh");
        @case.DeadlineOf("check").RestingWith.ShouldBe(5);
    }

    [Fact]
    public void A_completed_task_makes_a_closing_stale_but_a_reminder_does_not()
    {
        var @case = Of(Procedure());
        var first = MarkOf(@case);
        @case.Completes("ask");
        var second = MarkOf(@case);
        @case.On("20-04-2026").FireDueTimers();

        @case.Events.OfType<Reminded>().ShouldNotBeEmpty();
        @case.Refuses(Close() with { Mark = first }, "changed-meanwhile");
        @case.Does(Close() with { Mark = second });
    }

    [Fact]
    public void Only_a_responsible_officer_closes_a_case_or_an_administrator_if_its_procedure_is_retired()
    {
        var @case = Waiting();

        @case.Refuses(Close() with { By = Secretary, IsRetired = true }, "not-allowed");
        @case.Refuses(Close() with { By = Administrator }, "not-allowed");
        @case.Does(Close() with { By = Administrator, IsRetired = true });

        @case.Refuses(Undo() with { By = Secretary }, "not-allowed");
        @case.Does(Undo() with { By = Administrator });
    }

    [Fact]
    public void A_case_that_changed_the_register_cannot_close_as_a_mistake_and_keeps_its_entries_on_lapsing()
    {
        const string Effects = """[{"kind":"person-became-applicant","from":"today","cell":"case.organisation"}]""";
        var drawn = new WorkflowBuilder().Task("ask").Register("note", Effects).Task("check").Finish("done");
        var @case = Of(drawn.Lines("ask > note, note > check, check > done"));
        @case.Completes("ask");

        @case.Refuses(Close(ClosingReasons.OpenedByMistake), "cannot-close");
        @case.Does(Close());
        @case.Does(Undo());

        @case.Events.OfType<RegisterUndone>().ShouldBeEmpty();
    }

    [Fact]
    public void Closing_at_a_restricted_step_is_refused_with_its_neutral_label()
    {
        var drawn = new WorkflowBuilder().Task("names", """{"class":"C","neutral":{"vi":"Chuẩn bị"}}""").Finish("done");

        Of(drawn.Lines("names > done")).Refuses(Close(), "cannot-close").Sentence.Vi.ShouldBe("Chuẩn bị");
    }

    [Theory]
    [InlineData("B", typeof(Refused))]
    [InlineData("C", typeof(Accepted))]
    public void An_act_of_the_level_above_bars_the_officer_only_if_the_page_shows_it(string @class, Type answer)
    {
        Command[] commands =
        [
            Close(),
            Close(ClosingReasons.OpenedByMistake),
            new Discard("Lập nhầm") { By = Officer },
            new Discard(null) { By = Secretary },
            new ReopenFrom("ask", "Làm lại") { By = Officer },
        ];

        foreach (var command in commands)
            ReviewedAbove(@class).Decide(command).ShouldBeOfType(answer, command.ToString());
    }

    [Fact]
    public void A_restricted_step_can_be_corrected_only_after_the_closing_is_undone()
    {
        var @case = ReviewedAbove("C");
        var reviewer = new Actor(@case.State.Visits["review"].By, "Người xem xét");
        var corrected = System.Text.Json.JsonElement.Parse("""{"text":"hai"}""");
        var correction = new CorrectStep("review", corrected, "Gõ nhầm") { By = reviewer };
        @case.Does(Close());

        @case.Refuses(correction, "case-closed");
        @case.Does(Undo());
        @case.Does(correction);
    }

    [Fact]
    public void Undoing_one_closing_does_not_reopen_a_case_closed_by_another()
    {
        var @case = Waiting();
        @case.Does(Close());
        @case.Does(Undo());
        @case.Refuses(Undo(), "nothing-to-undo");

        @case.Does(Close() with { Closing = Guid.Empty });

        @case.Refuses(Undo(), "nothing-to-undo");
        @case.Refuses(new ReopenFrom("ask", "Làm lại") { By = Officer }, "case-closed");
    }

    [Fact]
    public void A_closing_cannot_be_undone_after_the_subject_has_died()
    {
        var @case = Waiting();
        @case.Does(Close());

        @case.SubjectState = MemberStates.Deceased;

        @case.Refuses(Undo(), "cannot-undo-closing").Sentence.En.ShouldContain("died");
    }

    [Fact]
    public void A_closing_cannot_be_undone_after_a_correction()
    {
        var @case = Waiting();
        @case.Does(Close(ClosingReasons.DoneOnPaper));
        var corrected = System.Text.Json.JsonElement.Parse("""{"text":"hai"}""");

        @case.Does(new CorrectStep("ask", corrected, "Gõ nhầm") { By = Secretary });

        @case.Refuses(Undo(), "cannot-undo-closing").Sentence.En.ShouldContain("corrected");
    }

    private static WorkflowBuilder Procedure() =>
        new WorkflowBuilder()
            .Task("ask", """{"fields":[{"id":"text","type":"text","vi":"Nội dung"}]}""")
            .Task("check", """{"deadline":{"lasts":{"amount":5,"unit":"working-days"},"remind":[-1,2]}}""")
            .Finish("done")
            .Lines("ask > check, check > done");

    private static ACase Waiting()
    {
        var @case = Of(Procedure());
        @case.Completes("ask", data: """{"text":"một"}""");
        return @case;
    }

    private static ACase ReviewedAbove(string @class)
    {
        var review = $$"""
            { "class": "{{@class}}", "who": [{"role":"provincial-organisation-officer","of":"province"}],
              "fields": [{"id":"text","type":"text","vi":"Nội dung"}] }
            """;
        var drawn = new WorkflowBuilder().Task("ask").Task("review", review).Task("check").Finish("done");
        var @case = Of(drawn.Lines("ask > review, review > check, check > done"));
        @case.Completes("ask");
        var reviewer = @case.State.WorkItems.Values.Single().Assignees[0];
        @case.Completes("review", by: new(reviewer.Person, reviewer.Name), data: """{"text":"một"}""");
        return @case;
    }

    private static string MarkOf(ACase @case) => CloseInBulk.MarkOf(@case.State, @case.Definition);

    private static CloseInBulk Close(string reason = ClosingReasons.Lapsed) => new(Closing, reason) { By = Officer };

    private static UndoClosing Undo() => new(Closing) { By = Officer };
}
