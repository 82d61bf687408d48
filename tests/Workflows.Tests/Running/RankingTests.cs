using System.Text.Json;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Workflows.Tests.Simulation;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Position 1 has two places, position 2 has one.</summary>
public sealed class RankingTests
{
    private static AProcedure Drawing(string points = "marks.rows.points") =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "plan",
                """ "fields": [ { "id": "positions", "type": "repeat", "vi": "Vị trí", "fields": [ { "id": "title", "type": "text", "vi": "Tên" }, { "id": "places", "type": "number", "vi": "Chỉ tiêu" } ] } ] """
            )
            .Step(
                "marks",
                """
                "fields": [ { "id": "rows", "type": "repeat", "vi": "Thí sinh", "fields": [
                  { "id": "name", "type": "text", "vi": "Tên" }, { "id": "position", "type": "choice", "vi": "Vị trí", "optionsFrom": "plan.positions" },
                  { "id": "points", "type": "number", "vi": "Điểm" }, { "id": "written", "type": "number", "vi": "Viết" },
                  { "id": "priority", "type": "multiChoice", "vi": "Ưu tiên", "options": [ { "id": "5", "vi": "5" }, { "id": "7,5", "vi": "7,5" } ] } ] } ]
                """
            )
            .Node(
                "rank",
                "Procedures.Ranking",
                $$"""
                { "who": [ { "role": "cell-secretary", "of": "cell" } ], "names": "marks.rows.name", "group": "marks.rows.position", "places": "plan.positions.places",
                  "points": "{{points}}", "bonus": "marks.rows.priority", "tieBreak": "marks.rows.written", "minimum": "exam.minimum" }
                """
            )
            .Finish("over")
            .Lines(
                "start -> plan",
                "plan.done -> marks",
                "marks.done -> rank",
                "rank.passed -> over",
                "rank.nobody -> over"
            );

    private static object Row(
        string name,
        string? points,
        string[]? priority = null,
        int? written = null,
        string position = "1"
    ) =>
        new
        {
            name,
            points,
            priority,
            written,
            position,
        };

    private static ASimulatedCase Marked(params object[] rows) =>
        Drawing()
            .OpenedAboutTheCell()
            .Does("plan", data: """{ "positions": [ { "title": "Văn thư", "places": 2 }, { "places": 1 } ] }""")
            .Does("marks", data: JsonSerializer.Serialize(new { rows }));

    private static (string Passed, string Reserve) Rank(ASimulatedCase @case, string data = "{}")
    {
        var record = @case.Does("rank", null!, data: data).State.Visits["rank"].Record!.Value;
        return (Value.GetValue(record, "passed.name").Print(), Value.GetValue(record, "reserve.name").Print());
    }

    [Theory, InlineData("72,5", "A, C", "B"), InlineData("73", "A, B", "C")]
    public void Priority_counts_for_the_total_but_not_for_the_minimum_or_in_a_tie(
        string ofB,
        string passed,
        string reserve
    ) =>
        Rank(Marked(Row("A", "80"), Row("B", ofB, ["5"]), Row("C", "77,5"), Row("D", "49", ["7,5"])))
            .ShouldBe((passed, reserve));

    [Fact]
    public void Only_the_highest_priority_counts() =>
        Rank(Marked(Row("A", "60", ["5", "7,5"]), Row("B", "68"), Row("C", "67"))).ShouldBe(("B, A", "C"));

    [Fact]
    public void Each_position_has_its_places_and_an_absent_candidate_gets_none() =>
        Rank(
                Marked(
                    Row("A", null),
                    Row("B", "50"),
                    Row("C", "90", written: 40, position: "2"),
                    Row("D", "90", written: 41, position: "2")
                )
            )
            .ShouldBe(("B, D", "C"));

    [Fact]
    public void The_head_breaks_a_tie_between_namesakes_and_gives_a_reason()
    {
        var @case = Marked(Row("A", "80"), Row("B", "70"), Row("B", "70"));
        @case.Tries("rank", null!).ShouldBeOfType<Refused>().Refusal.Errors.Keys.ShouldBe(["chosen", "reason"]);
        Rank(@case, """{ "chosen": [ "3. B – Văn thư" ], "reason": "Đúng chuyên ngành" }""");
        Value.GetValue(@case.State.Visits["rank"].Record!.Value, "passed.number").Print().ShouldBe("1, 3");
    }

    [Fact]
    public void Nobody_passes_below_the_minimum() =>
        Marked(Row("A", "49,99")).Does("rank", null!).State.Visits["rank"].Outcome.ShouldBe("nobody");

    [Fact]
    public void Points_from_another_list_are_an_error_in_the_workflow()
    {
        WorkflowDocument.TryRead(Drawing("plan.positions.places").Json, out _, out var problems).ShouldBeFalse();
        problems.ShouldContain(problem => problem.Path.EndsWith("points"));
    }
}
