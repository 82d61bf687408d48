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

    /// <summary>The story of the fixture of these events.</summary>
    internal static ACase Story()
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

        (@case.State.Status, @case.State.Outcome, @case.Waiting).ShouldBe((CaseStatus.Withdrawn, reason, ""));
        @case.State.Deadlines.ShouldBeEmpty();
        closed
            .Events.Select(@event => @event.GetType())
            .Distinct()
            .ShouldBe([typeof(ClosedInBulk), typeof(WorkItemClosed), typeof(DeadlineEnded), typeof(CaseFinished)]);
    }

    [Fact]
    public void The_undo_brings_back_the_same_work_and_late_work_stays_late()
    {
        var @case = Waiting().On("20-04-2026").TimePasses();
        var before = @case.State;
        @case.Does(Close());

        @case.On("04-05-2026").Does(Undo());

        CaseJson.Write(@case.State with { Version = before.Version }).ShouldBe(CaseJson.Write(before));
    }

    [Fact]
    public void A_day_that_passed_while_the_case_was_closed_is_late_and_sends_no_old_reminder()
    {
        var @case = Waiting();
        @case.Does(Close());

        @case.On("04-05-2026").Does(Undo());
        @case.TimePasses();

        (@case.DeadlineOf("check").Due, @case.DeadlineOf("check").Passed).ShouldBe((Shelf.Day("09-03-2026"), true));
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
    public void Work_changes_the_mark_and_a_reminder_does_not()
    {
        var @case = Of(Procedure());
        var first = MarkOf(@case);
        @case.Completes("ask");
        var second = MarkOf(@case);
        @case.On("20-04-2026").TimePasses();

        @case.Events.OfType<Reminded>().ShouldNotBeEmpty();
        @case.Refuses(Close() with { Mark = first }, "changed-meanwhile");
        @case.Does(Close() with { Mark = second });
    }

    [Fact]
    public void Only_a_responsible_officer_closes_and_an_administrator_only_what_is_retired()
    {
        var @case = Waiting();

        @case.Refuses(Close() with { By = Secretary, IsRetired = true }, "not-allowed");
        @case.Refuses(Close() with { By = Administrator }, "not-allowed");
        @case.Does(Close() with { By = Administrator, IsRetired = true });

        @case.Refuses(Undo() with { By = Secretary }, "not-allowed");
        @case.Does(Undo() with { By = Administrator });
    }

    [Fact]
    public void A_case_that_wrote_into_the_register_is_no_mistake_and_keeps_its_entries_when_it_lapses()
    {
        const string Effects = """[{"kind":"person-became-applicant","from":"today","cell":"case.organisation"}]""";
        var drawn = new Drawn().Task("ask").Register("note", Effects).Task("check").Finish("done");
        var @case = Of(drawn.Lines("ask > note, note > check, check > done"));
        @case.Completes("ask");

        @case.Refuses(Close(ClosingReasons.OpenedByMistake), "cannot-close");
        @case.Does(Close());
        @case.Does(Undo());

        @case.Events.OfType<RegisterUndone>().ShouldBeEmpty();
    }

    [Fact]
    public void A_case_that_waits_only_at_a_secret_step_stays_open_with_the_words_of_its_page()
    {
        var drawn = new Drawn().Task("names", """{"class":"C","neutral":{"vi":"Chuẩn bị"}}""").Finish("done");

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
    public void A_secret_step_is_corrected_only_after_the_undo_so_that_no_refusal_tells_of_it()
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
    public void The_undo_of_one_closing_leaves_a_case_that_another_has_closed()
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
    public void A_case_does_not_come_back_after_the_death_of_its_person()
    {
        var @case = Waiting();
        @case.Does(Close());

        @case.SubjectState = MemberStates.Deceased;

        @case.Refuses(Undo(), "cannot-undo-closing").Sentence.En.ShouldContain("died");
    }

    [Fact]
    public void The_undo_voids_no_correction()
    {
        var @case = Waiting();
        @case.Does(Close(ClosingReasons.DoneOnPaper));
        var corrected = System.Text.Json.JsonElement.Parse("""{"text":"hai"}""");

        @case.Does(new CorrectStep("ask", corrected, "Gõ nhầm") { By = Secretary });

        @case.Refuses(Undo(), "cannot-undo-closing").Sentence.En.ShouldContain("corrected");
    }

    private static Drawn Procedure() =>
        new Drawn()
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
        var drawn = new Drawn().Task("ask").Task("review", review).Task("check").Finish("done");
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
