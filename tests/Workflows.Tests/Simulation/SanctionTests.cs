using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Simulation;

/// <summary>Sanctions expire automatically, unless a restricted case is open. They block some actions without revealing why.</summary>
public sealed class SanctionTests
{
    private static readonly PersonId Person = SceneTree.Official(5);

    /// <summary>A restricted case about the fifth member, with the event by which its handler says that the earlier sanction has lapsed.</summary>
    private static Definition Restricted =>
        new AProcedure()
            .Node("start", "Elsa.Start")
            .Task("review")
            .Finish("over")
            .Lines("start -> review", "review.done -> over")
            .With("class", "\"C\"")
            .With("subject", "\"member\"")
            .With("start", """{ "single": false }""")
            .With(
                "interrupts",
                """
                [ { "id": "earlier-sanction", "command": "event", "vi": "Kỷ luật trước hết hiệu lực", "who": [ { "role": "cell-secretary", "of": "cell" } ], "when": { "some": "records.sanction", "that": { "field": "state", "op": "is", "value": "under-review" } },
                    "effects": [ { "kind": "record-changed", "record": { "value": "sanction" }, "which": { "max": [ { "values": "records.sanction", "of": "id", "that": { "field": "state", "op": "is", "value": "under-review" } } ] } } ] } ]
                """
            )
            .Build();

    /// <summary>A reprimand announced on 15 December 2025, and a review opened on 10 December 2026.</summary>
    private static ScenarioRun RunScenario(params string[] steps)
    {
        var scenario = Scenario.Read(
            $$"""
            { "specification": 0, "name": "Kỷ luật trước", "procedure": "test", "cases": [ { "name": "Kỷ luật trước", "steps": [ { "do": "open" }, {{string.Join(
                ", ",
                steps
            )}} ], "given": { "clock": "2026-12-10", "subject": { "official": 5 },
              "records": [ { "record": "sanction", "from": "2025-12-15", "to": "2026-12-15", "values": { "grade": "reprimand", "announcedOn": "2025-12-15" } } ] } } ] }
            """
        );
        var run = ScenarioRun.Run(scenario, scenario.Cases[0], Shipped.Tables, [Restricted]);
        run.Failures.ShouldBeEmpty();
        return run;
    }

    private static RegisterRecord SanctionIn(ScenarioRun run) =>
        run.Province.Register.Records(RecordKinds.Sanction, Person, null).ShouldHaveSingleItem();

    [Fact]
    public void A_reprimand_announced_on_15_12_2025_holds_to_15_12_2026_and_has_lapsed_on_the_next_day()
    {
        var reprimand = Sanction("reprimand", new(2025, 12, 15), new(2026, 12, 15));
        (Sanctions.IsInForce(reprimand, new(2026, 12, 15)), Sanctions.IsInForce(reprimand, new(2026, 12, 16))).ShouldBe(
            (true, false)
        );
    }

    [Fact]
    public void An_open_review_holds_back_the_expiry_of_a_sanction_and_notifies_its_assignee()
    {
        var run = RunScenario("""{ "at": "2026-12-16" }""");
        (SanctionIn(run).State, SanctionIn(run).To).ShouldBe((RegisterRecord.UnderReview, new DateOnly(2026, 12, 15)));
        var asked = run.Province.Mails.ShouldHaveSingleItem();
        (asked.On, asked.To.Single().Person).ShouldBe((new DateOnly(2026, 12, 15), SceneTree.Secretary));
    }

    [Fact]
    public void A_held_sanction_expires_when_the_assignee_confirms_or_the_review_ends()
    {
        SanctionIn(RunScenario("""{ "at": "2026-12-16", "do": "event", "interrupt": "earlier-sanction" }"""))
            .State.ShouldBeNull();
        SanctionIn(RunScenario("""{ "at": "2026-12-20", "do": "complete", "step": "review" }""")).State.ShouldBeNull();
    }

    [Fact]
    public void A_removal_blocks_appointments_for_12_months_with_a_neutral_message()
    {
        var appointed = new AProcedure()
            .Node("start", "Elsa.Start")
            .Step(
                "appoint",
                """ "effects": [ { "kind": "post-given", "role": { "value": "cell-deputy" }, "from": "today" } ] """
            )
            .Finish("over")
            .Lines("start -> appoint", "appoint.done -> over")
            .OpenedAbout();
        appointed.Province.Register.AddRecord(
            Person,
            null,
            Sanction("removal", new(2025, 3, 2), new(2026, 3, 10), signedOn: new(2025, 3, 2))
        );
        appointed.On("2026-03-02").Tries("appoint").ShouldBeOfType<Refused>().Refusal.ShouldBe(Refusal.SpeakFirst);
        appointed.On("2026-03-03").Tries("appoint").ShouldBeOfType<Accepted>();
    }

