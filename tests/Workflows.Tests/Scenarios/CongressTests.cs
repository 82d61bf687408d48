using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>What the congress of a committee leaves in the register: delegates, seats, posts.</summary>
public sealed class CongressTests
{
    private static SimulatedProvince RunScenario(string file, int variant)
    {
        var scenario = Shipped.ScenarioNamed(file);
        var run = ScenarioRun.Run(scenario, scenario.Cases[variant], Shipped.Tables, Shipped.Definitions);
        run.Failures.ShouldBeEmpty();
        return run.Province;
    }

    private static int[] MembersOf(SimulatedProvince province, string body, string day) =>
        [.. province.Organisations.Body(SceneTree.Commune, body, Day(day)).Select(seat => seat.Person.Value).Order()];

    private static int Holder(SimulatedProvince province, string role, string day) =>
        province.Organisations.Holders(role, SceneTree.Commune, Day(day)).First().Person.Value;

    [Fact]
    public void The_new_committee_sits_from_the_day_of_the_congress_and_its_officers_from_its_first_meeting()
    {
        var province = RunScenario("20-to-the-ratified-committee", 0);
        MembersOf(province, Bodies.FullCommittee, "2027-05-17").ShouldNotContain(1);
        MembersOf(province, Bodies.FullCommittee, "2027-05-18").ShouldBe(Enumerable.Range(1, 15));
        MembersOf(province, Bodies.StandingCommittee, "2027-05-19").ShouldBe([1, 2, 3, 4, 5]);
        MembersOf(province, Bodies.InspectionCommission, "2027-05-19").ShouldBe([5, 8, 9, 10, 11]);
        (
            Holder(province, Roles.CommitteeSecretary, "2027-05-19"),
            Holder(province, Roles.StandingDeputySecretary, "2027-05-19"),
            Holder(province, Roles.InspectionHead, "2027-05-19")
        ).ShouldBe((1, 2, 5));
    }

    [Fact]
    public void An_unratified_election_restores_every_body_and_post_that_it_filled()
    {
        var province = RunScenario("20-to-the-ratified-committee", 1);
        var elections = Shipped
            .Definitions.Single(definition => definition.Id == "committee-congress")
            .Nodes.Values.OfType<Election>()
            .ToArray();

        elections.ShouldNotBeEmpty();
        foreach (var election in elections)
            Holders(election, "2027-06-11").ShouldBe(Holders(election, "2027-05-17"), election.Id);

        int[] Holders(Election election, string day) =>
            election.Body is { } body ? MembersOf(province, body, day) : [Holder(province, election.Role!, day)];
    }

    [Theory]
    [InlineData(Roles.StandingDeputySecretary)]
    [InlineData(Roles.InspectionHead)]
    public void A_post_to_which_the_new_committee_elects_nobody_falls_vacant(string role)
    {
        var register = RunScenario("25-first-meeting-and-complaints", 2).Organisations;

        register.PostAt(SceneTree.Grassroots, role, Day("2026-03-30")).ShouldNotBeEmpty();
        register.PostAt(SceneTree.Grassroots, role, Day("2026-03-31")).ShouldBeEmpty();
    }

    [Fact]
    public void A_secretary_who_is_appointed_from_outside_joins_the_cell_committee()
    {
        var province = RunScenario("25-appointed-secretary", 1);

        var committee = province.Organisations.Committee(SceneTree.Cell, province.Today);

        committee.Select(seat => seat.Person.Value).ShouldBe([5, 6, 7, 9], ignoreOrder: true);
    }

    [Fact]
    public void A_secretary_who_moves_to_a_new_cell_leaves_the_post_in_the_old_one()
    {
        var province = RunScenario("23-where-a-cell-belongs", 1);

        var posts = province.Organisations.PostsOf(SceneTree.Secretary, province.Today);

        posts.ShouldHaveSingleItem().Organisation.ShouldNotBe(SceneTree.Cell);
    }

    [Fact]
    public void Delegates_and_alternates_are_prefilled_from_the_elections_of_the_cells()
    {
        var province = new AProvince("2027-04-01", null, "committee-congress", "delegate-election");
        var congress = province.Of("committee-congress", SceneTree.Commune);
        province
            .Does(
                congress,
                "schedule",
                data: new
                {
                    plannedOn = "2027-05-18",
                    form = "delegates",
                    delegates = 30,
                    termName = "2027–2032",
                    termUntil = "2032-05-18",
                }
            )
            .Does(
                congress,
                "personnel",
                data: new { seats = 3, nominees = Enumerable.Range(1, 4).Select(member => new { member }) }
            )
            .RunsTo(congress, "delegates");
        var election = province.On("2027-04-12").Of("delegate-election", SceneTree.Cell);
        province
            .Does(
                election,
                "allotment",
                data: new
                {
                    congressOf = SceneTree.Commune.Value,
                    seats = 2,
                    alternates = 1,
                }
            )
            .RunsTo(election, "elected");
        election.State.Outcome.ShouldBe("elected");

        province.RunsTo(congress, "credentials");
        var offered = province
            .Simulated.PreviewTask(congress, congress.WorkItemOf("credentials")!.Id, Actor.Clock)
            .Prefill;
        (Noted(null).Length, Rows("alternates").Length).ShouldBe((2, 1));
        // 294-QĐ/TW, point 11.2.3: the members of the convening committee are delegates too
        var committee = MembersOf(province.Simulated, Bodies.FullCommittee, "2027-04-12");
        Rows("delegates").ShouldBe([.. Noted(null), .. committee], ignoreOrder: true);
        Rows("alternates").ShouldBe(Noted("có"), ignoreOrder: true);

        int[] Rows(string field) =>
            [
                .. Value
                    .GetValue(offered, field)
                    .Items.OfType<ObjectValue>()
                    .Select(row => Value.GetValue(row.Json, "member").Whole!.Value),
            ];
        int[] Noted(string? substitute) =>
            [
                .. province
                    .Simulated.Register.Persons.Where(person =>
                        province
                            .Simulated.Register.Records(RecordKinds.Delegate, person, null)
                            .Any(record => Value.TextAt(record.Data, "substitute") == substitute)
                    )
                    .Select(person => person.Value),
            ];
    }
}
