using System.Text.Json.Nodes;
using Procedures.Workflows.Tests.Checks;

namespace Procedures.Workflows.Tests.Running;

/// <summary>A cyclic or oversized term blocks publishing. In a stored version, it affects only the cases of that version.</summary>
public sealed class EndlessTermTests
{
    private const string AsksForA = """{"field":"terms.a","op":"is-not-empty"}""";

    public static TheoryData<string> Endless => ["cycle", "long chain", "doubling"];

    private static string TermsOf(string shape) =>
        shape switch
        {
            "cycle" => """{"a":{"sum":["terms.b"]},"b":{"sum":["terms.a"]}}""",
            "long chain" => Chain(levels: 5_000, uses: 1),
            _ => Chain(levels: 40, uses: 2),
        };

    /// <summary>The term "a" above a chain of terms, each of which sums copies of the next.</summary>
    private static string Chain(int levels, int uses)
    {
        var terms = new JsonObject { ["a"] = "terms.t0", [$"t{levels}"] = 1 };
        for (var level = 0; level < levels; level++)
        {
            var next = Enumerable.Repeat($"terms.t{level + 1}", uses).Select(path => JsonValue.Create(path));
            terms[$"t{level}"] = new JsonObject { ["sum"] = new JsonArray([.. next]) };
        }
        return terms.ToJsonString();
    }

    private static WorkflowBuilder AskingAfter(WorkflowBuilder first, string terms) =>
        first
            .Decision("ask", AsksForA)
            .Finish("end")
            .Lines("first > ask, ask.True > end, ask.False > end")
            .With("terms", terms);

    [Theory, MemberData(nameof(Endless))]
    public void An_endless_term_blocks_publishing(string shape) =>
        CheckExamples
            .All(AskingAfter(new WorkflowBuilder().Task("first"), TermsOf(shape)).Json)
            .ShouldHaveSingleItem()
            .Check.ShouldBe("endless-term");

    [Fact]
    public void The_refusal_names_the_whole_cycle() =>
        CheckExamples
            .All(AskingAfter(new WorkflowBuilder().Task("first"), TermsOf("cycle")).Json)
            .Single()
            .Sentence.Vi.ShouldContain("“a” → “b” → “a”");

    [Theory, MemberData(nameof(Endless))]
    public void A_step_that_needs_an_endless_term_parks_its_token(string shape)
    {
        var @case = ACase.Of(AskingAfter(new WorkflowBuilder().Task("first"), TermsOf(shape)));
        @case.Completes("first");
        @case.State.Faults.ShouldHaveSingleItem().Fault.ShouldNotBeNull().ShouldContain("terms.a");
    }

    [Fact]
    public void The_longest_chain_that_may_be_published_is_computed()
    {
        CheckExamples
            .All(AskingAfter(new WorkflowBuilder().Task("first"), Chain(levels: 49, uses: 1)).Json)
            .ShouldContain(problem => problem.Check == "endless-term");
        var drawn = AskingAfter(new WorkflowBuilder().Task("first"), Chain(levels: 48, uses: 1));
        CheckExamples.All(drawn.Json).ShouldNotContain(problem => problem.Check == "endless-term");
        var @case = ACase.Of(drawn);
        @case.Completes("first");
        @case.State.Outcome.ShouldBe("end");
    }

    [Fact]
    public void A_timer_that_leads_to_an_endless_term_parks_the_token()
    {
        var @case = ACase.Of(
            AskingAfter(new WorkflowBuilder().Wait("first", """{"addDays":["today",1]}"""), TermsOf("cycle"))
        );
        @case.On("04-03-2026").FireDueTimers();
        @case.State.Faults.ShouldHaveSingleItem().Node.ShouldBe("ask");
    }

    [Fact]
    public void A_timer_that_evaluates_an_endless_term_parks_the_token_and_does_not_fire_again()
    {
        var drawn = new WorkflowBuilder()
            .Wait("first", """{"addDays":["today",1]}""")
            .Task("next")
            .Finish("end")
            .Lines("first > next, next > end")
            .With(
                "spans",
                """[{"id":"whole","vi":"Cả việc","startsAt":"first","from":"terms.a","rule":"sla.admission.opinions","until":["next"]}]"""
            )
            .With("terms", TermsOf("cycle"));
        var @case = ACase.Of(drawn);
        @case.State.Faults.ShouldBeEmpty();
        @case.On("04-03-2026").FireDueTimers();
        @case.State.Faults.ShouldHaveSingleItem().Node.ShouldBe("first");
        @case.State.Deadlines.ShouldBeEmpty();
    }

    [Fact]
    public void A_form_that_needs_an_endless_term_is_refused_with_a_message()
    {
        var step = """{"fields":[{"id":"on","type":"date","vi":"Ngày","notBefore":["terms.a"]}]}""";
        var @case = ACase.Of(
            new WorkflowBuilder().Task("first", step).Finish("end").Lines("first > end").With("terms", TermsOf("cycle"))
        );
        @case
            .Refuses(@case.Completing("first", data: """{"on":"2026-03-02"}"""), "rule-missing")
            .Sentence.Vi.ShouldContain("terms.a");
    }
}
