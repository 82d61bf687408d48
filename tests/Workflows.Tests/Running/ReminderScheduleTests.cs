using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Workflows.Tests.Checks;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The step "check" is due on Monday 9-3-2026. 101 has the work, 106 is the officer and 108 the commune's secretary.</summary>
public sealed class ReminderScheduleTests
{
    private const string ToCommune =
        """{"offset":2,"to":["committee-secretary@commune"],"note":{"vi":"Đôn đốc {ask.topic}"}}""";

    private const string Form = """
        {"fields":[{"id":"topic","type":"text","vi":"Việc"},{"id":"health","type":"text","vi":"Sức khỏe","private":true}]}
        """;

    private static WorkflowBuilder Step(string rows, string secrecy = "B") =>
        new WorkflowBuilder()
            .Task("ask", Form)
            .Task(
                "check",
                $$$"""{"class":"{{{secrecy}}}","deadline":{"lasts":{"amount":5,"unit":"working-days"},"schedule":[{{{rows}}}]}}"""
            )
            .Task("file")
            .Finish("done")
            .Lines("ask > check, check > file, file > done");

    private static WorkflowBuilder WithSpan(string due, string reminders, string secrecy = "B") =>
        Step("", secrecy)
            .With(
                "spans",
                $$"""
                [{"id":"all","vi":"Cả việc","due":{"value":"{{due}}"},"statutory":true,"startsAt":"ask","until":"file",
                  "who":[{"role":"organisation-officer","of":"grassroots"}],{{reminders}}}]
                """
            );

    private static ACase Asked(WorkflowBuilder drawn)
    {
        var @case = Of(drawn, subject: 150);
        @case.Completes("ask", data: """{"topic":"việc A"}""");
        return @case;
    }

    private static string[] SentBy(ACase @case, string day) =>
        [.. @case.On(day).FireDueTimers().Events.OfType<Reminded>().Select(InShort)];

    private static string InShort(Reminded reminder) =>
        $"{reminder.On.Day}: {string.Join(' ', reminder.To.Select(to => to.Person.Value))} {reminder.Note}".Trim();

    [Fact]
    public void A_row_reminds_its_post_with_the_filled_sentence()
    {
        var @case = Asked(Step(ToCommune));
        SentBy(@case, "10-03-2026").ShouldBeEmpty();
        SentBy(@case, "11-03-2026").ShouldBe(["11: 108 Đôn đốc việc A"]);
        @case.Events.OfType<Reminded>().Single().IsDesigned.ShouldBeTrue();
    }

    [Fact]
    public void Rows_are_sent_by_their_days_whatever_their_order_and_units()
    {
        var @case = Asked(Step("""{"offset":6,"to":"handler"},{"offset":7,"unit":"days","to":"subject.person"}"""));
        SentBy(@case, "16-03-2026").ShouldBe(["16: 150"]);
        SentBy(@case, "17-03-2026").ShouldBe(["16: 150", "17: 101"]);
    }

    [Fact]
    public void Two_rows_on_one_day_lose_no_recipient_and_no_sentence()
    {
        var @case = Asked(Step($$"""{{ToCommune}},{"offset":2,"to":["handler","committee-secretary@commune"]}"""));
        SentBy(@case, "11-03-2026").ShouldBe(["11: 101", "11: 108 Đôn đốc việc A"]);
    }

    [Fact]
    public void After_downtime_only_duplicate_reminders_are_left_out()
    {
        const string rows = $$"""
            {"offset":-1,"to":"handler"},{"offset":0,"to":["handler","clerk@grassroots"]},{{ToCommune}},
            {"offset":3,"to":["handler","committee-secretary@commune"]}
            """;
        SentBy(Asked(Step(rows)), "20-03-2026").ShouldBe(["9: 107", "11: 108 Đôn đốc việc A", "12: 101 108"]);
    }

    [Fact]
    public void A_row_that_finds_nobody_is_recorded()
    {
        var @case = Asked(Step("""{"offset":1,"to":"committee-secretary@sectional"},{"offset":1,"to":"handler"}"""));
        SentBy(@case, "10-03-2026").ShouldBe(["10:", "10: 101"]);
    }

    [Fact]
    public void A_secret_step_sends_no_sentence_and_nothing_to_the_person_concerned()
    {
        var @case = Asked(Step("""{"offset":1,"to":["handler","subject.person"],"note":"Gấp"}""", "C"));
        SentBy(@case, "10-03-2026").ShouldBe(["10: 101"]);
    }

    [Theory]
    [InlineData("B", "9: 106 101 104 Gấp")]
    [InlineData("C", "9: 106 104 Gấp")]
    public void A_span_reminds_the_assignees_of_its_open_work_unless_that_is_secret(string secrecy, string sent)
    {
        const string schedule = """ "schedule":[{"offset":0,"to":["handler","head"],"note":"Gấp"}] """;
        SentBy(Asked(WithSpan("2026-03-09", schedule, secrecy)), "09-03-2026").ShouldBe([sent]);
    }

