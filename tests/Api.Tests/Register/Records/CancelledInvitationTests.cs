using Procedures.Api.Application.Register;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Running;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

[Trait("group", "slow")]
public sealed class CancelledInvitationTests(CancelledInvitationTests.Host host)
    : IClassFixture<CancelledInvitationTests.Host>
{
    public sealed class Host : AHost;

    [Fact]
    public async Task An_invitation_is_cancelled_when_its_recipient_leaves_the_cell_or_the_cell_is_merged()
    {
        await host.MoveClockAsync("2026-01-23");
        var meeting = await host.MeetingAsync(12, "2/2026");
        await host.SendAsync(
                meeting,
                new
                {
                    plannedOn = "2026-02-03",
                    time = "19h30 - 21h00",
                    invitedElsewhere = false,
                }
            )
            .JsonAsync();
        var invited = (await CallsAsync(meeting)).Single().To.Select(to => to.Person.Value).ToArray();
        var leaver = (await host.GetAsync("kiemphieu.o12", "/api/me")).Id("person");

        await host.DoAsync(
            Province,
            $"/api/members/{leaver}/move",
            new
            {
                to = 13,
                from = "2026-01-23",
                paperNumber = "9-QĐ/ĐU",
                paperDate = "2026-01-23",
            }
        );
        await host.Get<Rerouting>().ReroutePendingAsync();
        (await CancelledForAsync(meeting)).ShouldBe([leaver]);

        await host.DoAsync(Province, "/api/organisations/12/end", new { lastDay = "2026-01-22", into = 13 });
        await host.Get<Rerouting>().ReroutePendingAsync();
        (await CancelledForAsync(meeting)).ShouldBe(invited, ignoreOrder: true);
    }

    private async Task<MeetingCalled[]> CallsAsync(string meeting)
    {
        var found = await host.Get<CaseStore>().FindAsync(ReadScope.ForSystem, new(Guid.Parse(meeting)));
        return [.. found!.Entries.SelectMany(entry => entry.Events).OfType<MeetingCalled>()];
    }

    private async Task<int[]> CancelledForAsync(string meeting) =>
        [
            .. (await CallsAsync(meeting))
                .Where(call => call.News == MeetingNews.CalledOff)
                .SelectMany(call => call.To)
                .Select(to => to.Person.Value),
        ];
}
