using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Simulation;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Who leads a cell after its congress, and after the result was annulled.</summary>
public sealed class CellCongressTests
{
    private static SimulatedProvince Told(int variant)
    {
        var scenario = Shipped.Scenarios().Single(one => one.File == "21-who-leads-afterwards").Scenario;
        var run = ScenarioRun.Of(scenario, scenario.Cases[variant], Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        return run.Province;
    }

    private static int[] Sitting(SimulatedProvince province, string day) =>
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
    public void Where_no_deputy_is_elected_the_former_one_is_none_any_more()
    {
        var province = Told(0);
        (Leading(province, "2027-05-14"), Leading(province, "2027-05-15")).ShouldBe(("1, 2", "2, nobody"));
    }

    [Fact]
    public void Scenario_16_an_annulled_result_gives_the_former_committee_its_seats_back_whoever_was_elected_again()
    {
        var province = Told(0);
        Sitting(province, "2027-06-08").ShouldBe([1, 2, 3]);
        Leading(province, "2027-06-08").ShouldBe("1, 2");
    }

    [Fact]
    public void A_cell_that_has_become_too_small_votes_on_no_seats_and_has_no_committee_any_more()
    {
        var province = Told(1);
        (Sitting(province, "2027-05-14").Length, Sitting(province, "2027-05-15").Length).ShouldBe((3, 0));
        var congress = province.Cases.Single().State.Visits["congress"].Record!.Value;
        (
            Value.At(congress, "motions.agenda.adopted").YesNo,
            Value.At(congress, "motions.seats.adopted").IsEmpty
        ).ShouldBe((true, true));
    }
}
