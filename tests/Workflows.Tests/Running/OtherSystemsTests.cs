using System.Text.Json;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Running;

public sealed class OtherSystemsTests
{
    private const string Form = """
        "fields": [
          { "id": "topic", "type": "text" }, { "id": "scan", "type": "file" },
          { "id": "phone", "type": "text", "private": true }, { "id": "card", "type": "text", "identity": true },
          { "id": "kin", "type": "repeat", "fields": [
            { "id": "name", "type": "text" }, { "id": "born", "type": "date", "private": true } ] } ]
        """;

    private const string Question = """
        { "connection": "archive", "who": [{ "role": "cell-secretary", "of": "cell" }],
          "deadline": { "rule": "sla.admission.opinions" }, "fields": [{ "id": "shelf", "type": "text", "required": true }] }
        """;

    [Theory]
    [InlineData("form.topic", "B", true)]
    [InlineData("form.outcome", "B", true)]
    [InlineData("form.kin.name", "B", true)]
    [InlineData("subject.name", "C", true)]
    [InlineData("form.topic", "C", false)]
    [InlineData("form.outcome", "C", false)]
    [InlineData("visits.form", "C", false)]
    [InlineData("form.phone", "B", false)]
    [InlineData("form.card", "B", false)]
    [InlineData("form.scan", "B", false)]
    [InlineData("form.kin", "B", false)]
    [InlineData("terms.copy", "B", false)]
    [InlineData("records.sanction", "B", false)]
    [InlineData("subject.marks", "B", false)]
    public void The_check_and_the_engine_agree_on_what_may_be_sent(string path, string classOfForm, bool leaves)
    {
        var drawn = Sending(path, classOfForm)
            .Task("next")
            .Lines("form > next, next > send")
            .With("terms", """{ "copy": "form.phone" }""");
        var @case = ACase.Of(drawn);
        @case.Completes("form");
        @case.Completes("next");

        ShouldSend(drawn, @case, leaves);
    }

    [Theory]
    [InlineData("B", "B", true)]
    [InlineData("C", "B", false)]
    [InlineData("B", "C", false)]
    public void Nothing_is_sent_from_a_restricted_case_or_straight_after_a_restricted_step(
        string classOfCase,
        string classOfForm,
        bool leaves
    )
    {
        var drawn = Sending("case.number", classOfForm).Lines("form > send").With("class", $"\"{classOfCase}\"");
        var @case = ACase.Of(drawn);
        @case.Completes("form");

        ShouldSend(drawn, @case, leaves);
    }

    [Fact]
    public void Nothing_is_sent_on_a_path_chosen_by_restricted_data()
    {
        var drawn = Sending("case.number", "C")
            .Task("next")
            .Decision("if", """{ "field": "form.topic", "op": "is-empty" }""")
            .Lines("form > next, next > if, if.True > send, if.False > end");
        var @case = ACase.Of(drawn);
        @case.Completes("form");
        @case.Completes("next");

        ShouldSend(drawn, @case, leaves: false);
    }

    [Fact]
    public void An_answer_counts_on_the_last_day_and_not_after_it_even_before_the_timer_has_fired()
    {
        var @case = ACase.Of(Asking());
        var due = @case.DeadlineOf("ask").Due;
        var answer = new AnswerFromSystem(@case.Item("ask").Id, JsonElement.Parse("""{ "shelf": "A1" }"""))
        {
            By = Actor.Clock,
        };

        @case
            .On($"{due:dd-MM-yyyy}")
            .FireDueTimers()
            .Decide(answer)
            .ShouldBeOfType<Accepted>()
            .State.Outcome.ShouldBe("filed");
        @case.On($"{due.AddDays(1):dd-MM-yyyy}").Refuses(answer, "answer-not-awaited");
        @case.FireDueTimers().State.Outcome.ShouldBe("silent");
        @case.Events.OfType<DeadlineEnded>().ShouldHaveSingleItem().LateDays.ShouldBe(0);
    }

    [Fact]
    public void A_system_cannot_do_the_work_of_a_person()
    {
        var @case = ACase.Of(new WorkflowBuilder().Task("form").Finish("end").Lines("form > end"));

        @case.Refuses(
            new AnswerFromSystem(@case.Item("form").Id, CaseJson.Empty) { By = Actor.Clock },
            "answer-not-awaited"
        );
    }

    [Theory]
    [InlineData("""{ "do": "complete", "step": "ask", "data": { "shelf": "A1" }, "expect": { "result": "filed" } }""")]
    [InlineData("""{ "do": "wait", "workingDays": 40, "expect": { "result": "silent" } }""")]
    public void A_scenario_can_simulate_an_answer_or_a_timeout(string step) =>
        FailuresOf(Asking(), step).ShouldBeEmpty();

    [Theory]
    [InlineData("""{ "send": { "it": "Sổ họp" } }""", null)]
    [InlineData("""{ "send": { "it": "Sổ thu" } }""", "Thông tin gửi đi “it”: Sổ họp; kịch bản ghi Sổ thu.")]
    [InlineData("""{ "form": {} }""", "Bước “Bước form” chưa gửi gì.")]
    public void A_scenario_checks_what_was_sent(string sent, string? failure)
    {
        var step =
            $$"""{ "do": "complete", "step": "form", "data": { "topic": "Sổ họp" }, "expect": { "sent": {{sent}} } }""";

        FailuresOf(Sending("form.topic", "B").Lines("form > send"), step).SingleOrDefault().ShouldBe(failure);
    }

    private static IEnumerable<string> FailuresOf(WorkflowBuilder drawn, string step)
    {
        var definition = drawn.Read();
        var scenario = Scenario.Read(
            $$"""
            { "specification": 0, "name": "Hỏi", "procedure": "{{definition.Id}}", "cases": [
              { "name": "Hỏi", "given": { "clock": "2026-01-05" }, "steps": [{ "do": "open" }, {{step}}] } ] }
            """
        );

        return ScenarioRun
            .Run(scenario, scenario.Cases[0], Shipped.Tables, [definition])
            .Failures.Select(failure => failure.Explanation.Vi);
    }

    private static WorkflowBuilder Asking() =>
        new WorkflowBuilder()
            .Activity("ask", "Procedures.AskSystem", Question)
            .Finish("filed")
            .Finish("silent")
            .Lines("ask.answered > filed, ask.no-answer > silent");

    private static WorkflowBuilder Sending(string path, string classOfForm) =>
        new WorkflowBuilder()
            .Task("form", $$"""{ "class": "{{classOfForm}}", {{Form}} }""")
            .Activity(
                "send",
                "Procedures.Send",
                $$"""{ "connection": "archive", "sends": [{ "id": "it", "value": "{{path}}" }] }"""
            )
            .Finish("end")
            .Lines("send.Done > end");

    private static void ShouldSend(WorkflowBuilder drawn, ACase @case, bool leaves)
    {
        var errors = DefinitionChecks.Errors(WorkflowDocument.Parse(drawn.Json), CheckFacts.None);
        errors.Any(error => error.Check == "secret-sent-out").ShouldBe(!leaves);
        @case.Events.OfType<DataSent>().Any().ShouldBe(leaves);
        @case.State.Faults.Any().ShouldBe(!leaves);
    }
}
