using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using Procedures.Workflows.Tests.Rehearsing;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Running;

/// <summary>An office's own procedure with money, a table, parallel checks and a step that is done only for large amounts.</summary>
public sealed class MoneyRequestTests
{
    private static readonly string Json = File.ReadAllText(
        Path.Combine(AppContext.BaseDirectory, "Examples", "drawings", "visit-money.json")
    );

    private static readonly Definition Procedure = WorkflowDocument.Parse(Json).ToDefinition();

    [Fact]
    public void A_step_is_skipped_while_its_condition_fails_and_done_after_a_return_has_changed_the_amount()
    {
        var @case = Opened().Does("request", "send", data: Request(3_000_000, 3_000_000));
        @case.OpenSteps.ShouldBe(["check-one"]);
        @case.Case.Events.ShouldContain(new RouteTaken("check-two", Node.Skipped));

        var check = @case.State.WorkItems[@case.Item("check-one")];
        @case.Accepts(
            new CompleteWorkItem(
                check.Id,
                null,
                "return",
                CaseJson.Empty,
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                "Thiếu",
                "request"
            )
            {
                By = SimulatedProvince.ActorOf(check.Assignees[0]),
            }
        );
        @case.Does("request", "send", data: Request(5_000_000, 4_000_000, 1_000_000));

        @case.OpenSteps.ShouldBe(["check-one", "check-two"]);
    }

    [Fact]
    public void A_total_that_differs_from_the_amount_is_refused_with_both_numbers()
    {
        var refused = Opened()
            .Tries("request", "send", data: Request(1_500_000, 1_000_000, 400_000))
            .ShouldBeOfType<Refused>();

        refused.Refusal.Errors["items"][0].En.ShouldBe("Items: the total (1,400,000) must equal amount (1,500,000).");
    }

    [Fact]
    public void An_email_and_the_title_print_names_labels_and_money_in_each_language()
    {
        var @case = Opened()
            .Does("request", "send", data: Request(1_500_000, 1_500_000))
            .Does("approve", "approve")
            .Does("decision", "issued");

        var body = @case.Case.Events.OfType<NoticeSent>().Last().Body;
        body.ShouldBe(
            new(
                "Thăm Đảng viên 0005: 1.500.000 đồng; Gửi đề nghị.",
                "Visit Đảng viên 0005: 1,500,000 VND; Send the request."
            )
        );
        @case.State.Title.ShouldBe("Đảng viên 0005");
    }

    [Fact]
    public void The_total_of_a_private_column_may_not_be_in_an_email()
    {
        var draft = Json.Replace("\"totalEquals\"", "\"private\": true, \"totalEquals\"")
            .Replace("{request.outcome}", "{request.items.cost-total}");

        DefinitionChecks
            .Errors(WorkflowDocument.Parse(draft), CheckFacts.None)
            .ShouldContain(error => error.Check == "secret-in-mail");
    }

    [Fact]
    public void The_rehearsal_steers_to_a_step_that_needs_answers_from_two_forms()
    {
        var draft = new AProcedure()
            .Step("ask", """ "fields": [{ "id": "born", "type": "date", "required": true }] """)
            .Step("cost", """ "fields": [{ "id": "amount", "type": "money", "required": true }] """)
            .Step(
                "rare",
                """
                "onlyWhen": { "all": [
                  { "field": { "monthsBetween": ["ask.born", "today"] }, "op": "more-than", "value": 720 },
                  { "field": "cost.amount", "op": "more-than", "value": 3000000000 } ] }
                """
            )
            .Finish("over")
            .With("start", """{ "who": [{ "role": "cell-secretary", "of": "cell" }] }""")
            .Lines("ask.done -> cost", "cost.done -> rare", "rare.done -> over")
            .Build();

        var steered = Rehearsal.Towards(
            ["rare"],
            draft,
            new(Rehearsed.Today),
            Rehearsed.Ground(),
            [draft],
            Rehearsed.Cancellation
        )!;

        Rehearsed.Of(draft)!.ReachedNodes.ShouldNotContain("rare");
        steered.ReachedNodes.ShouldContain("rare");
    }

    [Fact]
    public void The_rehearsal_keeps_an_amount_and_its_total_equal()
    {
        var rehearsal = Rehearsed.Of(Procedure)!;

        rehearsal.Findings.ShouldBeEmpty();
        rehearsal.ReachedNodes.ShouldBe(Procedure.Nodes.Keys, ignoreOrder: true);
    }

    /// <summary>Each number of a workflow with every kind of step is set to something huge, one at a time.</summary>
    [Theory]
    [InlineData("every-kind.json")]
    [InlineData("visit-money.json")]
    public void A_huge_number_is_refused_or_rehearsed_quickly(string file)
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Examples", "drawings", file));
        foreach (var index in Enumerable.Range(0, NumbersIn(JsonNode.Parse(text)).Count()))
        foreach (var huge in (string[])["99999", "2000000000", "7e28"])
        {
            var json = JsonNode.Parse(text)!;
            var number = NumbersIn(json).ElementAt(index);
            var path = number.GetPath();
            number.ReplaceWith(JsonNode.Parse(huge));
            var draft = WorkflowDocument.Parse(json.ToJsonString());
            if (DefinitionChecks.Errors(draft, CheckFacts.None).IsEmpty)
                Should.CompleteIn(
                    () => Rehearsed.Of(draft.ToDefinition()),
                    TimeSpan.FromMinutes(1),
                    $"{path} = {huge}"
                );
        }
    }

    private static IEnumerable<JsonNode> NumbersIn(JsonNode? node) =>
        node switch
        {
            JsonObject properties => properties
                .Where(property => property.Key is not ("metadata" or "version"))
                .SelectMany(property => NumbersIn(property.Value)),
            JsonArray items => items.SelectMany(NumbersIn),
            JsonValue value when value.GetValueKind() == System.Text.Json.JsonValueKind.Number => [value],
            _ => [],
        };

    private static ASimulatedCase Opened() =>
        new(Procedure, new Subject(Subject.OrganisationKind, null, SceneTree.Cell, ""));

    private static string Request(long amount, params long[] costs)
    {
        var items = string.Join(',', costs.Select(cost => $$"""{ "what": "Quà", "cost": {{cost}} }"""));
        return $$"""{ "visited": {{SceneTree.Official(5).Value}}, "amount": {{amount}}, "items": [{{items}}] }""";
    }
}
