using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using static Procedures.Workflows.Tests.Scenarios.AProvince;

namespace Procedures.Workflows.Tests.Scenarios;

/// <summary>Ratings that overlap with a transfer or the end of the year.</summary>
public sealed class RatingTests
{
    private static readonly PersonId Fifth = SceneTree.Official(5);

    private static void Moves(AProvince province, string on)
    {
        var transfer = province.On(on).About("transfer", Fifth);
        province
            .Does(
                transfer,
                "request",
                data: new
                {
                    kind = "official",
                    ground = "new-job",
                    effectiveOn = on,
                    toCell = SceneTree.OtherCommuneCell.Value,
                    toPlace = (string?)null,
                    until = (string?)null,
                }
            )
            .Does(transfer, "self-review")
            .Does(transfer, "letter")
            .Does(transfer, "reception", data: new { receivedOn = on });
    }

    [Fact]
    public void A_member_who_moves_after_the_vote_is_rated_by_the_former_committee()
    {
        var province = new AProvince("2026-11-02", null, "member-rating", "transfer");
        var rating = province.About("member-rating", Fifth);
        province
            .RunsTo(rating, "cell-vote")
            .On("2026-11-22")
            .Does(rating, "cell-vote", data: new { meetingDate = "2026-11-22" });
        Moves(province, "2026-11-30");
        (rating.State.Organisation, province.CountedBy(Fifth, "2026-11-30").Single()).ShouldBe(
            (SceneTree.Cell, SceneTree.OtherCommuneCell)
        );
        rating.WorkItemOf("cell-report")!.Assignees.ShouldAllBe(assignee => assignee.Organisation == SceneTree.Cell);
        province.RunsTo(rating, "decision-vote");
        rating
            .WorkItemOf("decision-vote")!
            .Assignees.ShouldAllBe(assignee => assignee.Organisation == SceneTree.Commune);
        province.RunsTo(rating, "rated");
        Value
            .GetValue(province.Simulated.Register.Records(RecordKinds.Rating, Fifth, null).Single().Data, "year")
            .Whole.ShouldBe(2026);
    }

    [Fact]
    public void A_member_who_moves_before_the_vote_is_rated_in_the_new_cell()
    {
        var province = new AProvince("2026-11-02", null, "member-rating", "transfer");
        var rating = province.About("member-rating", Fifth);
        Moves(province, "2026-11-05");
        rating.State.Organisation.ShouldBe(SceneTree.OtherCommuneCell);
        rating
            .WorkItemOf("former-cell-comment")!
            .Assignees.ShouldAllBe(assignee => assignee.Organisation == SceneTree.Cell);
    }

    [Fact]
    public void The_plan_of_a_rating_year_names_the_criteria_of_that_year_also_after_its_end()
    {
        var province = new AProvince("2026-10-05", null, "rating-campaign");
        var officer = province.Holder(Roles.ProvincialOrganisationOfficer, SceneTree.Province);
        var plan = province
            .Simulated.Open(
                "rating-campaign",
                SceneTree.Province,
                new Subject(Subject.OrganisationKind, null, SceneTree.Province, ""),
                officer
            )
            .Case!;
        province
            .On("2027-01-04")
            .Simulated.PreviewTask(plan, plan.WorkItemOf("plan")!.Id, officer)
            .BasisOn.ShouldBe(Day("2026-12-31"));
    }
}
