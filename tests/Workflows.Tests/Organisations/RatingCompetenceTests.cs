using Procedures.Organisations;
using static Procedures.Workflows.Tests.Organisations.ATree;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>Who rates whom since the communes are the grassroots committees.</summary>
public sealed class RatingCompetenceTests
{
    private readonly OrganisationDirectory tree = Directory();
    private readonly CompetenceTable table = Competences();

    [Fact]
    public void The_standing_committee_of_the_commune_decides_on_its_members_and_cells()
    {
        foreach (var matter in new[] { "member-rating", "organisation-rating" })
        {
            var found = table.For(matter, Id(6), AfterReform, tree);
            (found.Decider, found.DeciderBody).ShouldBe((Id(2), "standing-committee"), matter);
        }
    }

    [Fact]
    public void A_commune_proposes_its_own_grade_and_the_province_decides()
    {
        var found = table.For("organisation-rating", Id(2), AfterReform, tree);
        (found.Proposer, found.ProposerBody, found.Decider).ShouldBe((Id(2), "full-committee", Id(1)));
    }

    [Fact]
    public void A_leader_is_rated_by_the_committee_that_manages_their_post()
    {
        table.For("leader-rating", Id(6), AfterReform, tree).Decider.ShouldBe(Id(2));
        table
            .For("leader-rating", Id(6), AfterReform, tree, target => target == CompetenceTargets.ManagedAbove)
            .Decider.ShouldBe(Id(1));
    }

    [Fact]
    public void A_leader_who_belongs_to_a_grassroots_cell_is_rated_by_the_committee_above_it()
    {
        foreach (var managedAbove in new[] { false, true })
        {
            var found = table.For("leader-rating", Id(10), BeforeReform, tree, target =>
                managedAbove && target == CompetenceTargets.ManagedAbove
            );
            (found.Proposer, found.ProposerBody, found.Decider, found.DeciderBody).ShouldBe(
                (Id(2), "standing-committee", Id(2), "standing-committee")
            );
        }
    }

    [Fact]
    public void A_complaint_goes_to_the_committee_above_the_one_that_decided() =>
        table.For("rating-complaint", Id(6), AfterReform, tree).Decider.ShouldBe(Id(1));

    [
        Theory,
        InlineData("2026-12-31", "reported", "Quy định số 366-QĐ/TW"),
        InlineData("2027-01-01", "assumed", "Giả định theo Quy định số 227-QĐ/TW")
    ]
    public void A_complaint_is_settled_by_the_regulation_that_is_in_force_on_the_day(
        string on,
        string state,
        string basis
    )
    {
        var found = table.For(
            "rating-complaint",
            Id(6),
            DateOnly.Parse(on, System.Globalization.CultureInfo.InvariantCulture),
            tree
        );
        (found.Decider, found.DeciderBody, found.State).ShouldBe((Id(1), "standing-committee", state));
        found.Basis.ShouldStartWith(basis);
    }

    [Fact]
    public void Until_July_2026_a_grassroots_cell_rated_its_members_itself() =>
        table.For("member-rating", Id(10), BeforeReform, tree).DeciderBody.ShouldBe("cell-meeting");
}
