using Procedures.Rules;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Discipline under changed rule values, which a scenario file cannot set.</summary>
public sealed class DisciplineTests
{
    [Fact]
    public void Where_the_person_concerned_has_no_vote_thirteen_of_nineteen_propose_to_expel()
    {
        var without = RuleBook.Of(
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
        ScenarioRun.Of(scenario, scenario.Cases[0], tables, Shipped.Definitions).Failures.ShouldBeEmpty();
    }
}