    [Fact]
    public void A_statutory_limit_that_is_over_when_it_starts_escalates_at_once()
    {
        var @case = Asked(WithSpan("2026-02-03", """ "ladder":"ladder.statutory" """));
        SentBy(@case, "02-03-2026").ShouldBe(["4: 106 101 104 110"]);
        @case.Events.OfType<Reminded>().Single().IsDesigned.ShouldBeFalse();
    }

    [Fact]
    public void A_migrated_case_gets_the_new_rows_even_if_only_the_sentence_has_changed()
    {
        var @case = Asked(Step("""{"offset":2,"to":"committee-secretary@commune"}"""));
        Move(@case, ToCommune);
        SentBy(@case, "11-03-2026").ShouldBe(["11: 108 Đôn đốc việc A"]);
    }

    [Fact]
    public void Undoing_a_migration_restores_the_old_schedule()
    {
        var @case = Asked(Step(ToCommune));
        var first = @case.Definition;
        Move(@case, """{"offset":-3,"to":"handler"},{"offset":1,"to":"handler"}""");
        SentBy(@case, "04-03-2026").ShouldBe(["4: 101"]);

        @case.With(first).Does(new UndoMigration("Nhầm") { By = Administrator });

        SentBy(@case, "11-03-2026").ShouldBe(["4: 101", "11: 108 Đôn đốc việc A"]);
    }

    [Fact]
    public void A_step_undone_after_a_migration_uses_the_new_schedule()
    {
        var @case = Asked(Step(""));
        var item = @case.Item("check").Id;
        @case.Completes("check");
        Move(@case, ToCommune);

        @case.Does(new TakeBack(item) { By = Secretary });

        SentBy(@case, "11-03-2026").ShouldBe(["11: 108 Đôn đốc việc A"]);
    }

    private static void Move(ACase @case, string rows)
    {
        var next = Step(rows).Read(version: 2);
        var move = new MigrateCase(
            @case.Definition,
            next.VersionId,
            ImmutableSortedDictionary<string, string>.Empty,
            "Lịch nhắc mới"
        )
        {
            By = Administrator,
        };
        @case.With(next).Does(move);
    }

    [Theory]
    [InlineData("""{"offset":1,"to":["mayor@commune"]}""", "unknown-role-or-place", "to[0].role")]
    [InlineData("""{"offset":1,"to":["clerk@district"]}""", "unknown-role-or-place", "to[0].of")]
    [InlineData("""{"offset":1,"to":["ask.nobody"]}""", "unknown-path", "to[0]")]
    [InlineData("""{"offset":1,"to":"head","note":"{ask.nothing}"}""", "unknown-path", "note")]
    [InlineData("""{"offset":1,"to":"head","note":"[Họ tên]"}""", "unknown-bracket", "note")]
    [InlineData("""{"offset":1,"to":"head","note":"{ask.health}"}""", "secret-in-mail", "note")]
    [InlineData("""{"to":"head"}""", "unreadable", "offset")]
    [InlineData("""{"offset":1,"to":"head","onDay":0}""", "unreadable", "onDay")]
    [InlineData("""{"offset":1,"to":"head","repeat":"often"}""", "unreadable", "repeat")]
    public void A_faulty_row_blocks_publishing(string row, string check, string property)
    {
        var errors = CheckExamples.All(Step(row).Json).Where(problem => problem.Severity == Severity.Error);
        errors.Select(error => $"{error.Check} {error.Path}").ShouldBe([$"{check} deadline.schedule[0].{property}"]);
    }

    [Theory]
    [InlineData(150, "B", 150)]
    [InlineData(Applicant, "B", 101)]
    [InlineData(150, "C", 101)]
    public void A_notice_reaches_the_person_concerned_if_they_have_an_account_and_may_know(
        int subject,
        string secrecy,
        int recipient
    )
    {
        const string notice = """
            {"to":[{"person":"subject.person","orElse":{"role":"cell-secretary","of":"cell"}}],
             "mail":{"subject":{"vi":"Báo"},"text":{"vi":"Đã nhận."}}}
            """;
        var drawn = new WorkflowBuilder()
            .Task("ask")
            .Activity("tell", "Procedures.Notice", notice)
            .Finish("done")
            .Lines("ask > tell, tell > done")
            .With("class", $"\"{secrecy}\"");

        var sent = Of(drawn, subject: subject).Completes("ask").Events.OfType<NoticeSent>().Single();

        sent.To.Select(to => to.Person.Value).ShouldBe([recipient]);
    }
}
