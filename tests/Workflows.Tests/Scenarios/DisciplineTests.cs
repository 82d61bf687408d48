using System.Text.Json;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Discipline with changed rule values and corrections, which a scenario file cannot express.</summary>
public sealed class DisciplineTests
{
    [Fact]
    public void Where_the_person_concerned_has_no_vote_thirteen_of_nineteen_propose_to_expel()
    {
        var without = RuleBook.Create(
            ShippedRules.Book.All.Select(value =>
                value is { Id: "vote.base.discipline", Content: ListRule counted }
                    ? value with
                    {
                        Content = new ListRule([.. counted.Items.Remove("with-person-concerned")]),
                    }
                    : value
            )
        );
        var tables = Shipped.Tables with { Rules = without };
        var scenario = Scenario.Read(
            """
            { "specification": 0, "name": "no vote", "procedure": "member-discipline", "cases": [ { "name": "no vote", "given": { "clock": "2026-09-07", "subject": { "official": 5 } }, "steps": [
              { "do": "open" },
              { "do": "go", "to": "cell-hearing" },
              { "at": "2026-10-19", "do": "complete", "step": "cell-hearing" },
              { "do": "complete", "step": "cell-vote", "grades": { "expulsion": 13, "warning": 4, "reprimand": 2, "of": 19 }, "expect": { "outcome": "proposed", "explains": "13/19" } }
            ] } ] }
            """
        );
        ScenarioRun.Run(scenario, scenario.Cases[0], tables, Shipped.Definitions).Failures.ShouldBeEmpty();
    }

    [Theory]
    [InlineData(null, "2024-05-01", "")]
    [InlineData("2024-05-02", "2024-05-01", "")]
    [InlineData("2024-05-02", "2026-05-01", "nuôi con nhỏ")]
    public void The_author_corrects_a_childs_date_of_birth_unless_the_case_would_have_had_to_wait(
        string? typed,
        string right,
        string refusal
    )
    {
        var province = new AProvince("2026-09-07", null, "member-discipline");
        var officer = province.Holder("inspection-officer", SceneTree.Commune);
        var subject = new Subject(Subject.Member, SceneTree.Official(5), null, "");
        var @case = province.Simulated.Open("member-discipline", SceneTree.Cell, subject, officer).Case!;
        province.RunsTo(@case, "screen").Does(@case, "screen", data: new { childBorn = typed });
        province.RunsTo(@case, "announce");

        var correction = new CorrectStep(
            "screen",
            JsonSerializer.SerializeToElement(new { childBorn = right }),
            "Gõ nhầm"
        )
        {
            By = officer,
        };
        var answer = AProvince.RefusalText(province.Simulated.Handle(@case, correction));

        answer.ShouldContain(refusal);
        (answer.Length == 0).ShouldBe(refusal.Length == 0, answer);
    }
}
