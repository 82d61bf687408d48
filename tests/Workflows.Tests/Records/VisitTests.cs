using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Records;

/// <summary>Two members of the commune's committee are assigned to a cell, and its meetings record who came.</summary>
public sealed class VisitTests
{
    private const int First = 2207;
    private const int Second = 2208;
    private static readonly object[] FirstCame = [new { member = First }];

    private readonly AProvince province = new("2027-01-04", null, "cell-assignment", "cell-meeting");

    public VisitTests() => Decide(new { rows = new[] { Row(First), Row(Second) } });

    [Fact]
    public void A_cell_has_several_assigned_members_until_a_decision_ends_an_assignment()
    {
        Assigned().ShouldBe([First, Second]);

        province.On("2027-01-11");
        Decide(new { rows = Array.Empty<object>(), ended = new[] { Row(First) } });

        Assigned().ShouldBe([Second]);
    }

    [Fact]
    public void A_visit_counts_only_at_a_held_meeting_of_the_assigned_cell()
    {
        province.On("2027-01-06");
        var meeting = Convened(SceneTree.Cell);
        var absent = Enumerable.Range(5, 16).Select(member => new { member, state = "absent" });
        province.Does(
            meeting,
            "meeting",
            data: new
            {
                visitors = FirstCame,
                roll = absent,
                rest = "present",
                allInFavour = true,
            }
        );
        meeting.State.Visits["meeting"].Outcome.ShouldBe("no-meeting");

        province
            .On("2027-01-08")
            .Does(
                meeting,
                "meeting",
                data: new
                {
                    visitors = FirstCame,
                    combined = true,
                    meetingDate = "2027-01-08",
                    roll = Array.Empty<object>(),
                    rest = "present",
                    allInFavour = true,
                }
            );
        province.Does(Convened(SceneTree.Offices), "meeting", data: new { visitors = FirstCame });

        var visit = province.Simulated.Register.Records("visit", null, SceneTree.Cell).ShouldHaveSingleItem();
        visit.From.ShouldBe(AProvince.Day("2027-01-08"));
        Value.GetValue(visit.Data, "visitor").Whole.ShouldBe(First);
        province.Simulated.Register.Records("visit", null, SceneTree.Offices).ShouldBeEmpty();
    }

    [Fact]
    public void A_meeting_refuses_a_visitor_who_is_not_assigned()
    {
        province.On("2027-01-06");

        var answer = province.Tries(
            Convened(SceneTree.Cell),
            "meeting",
            data: new { visitors = new[] { new { member = 2209 } } }
        );

        AProvince.RefusalText(answer).ShouldBe("Người dự: không thuộc danh sách được chọn.");
    }

    private static object Row(int member) => new { member, cell = SceneTree.Cell.Value };

    private void Decide(object proposal)
    {
        var assignment = province.Of("cell-assignment", SceneTree.Commune);
        province.Does(assignment, "propose", data: proposal).RunsTo(assignment, "assigned");
    }

    private IEnumerable<int> Assigned() =>
        province
            .Simulated.Organisations.PostAt(SceneTree.Cell, Roles.AssignedMember, province.Simulated.Today)
            .Select(post => post.Person.Value);

    private SimulatedCase Convened(OrganisationId cell)
    {
        var meeting = province.Simulated.Cases.Single(@case => @case.State.Organisation == cell);
        if (meeting.State.WorkItems.Values.Single().Part == "convene")
            province.Does(meeting, "meeting");
        return meeting;
    }
}
