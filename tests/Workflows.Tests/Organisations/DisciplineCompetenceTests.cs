using Procedures.Definitions;
using Procedures.Organisations;
using static Procedures.Workflows.Tests.Organisations.ATree;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>
/// Who may decide each sanction. The letters are for reprimand, warning, removal and expulsion: Q decides, Đ proposes, – is not on the ballot.
/// </summary>
public sealed class DisciplineCompetenceTests
{
    private static readonly string[] Forms = ["reprimand", "warning", "removal", "expulsion"];
    private readonly OrganisationDirectory tree = Directory();
    private readonly CompetenceTable table = Competences();

    private Competence Of(int cell, string target, string duty, DateOnly on) =>
        table.For(
            "member-discipline",
            Id(cell),
            on,
            tree,
            candidate => candidate == target,
            term => term == "duty" ? Value.Of(duty) : Value.Empty
        );

    private static string Letters(Competence found) =>
        string.Join(
            " ",
            found.Named.Select(body =>
                $"{body.Body}@{body.Organisation}:{string.Concat(Forms.Select(form => found.PowerOf(body.Organisation, body.Body, form) switch { Power.Decide => "Q", Power.Propose => "Đ", _ => "–" }))}"
            )
        );

    [Theory]
    [InlineData(
        "m1",
        "probationary",
        "own",
        "cell-meeting@6:QQ–– inspection-commission@2:QQ–– standing-committee@2:QQ–– standing-committee@1:QQ–– inspection-commission@1:QQ––"
    )] // 22-QĐ/TW, art. 11.1.3 and 11.2.1 cover probationary members too
    [InlineData(
        "m2",
        "member",
        "own",
        "cell-meeting@6:QQĐĐ inspection-commission@2:QQĐĐ standing-committee@2:QQ–– full-committee@2:QQQQ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    [InlineData(
        "m2",
        "lower-committee",
        "own",
        "cell-meeting@6:QQĐĐ inspection-commission@2:QQĐĐ standing-committee@2:QQ–– full-committee@2:QQQQ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    [InlineData(
        "m3",
        "cell-committee",
        "assigned-above",
        "cell-meeting@6:ĐĐĐĐ inspection-commission@2:QQĐĐ standing-committee@2:QQ–– full-committee@2:QQQQ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    // 22-QĐ/TW, art. 11.1.3 and 11.1.4: the standing committee sanctions neither of the next two groups
    [InlineData(
        "m4",
        "committee",
        "own",
        "cell-meeting@6:QQĐĐ full-committee@2:QQĐĐ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    [InlineData("m4", "managed-above", "own", "cell-meeting@6:QQĐĐ full-committee@2:ĐĐĐĐ standing-committee@1:QQQQ")]
    [InlineData(
        "m5",
        "committee",
        "assigned-above",
        "cell-meeting@6:ĐĐĐĐ full-committee@2:QQĐĐ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    public void Since_26_July_2026_the_bodies_of_the_commune_and_the_province_have_these_powers(
        string row,
        string target,
        string duty,
        string letters
    )
    {
        var found = Of(6, target, duty, AfterReform);
        (found.Case, Letters(found)).ShouldBe((row, letters));
    }

    [Theory]
    [InlineData(
        6,
        "own",
        "cell-meeting@6:QQĐĐ inspection-commission@3:QQĐĐ standing-committee@3:QQ–– full-committee@3:QQQĐ standing-committee@2:QQQQ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    [InlineData(
        6,
        "assigned-above",
        "cell-meeting@6:ĐĐĐĐ inspection-commission@3:QQĐĐ standing-committee@3:QQ–– full-committee@3:QQQĐ standing-committee@2:QQQQ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )]
    [InlineData(
        10,
        "own",
        "cell-meeting@10:QQĐĐ standing-committee@2:QQQQ inspection-commission@1:QQQQ standing-committee@1:QQQQ"
    )] // a grassroots cell has neither committee nor commission
    // 22-QĐ/TW, art. 11.1.3 and 11.1.4
    public void Before_26_July_2026_the_grassroots_committee_decided_everything_but_an_expulsion(
        int cell,
        string duty,
        string letters
    )
    {
        var found = Of(cell, "member", duty, BeforeReform);
        (found.Case, Letters(found)).ShouldBe(("m8", letters));
    }

    [Fact]
    public void Where_there_is_no_standing_committee_the_full_committee_acts() =>
        Letters(Of(14, "member", "own", AfterReform)).ShouldContain("full-committee@11:QQQQ");

    [Fact]
    public void A_case_about_a_member_of_the_provincial_committee_is_refused() =>
        Should
            .Throw<NotOpenedHere>(() => Of(6, "provincial-committee", "own", AfterReform))
            .Sentence.Vi.ShouldBe("Hồ sơ này lập trên giấy theo chế độ bảo mật.");

    // the full committee proposes for its own members and those managed from above: 22-QĐ/TW, art. 11.1.4
    [Theory]
    [InlineData("member", "expulsion", null, null, 2, "full-committee")]
    [InlineData("committee", "removal", 2, "full-committee", 1, "inspection-commission")] // not the member's own committee
    [InlineData("managed-above", "removal", 2, "full-committee", 1, "standing-committee")]
    [InlineData("member", null, 2, "standing-committee", 2, "full-committee")] // the tally goes up without a form
    public void A_sanction_beyond_the_powers_of_the_cell_goes_to_the_first_competent_body_above(
        string target,
        string? form,
        int? proposer,
        string? proposing,
        int decider,
        string deciding
    )
    {
        var found = Of(6, target, "own", AfterReform)
            .AfterBallot(new LastBallot(form, Id(6), Bodies.CellMeeting, IsDecided: false));
        (found.Proposer?.Value, found.ProposerBody, found.Decider.Value, found.DeciderBody).ShouldBe(
            (proposer, proposing, decider, deciding)
        );
    }

    [Fact]
    public void A_matter_stays_with_the_highest_body_or_the_body_that_decided_it()
    {
        var found = Of(6, "member", "own", AfterReform);
        found
            .AfterBallot(new LastBallot(null, Id(1), Bodies.StandingCommittee, IsDecided: false))
            .Decider.ShouldBe(Id(1));
        found
            .AfterBallot(new LastBallot("warning", Id(6), Bodies.CellMeeting, IsDecided: true))
            .DeciderBody.ShouldBe(Bodies.CellMeeting, "what is decided stays where it was decided");
    }

    [Theory]
    [InlineData(6, "dissolution", "o1", "full-committee", 2, 1)] // the commune proposes, the province decides
    [InlineData(6, "warning", "o2", null, null, 2)]
    [InlineData(2, "warning", "o2", null, null, 1)]
    public void An_organisation_is_disciplined_by_the_committee_directly_above_it_and_dissolved_by_the_next(
        int organisation,
        string form,
        string row,
        string? proposing,
        int? proposer,
        int decider
    )
    {
        var found = table.For("organisation-discipline", Id(organisation), AfterReform, tree, null, term =>
            term == "form" ? Value.Of(form) : Value.Empty
        );
        (found.Case, found.ProposerBody, found.Proposer?.Value, found.Decider.Value, found.DeciderBody).ShouldBe(
            (row, proposing, proposer, decider, "standing-committee")
        );
        found
            .PowerOf(found.Decider, found.DeciderBody, "dissolution")
            .ShouldBe(row == "o1" ? Power.Decide : (Power?)null);
    }

    // 22-QĐ/TW, art. 25
    [Fact]
    public void A_body_that_may_annul_hears_the_appeal_and_refers_a_heavier_sanction_upwards()
    {
        var found = table.For("discipline-appeal", Id(6), AfterReform, tree, CompetenceTargets.IsDefault, term =>
            term == "level" ? Value.Of("cell") : Value.Empty
        );

        (found.Decider, found.DeciderBody).ShouldBe((Id(2), Bodies.InspectionCommission));
        found
            .AfterBallot(new LastBallot("removal", Id(2), Bodies.InspectionCommission, IsDecided: false))
            .DeciderBody.ShouldBe(Bodies.FullCommittee);
    }

    [Fact]
    public void A_member_with_several_seats_is_classed_by_the_highest()
    {
        BodyMember Seat(int organisation, string body, int person) =>
            new(Id(organisation), body, Person(person), "", new(2025, 7, 1));
        var seated = Directory(
            bodies:
            [
                Seat(6, Bodies.CellCommittee, 201),
                Seat(5, Bodies.FullCommittee, 202),
                Seat(6, Bodies.CellCommittee, 203),
                Seat(2, Bodies.FullCommittee, 203),
                Seat(1, Bodies.FullCommittee, 204),
                Seat(2, Bodies.InspectionCommission, 205),
            ]
        );
        string? Target(int person, string state = MemberStates.Official, bool isManagedAbove = false) =>
            CompetenceTargets.Find(Person(person), state, isManagedAbove, AfterReform, seated);
        (
            Target(200, MemberStates.Probationary),
            Target(200),
            Target(201),
            Target(202),
            Target(203),
            Target(204),
            Target(205)
        ).ShouldBe(
            (
                "probationary",
                "member",
                "cell-committee",
                "lower-committee",
                "committee",
                "provincial-committee",
                "member"
            )
        );
        (
            Target(203, isManagedAbove: true),
            Target(204, isManagedAbove: true),
            Target(101),
            Target(200, MemberStates.Applicant),
            Target(200, MemberStates.Expelled)
        ).ShouldBe(
            ("managed-above", "provincial-committee", "cell-committee", null, "member"),
            "what is left to do for somebody who was expelled still has its place"
        );
    }

    private const string Head =
        """{"formatVersion":1,"matters":[{"id":"prizes","vi":"Giải","en":"Prizes"}],"rows":[{"case":"x","matters":["prizes"],"from":"2020-01-01","when":[],"state":"assumed","basis":"x",""";

    [Theory]
    [InlineData(
        """[{"of":"cell","body":"cell-meeting","rule":"x","may":{"first":"propose","second":"decide"}}]""",
        "nobody may decide 'first'"
    )]
    [InlineData("""[{"of":"cell","body":"cell-meeting","rule":"x","may":"propose"}]""", "nobody may decide")]
    [InlineData("""[{"of":"cell","body":"cell-meeting","rule":"x","may":"wish"}]""", "cannot be read")]
    [InlineData("""[{"of":"cell","body":"cell-meeting","rule":"x"}]""", "must state its authority")]
    [InlineData("[]", "needs a decider")]
    public void A_row_that_would_leave_a_grade_undecided_is_refused(string bodies, string message) =>
        Should
            .Throw<FormatException>(() => CompetenceTable.Load($"{Head}\"bodies\":{bodies}}}]}}"))
            .Message.ShouldContain(message);

    [Fact]
    public void A_matter_without_rows_is_refused() =>
        Should
            .Throw<FormatException>(() =>
                CompetenceTable.Load(
                    Head.Replace(
                        "\"matters\":[{",
                        "\"matters\":[{\"id\":\"gifts\",\"vi\":\"Quà\",\"en\":\"Gifts\"},{",
                        StringComparison.Ordinal
                    ) + """ "decider":{"of":"above","body":"full-committee","rule":"x"}}]}"""
                )
            )
            .Message.ShouldContain("'gifts'");
}
