using System.Net.Http.Json;
using System.Text.Json;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Secrecy;
using Procedures.Api.Tests.Endpoints;
using Procedures.Api.Tests.Own;
using Procedures.Running;
using static Procedures.Api.Tests.Records.TheRecords;

namespace Procedures.Api.Tests.Records;

/// <summary>Mistakes that are found when time has passed.</summary>
public sealed class DaysLaterTests(DaysLaterTests.Host host) : IClassFixture<DaysLaterTests.Host>
{
    public sealed class Host : AHost;

    [Fact]
    public async Task A_correction_withdraws_the_suggestion_to_strike_off_and_after_thirty_days_the_author_has_to_ask()
    {
        var (meeting, member) = (await host.MeetingAsync(21), (await host.PlainMembersAsync(21))[^1]);
        var address = $"/api/cases/{meeting}/correct/meeting";
        var keeper = await host.AsAsync(Administrator);
        await keeper.EnteredAsync(
            "rule/removal.months",
            await keeper.AskedAsync("rule/removal.months", "2026-01-01", ("count", 1))
        );
        await host.SendAsync(meeting, Held(member)).JsonAsync();
        await host.MoveClockAsync("2026-01-12");
        var suggested = $"select count(*) from suggestions where procedure = 'removal' and person = {member}";
        (await host.CountAsync(suggested)).ShouldBe(1);

        var present = new { data = new { roll = Roll(), rest = "present" }, reason = "Bấm nhầm tên" };
        var preview = await host.DoAsync(SecretaryOf(21), $"{address}/preview", present);
        preview.Texts("follows").ShouldContain(line => line.StartsWith("Rút lại gợi ý", StringComparison.Ordinal));
        await host.DoAsync(SecretaryOf(21), address, present);
        await host.DoAsync(Commune, $"{address}/answer", new { agrees = true });
        (await host.CountAsync(suggested)).ShouldBe(0);

        var text = new { data = new { place = "Nhà rông" }, reason = "Ghi nhầm" };
        await host.MoveClockAsync("2026-02-04");
        (await host.DoAsync(SecretaryOf(21), $"{address}/preview", text)).Texts("askedOf").ShouldBeEmpty();
        await host.MoveClockAsync("2026-02-05");
        (await host.DoAsync(SecretaryOf(21), address, text)).Text("state").ShouldBe("proposed");
        (await host.CountAsync(suggested)).ShouldBe(0, "no morning brings it back");
    }
}

public sealed class CancelledInvitationTests(CancelledInvitationTests.Host host)
    : IClassFixture<CancelledInvitationTests.Host>
{
    public sealed class Host : AHost;

    [Fact]
    public async Task Whoever_was_invited_hears_when_he_leaves_the_cell_or_the_cell_is_merged()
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
        await host.Get<Rerouting>().FollowAsync();
        (await CancelledForAsync(meeting)).ShouldBe([leaver]);

        await host.DoAsync(Province, "/api/organisations/12/end", new { lastDay = "2026-01-22", into = 13 });
        await host.Get<Rerouting>().FollowAsync();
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
