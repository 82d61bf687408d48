using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.RealOffices;

/// <summary>Counts what three tasks cost in the real office. See "The weight of the pages" in docs/reference/test-suites.md.</summary>
[Trait("group", "procedures")]
public sealed class EffortTests(WalkedRealOffice office) : IClassFixture<WalkedRealOffice>
{
    private readonly WalkLog log = new();
    private readonly Effort effort = new();

    private OfficeTasks Counted => new(office, log, effort);

    [Fact]
    public async Task A_paper_admission_is_entered_up_to_the_committees_check_and_then_decided()
    {
        await office.BeginAsync();

        var id = await Counted.StartAsync("admission");
        await Counted.EnterFromPaperAsync(id, until: "dossier-appraisal");
        await Counted.ProcessUntilAsync(id, "decision-received");

        ShouldCostAtMost("admission", actions: 100, changesOfPerson: 8);
    }

    [Fact]
    public async Task A_monthly_meeting_takes_a_motion_and_an_admissions_vote()
    {
        await office.BeginAsync();
        var admission = await new OfficeTasks(office, log).AdmissionAtVoteAsync();

        var meeting = await Counted.ConveneAsync();
        await OfficeTasks.SendAsync(await Counted.TypeMeetingAsync(meeting, "Tăng mức đóng góp"));
        await Counted.Walker.ProcessAsync(meeting.Case.Id);

        (await office.ReadAsync(admission)).State.Visits["cell-vote"].Outcome.ShouldBe(Steps.Vote.Reached);
        ShouldCostAtMost("meeting", actions: 27, changesOfPerson: 2);
    }

    [Fact]
    public async Task A_cell_of_eleven_is_rated_with_its_campaign()
    {
        await office.BeginAsync();

        await new CellRating(office, Counted).RunAsync();

        ShouldCostAtMost("rating", actions: 70, changesOfPerson: 12);
    }

    private void ShouldCostAtMost(string task, int actions, int changesOfPerson)
    {
        effort.Report(task);
        log.Faults.ShouldBeEmpty();
        effort.Actions.ShouldBeLessThanOrEqualTo(actions);
        effort.ChangesOfPerson.ShouldBeLessThanOrEqualTo(changesOfPerson);
    }
}
