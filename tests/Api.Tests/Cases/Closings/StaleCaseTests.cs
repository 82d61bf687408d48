using Procedures.Api.Tests.Shared.Endpoints;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Cases.Closings;

/// <summary>Closing in bulk while the days pass.</summary>
[Trait("group", "slow")]
public sealed class StaleCaseTests(StaleCaseTests.Host host) : IClassFixture<StaleCaseTests.Host>
{
    public sealed class Host : AHost;

    [Fact]
    public async Task Only_idle_cases_are_stale_and_closed_cases_are_not_opened_again_automatically()
    {
        var idle = (await host.OpenAdmissionAsync("Lò Văn Bỏ Quên")).Text("id");
        var worked = (await host.OpenAdmissionAsync("Lò Văn Đang Làm")).Text("id");
        var meeting = await host.MeetingAsync(21);
        var recognitions = (await host.PreviewAsync("procedure=recognition&idleDays=0")).Ids();
        var mistakes = await host.CloseAsync("opened-by-mistake", [meeting, .. recognitions]);
        var subject = (await host.CaseAsync(recognitions[0])).GetProperty("subject").Id();

        await host.MoveClockAsync("2026-01-23");
        await host.SendAsync(worked, today: "2026-01-23").JsonAsync();
        var convened = await host.MeetingAsync(22, "2/2026");
        await host.SendAsync(
                convened,
                new
                {
                    plannedOn = "2026-02-20",
                    time = "19h30 - 21h00",
                    invitedElsewhere = false,
                }
            )
            .JsonAsync();
        await host.MoveClockAsync("2026-02-12");

        var stale = (await host.PreviewAsync("")).Ids();
        stale.ShouldContain(idle);
        stale.ShouldNotContain(worked);
        (await host.PreviewAsync("procedure=thematic-meeting")).Ids().ShouldBeEmpty("The quarter is not over.");
        (await host.PreviewAsync("procedure=cell-meeting&idleDays=0"))
            .SkippedCases()
            .ShouldBe([(convened, "cannot-close")]);
        (
            await host.CountAsync(
                "select count(*) from cases where procedure = 'cell-meeting' and organisation = 21 and period = '2026-01'"
            )
        ).ShouldBe(1);
        (
            await host.CountAsync(
                $"select count(*) from cases where procedure = 'recognition' and subject_person = {subject}"
            )
        ).ShouldBe(1);

        // the time for entering January is over, and the cell gets some days again
        await host.UndoAsync(mistakes, only: meeting);
        await host.MoveClockAsync("2026-02-13");
        (await host.CaseAsync(meeting)).Text("state").ShouldBe("running");
        await host.ShouldVerifyAsync();
    }
}
