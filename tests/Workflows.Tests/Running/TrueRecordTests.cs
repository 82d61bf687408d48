using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>The engine states no fact by itself. The cases are opened on 2 March 2026.</summary>
public sealed class TrueRecordTests
{
    private const int Deputy = 102;
    private const int WithoutAccount = 203;

    private const string Dated = """
        {"eventDate":"on","fields":[{"id":"on","type":"date","vi":"Ngày","required":true,"prefill":"today"}]}
        """;

    private static ACase Voting() =>
        Of(
            new WorkflowBuilder()
                .Vote("vote")
                .Finish("done")
                .Lines("vote > done, vote.not-reached > done, vote.no-meeting > done")
        );

    private static string Count(int secondPerson, string? confirmation = null) =>
        VoteTests.Sheet(14, 6, secondPerson: secondPerson)[..^1]
        + (confirmation is null ? "}" : $$""","confirmation":"{{confirmation}}"}""");

    /// <summary>Two dated steps, and between them one that prints a paper but names no date.</summary>
    private static ACase WithPaper() =>
        Of(
            new WorkflowBuilder()
                .Task("apply", Dated)
                .Task("submit")
                .Task("receive", Dated)
                .Finish("done")
                .Lines("apply > submit, submit > receive, receive > done")
                .With("papers", """[{"code":"TTr","vi":"Tờ trình","of":["submit"],"template":"submission"}]""")
        );

    private static string Recorded(ACase @case, string step, string field) =>
        Value.GetValue(@case.State.Visits[step].Data, field).Print();

    [Theory]
    [InlineData("on-paper", "on-paper")]
    [InlineData(null, "not-given")]
    [InlineData("by-other", "not-given")]
    public void A_second_person_without_an_account_has_signed_only_if_the_form_says_so(string? said, string recorded)
    {
        var @case = Voting();

        @case.Completes("vote", data: Count(WithoutAccount, said));

        Recorded(@case, "vote", PaperConfirmation.Id).ShouldBe(recorded);
    }

    [Fact]
    public void A_page_asks_about_the_signature_only_for_a_second_person_without_an_account()
    {
        var @case = Voting();

        @case.Preview("vote", Count(Deputy)).NotAsked.ShouldContain(PaperConfirmation.Id);
        @case.Preview("vote", Count(WithoutAccount)).NotAsked.ShouldNotContain(PaperConfirmation.Id);
        var fromPage = @case.Completing("vote", data: Count(WithoutAccount)) with { IsFromPage = true };
        @case.RefusesAt(PaperConfirmation.Id, fromPage).ShouldNotBeEmpty();
    }

    [Fact]
    public void Nobody_signs_on_paper_for_a_second_person_with_an_account()
    {
        var @case = Voting();

        @case.Completes("vote", data: Count(Deputy, "on-paper"));
        @case.Does(@case.Completing("vote", "confirm") with { By = Person(Deputy) });

        Recorded(@case, "vote", PaperConfirmation.Id).ShouldBeEmpty();
    }

    [Fact]
    public void An_event_that_did_not_happen_keeps_only_the_fields_of_its_outcome()
    {
        const string Ceremony = """
            {"fields":[
              {"id":"oath","type":"yesNo","vi":"Đã tuyên thệ","requiredWhen":{"field":"outcome","op":"is","value":"held"}},
              {"id":"cause","type":"text","vi":"Vì sao","shownWhen":{"field":"outcome","op":"is","value":"postpone"}},
              {"id":"detail","type":"text","vi":"Chi tiết","shownWhen":{"field":"cause","op":"is-not-empty"}}],
             "outcomes":[{"id":"held","vi":"Đã tổ chức"},{"id":"postpone","vi":"Hoãn","didNotHappen":true,"returnsTo":["ceremony"]}]}
            """;
        var @case = Of(new WorkflowBuilder().Task("ceremony", Ceremony).Finish("done").Lines("ceremony.held > done"));

        @case.Completes("ceremony", "postpone", data: """{"oath":true,"cause":"Mưa","detail":"Ngập"}""");

        @case.State.Visits["ceremony"].Data.EnumerateObject().Select(field => field.Name).ShouldBe(["cause", "detail"]);
        @case.Item("ceremony").Returned.ShouldBeNull();
    }

    [Theory]
    [InlineData("2026-02-27", "02/03/2026")]
    [InlineData("2026-02-26", "")]
    public void A_step_suggests_today_unless_the_step_before_was_entered_late(string applied, string suggested)
    {
        var @case = WithPaper();

        @case.Completes("apply", data: $$"""{"on":"{{applied}}"}""");

        Value.GetValue(@case.Preview("submit", "{}").Prefill, StepDay.FieldId).Print().ShouldBe(suggested);
    }

    [Fact]
    public void A_page_requires_the_day_of_a_late_step_that_prints_and_the_step_gets_that_day()
    {
        var @case = WithPaper();
        @case.Completes("apply", data: """{"on":"2026-01-10"}""");

        @case.RefusesAt(StepDay.FieldId, @case.Completing("submit") with { IsFromPage = true }).ShouldNotBeEmpty();
        @case.Completes("submit", data: """{"doneOn":"2026-01-12"}""");

        @case.State.Visits["submit"].EventDate.ShouldBe(new(2026, 1, 12));
        Value.GetValue(@case.Preview("receive", "{}").Prefill, "on").IsEmpty.ShouldBeTrue();
    }

