using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Simulation;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Who leads a cell after its congress, and after the result was annulled.</summary>
public sealed class CellCongressTests
{
    private static SimulatedProvince RunScenario(int variant)
    {
        var scenario = Shipped.ScenarioNamed("21-who-leads-afterwards");
        var run = ScenarioRun.Run(scenario, scenario.Cases[variant], Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        return run.Province;
    }

    private static int[] CommitteeMembers(SimulatedProvince province, string day) =>
        [
            .. province
                .Organisations.Body(SceneTree.Cell, Bodies.CellCommittee, Day(day))
                .Select(seat => seat.Person.Value)
                .Order(),
        ];

    /// <summary>Secretary and deputy on a day.</summary>
    private static string Leading(SimulatedProvince province, string day)
    {
        return $"{Holder(Roles.CellSecretary)}, {Holder(Roles.CellDeputy)}";

        string Holder(string role) =>
            string.Join(
                " and ",
                province
                    .Organisations.PostAt(SceneTree.Cell, role, Day(day))
                    .Select(post => $"{post.Person}")
                    .DefaultIfEmpty("nobody")
            );
    }

    [Fact]
    public void The_former_deputy_leaves_the_post_even_if_no_successor_is_elected()
    {
        var province = RunScenario(0);
        (Leading(province, "2027-05-14"), Leading(province, "2027-05-15")).ShouldBe(("1, 2", "2, nobody"));
    }

    [Fact]
    public void An_annulled_result_restores_the_former_committee_including_re_elected_members()
    {
        var province = RunScenario(0);
        CommitteeMembers(province, "2027-06-08").ShouldBe([1, 2, 3]);
        Leading(province, "2027-06-08").ShouldBe("1, 2");
    }

    [Fact]
    public void A_cell_that_has_become_too_small_votes_on_no_seats_and_has_no_committee_any_more()
    {
        var province = RunScenario(1);
        (CommitteeMembers(province, "2027-05-14").Length, CommitteeMembers(province, "2027-05-15").Length).ShouldBe(
            (3, 0)
        );
        var congress = province.Cases.Single().State.Visits["congress"].Record!.Value;
        (
            Value.GetValue(congress, "motions.agenda.adopted").YesNo,
            Value.GetValue(congress, "motions.seats.adopted").IsEmpty
        ).ShouldBe((true, true));
    }
}