    /// <summary>22-QĐ/TW, art. 16.9.</summary>
    [Fact]
    public void A_removal_that_takes_effect_at_its_announcement_bars_posts_from_that_day() =>
        Sanctions
            .NoPostUntil([Sanction("removal", new(2025, 3, 12), new(2026, 3, 12), signedOn: new(2025, 3, 2))], (_, _) =>
                12
            )
            .ShouldBe(new DateOnly(2026, 3, 12));

    [Fact]
    public void While_a_review_is_open_a_transfer_is_refused_and_the_review_is_notified_once_a_day()
    {
        var moved = new AProcedure()
            .Node("start", "Elsa.Start")
            .Step("move", """ "effects": [ { "kind": "moved-to-cell", "cell": { "value": 6 }, "from": "today" } ] """)
            .Finish("over")
            .Lines("start -> move", "move.done -> over")
            .With("subject", "\"member\"")
            .Build();
        var province = new SimulatedProvince(
            SceneTree.Build(new(), Shipped.Tables),
            [Restricted, moved with { Id = "transfer" }],
            Instant.StartOf(new(2026, 1, 5)) + TimeSpan.FromHours(8)
        );
        var secretary = new Actor(SceneTree.Secretary, "");
        var about = new Subject(Subject.Member, Person, null, "");
        var review = province.Open("test", SceneTree.Cell, about, secretary).Case.ShouldNotBeNull();
        var transfer = province.Open("transfer", SceneTree.Cell, about, secretary).Case.ShouldNotBeNull();

        var refused = province.Complete(transfer, "move", new ExampleWork()).ShouldBeOfType<Refused>();
        (refused.Refusal, refused.Barred).ShouldBe((Refusal.SpeakFirst, Person));
        for (var tried = 0; tried < 2; tried++)
            province.Handle(review, new AttemptBarred { By = Actor.Clock });
        province.Mails.Count(mail => mail.Case == review).ShouldBe(1);

        province.Complete(review, "review", new ExampleWork()).ShouldBeOfType<Accepted>();
        province.Complete(transfer, "move", new ExampleWork()).ShouldBeOfType<Accepted>();
    }

    [Fact]
    public void A_sanction_delays_a_badge_by_six_nine_or_twelve_months()
    {
        int Months(string rule, DateOnly on) => Shipped.Tables.Rules.GetValue(rule, on).Duration.Duration.Amount;
        DateOnly? Until(string grade) =>
            Sanctions.NoBadgeUntil([Sanction(grade, new(2026, 1, 20), null, signedOn: new(2026, 1, 20))], Months);
        (Until("reprimand"), Until("warning"), Until("removal"), Until("expulsion")).ShouldBe(
            (new DateOnly(2026, 7, 20), new DateOnly(2026, 10, 20), new DateOnly(2027, 1, 20), null)
        );
    }

    [Fact]
    public void Secretaries_see_current_sanctions_inspectors_see_all_and_others_see_none()
    {
        var directory = SceneTree.Build(new(), Shipped.Tables).Organisations;
        var today = new DateOnly(2026, 12, 1);
        SanctionVisibility Of(string role, OrganisationId at) =>
            SanctionRights.GetVisibility(
                SceneTree.Cell,
                directory.Holders(role, at, today).First().Person,
                directory,
                today
            );
        Of(Roles.CellSecretary, SceneTree.Cell).ShouldBe(SanctionVisibility.InForce);
        Of(Roles.CommitteeSecretary, SceneTree.Commune).ShouldBe(SanctionVisibility.InForce);
        Of(Roles.InspectionHead, SceneTree.Commune).ShouldBe(SanctionVisibility.All);
        Of(Roles.InspectionOfficer, SceneTree.Province).ShouldBe(SanctionVisibility.All);
        foreach (
            var (role, at) in new[]
            {
                (Roles.CellSecretary, SceneTree.OtherCell),
                (Roles.OrganisationOfficer, SceneTree.Commune),
                (Roles.CommitteeSecretary, SceneTree.OtherCommune),
                (Roles.Administrator, SceneTree.Province),
            }
        )
            Of(role, at).ShouldBe(SanctionVisibility.Nothing, $"{role} {at}");

        var lapsed = Sanction("reprimand", new(2025, 1, 1), new(2026, 1, 1));
        (SanctionVisibility.InForce.MayRead(lapsed, today), SanctionVisibility.All.MayRead(lapsed, today)).ShouldBe(
            (false, true)
        );
    }

    private static RegisterRecord Sanction(string grade, DateOnly from, DateOnly? to, DateOnly? signedOn = null) =>
        new(0, RecordKinds.Sanction, from, to, JsonSerializer.SerializeToElement(new { grade, signedOn }));
}