    [Theory]
    [InlineData("2026-01-09", true)]
    [InlineData("2026-01-10", false)]
    public void A_day_before_the_last_dated_step_gets_a_warning(string received, bool isWarned)
    {
        var @case = WithPaper();
        @case.Completes("apply", data: """{"on":"2026-01-10"}""");
        @case.Completes("submit");

        var offer = @case.Preview("receive", $$"""{"on":"{{received}}"}""");

        offer.Warnings.Any(warning => warning.En.Contains("(10/01/2026)", StringComparison.Ordinal)).ShouldBe(isWarned);
    }

    [Fact]
    public void A_step_that_prints_a_paper_takes_the_subject_s_name_from_the_register()
    {
        var @case = WithPaper();
        @case.Completes("apply", data: """{"on":"2026-03-02"}""");
        @case.State.Subject.Name.ShouldNotBe($"Đảng viên {Applicant}");

        @case.Completes("submit");

        @case.State.Subject.Name.ShouldBe($"Đảng viên {Applicant}");
    }

    [Theory, InlineData("2026-02-27", true), InlineData("2026-02-20", false)]
    public void A_form_is_blocked_only_if_its_check_fails_on_the_day_that_it_gives(string day, bool isBlocked)
    {
        const string Decision = """
            {"eventDate":"on","fields":[{"id":"on","type":"date","vi":"Ngày","required":true}],
             "checks":[{"id":"same","path":"on","vi":"Phải cùng ngày.","that":{"field":"on","op":"is","value":{"field":"hear.on"}}}]}
            """;
        var @case = Of(
            new WorkflowBuilder()
                .Task("hear", Dated)
                .Task("decide", Decision)
                .Finish("done")
                .Lines("hear > decide, decide > done")
        );
        @case.Completes("hear", data: """{"on":"2026-02-20"}""");

        @case.Preview("decide", "{}").Obstacles.ShouldBeEmpty();
        @case.Preview("decide", $$"""{"on":"{{day}}"}""").Obstacles.Any().ShouldBe(isBlocked);
    }

    [Theory]
    [InlineData("2026-01-05", "294-QĐ/TW, 26-5-2025")]
    [InlineData("2026-12-10", "294-QĐ/TW, 26-5-2025 → 208-QĐ/TW")]
    public void A_rule_s_source_names_the_text_that_papers_cite_instead(string day, string source)
    {
        var files = Directory
            .GetFiles(Path.Combine(Scenarios.Shipped.Folder, "rules"))
            .Append(Path.Combine(Scenarios.Shipped.Folder, "regulations", "generations.json"))
            .ToDictionary(file => Path.GetRelativePath(Scenarios.Shipped.Folder, file), File.ReadAllText);
        var rules = new Procedures.Overrides.Shipped(files).Rules;

        $"{rules.GetValue("vote.cell.ordinary", DateOnly.Parse(day, null)).Basis}".ShouldBe(source);
    }

    [Fact]
    public void A_page_asks_for_the_number_of_a_paper_that_was_signed_long_before_its_task_opened()
    {
        const string Resolution = """
            {"type":"Procedures.Document","eventDate":"signedOn",
             "document":{"code":"NQ","vi":"Nghị quyết","series":"NQ/CB","issuer":"cell","numberField":"number","dateField":"signedOn"}}
            """;
        var @case = Of(
            new WorkflowBuilder()
                .Task("apply", Dated)
                .Task("issue", Resolution)
                .Finish("done")
                .Lines("apply > issue, issue.issued > done")
        );
        @case.Completes("apply", data: """{"on":"2026-01-10"}""");
        CompleteWorkItem Signed(string day) =>
            @case.Completing("issue", "issued", data: $$"""{"signedOn":"{{day}}"}""") with
            {
                IsFromPage = true,
            };

        @case.RefusesAt("number", Signed("2026-01-20")).ShouldContain("signed on 20/01/2026");
        // this one has only waited for its signer
        @case.On("12-03-2026").Does(Signed("2026-03-02"));

        @case.State.Papers.ShouldHaveSingleItem().Number.ShouldBe("01-NQ/CB");
    }

    [Fact]
    public void A_returned_step_that_is_dated_after_its_successor_gets_a_warning()
    {
        const string Review =
            """{"outcomes":[{"id":"agree","vi":"Đồng ý"},{"id":"supplement","vi":"Bổ sung","supplement":true,"returnsTo":["apply"]}]}""";
        var @case = Of(
            new WorkflowBuilder()
                .Task("apply", Dated)
                .Task("receive", Dated)
                .Task("review", Review)
                .Finish("done")
                .Lines("apply > receive, receive > review, review.agree > done")
        );
        @case.Completes("apply", data: """{"on":"2026-01-10"}""");
        @case.Completes("receive", data: """{"on":"2026-01-12"}""");
        @case.Completes("review", "supplement", comment: "Thiếu đơn");

        @case.Preview("apply", """{"on":"2026-01-13"}""").Warnings.ShouldHaveSingleItem().En.ShouldContain("is after");
    }
}
