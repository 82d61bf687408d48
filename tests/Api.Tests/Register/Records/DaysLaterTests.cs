using Procedures.Api.Tests.Rules;
using Procedures.Api.Tests.Shared.Endpoints;
using static Procedures.Api.Tests.Register.Records.TheRecords;

namespace Procedures.Api.Tests.Register.Records;

/// <summary>Mistakes that are found when time has passed.</summary>
[Trait("group", "slow")]
public sealed class DaysLaterTests(DaysLaterTests.Host host) : IClassFixture<DaysLaterTests.Host>
{
    public sealed class Host : AHost;

    [Fact]
    public async Task A_correction_withdraws_the_suggestion_to_strike_off_and_after_thirty_days_the_author_has_to_ask()
    {
        var meeting = await host.MeetingAsync(21);
        var member = (await host.PlainMembersAsync(21))[^1];
        var address = $"/api/cases/{meeting}/correct/meeting";
        var administrator = await host.AsAsync(Administrator);
        await administrator.SaveOverrideAsync(
            "rule/removal.months",
            await administrator.OverrideRequestAsync("rule/removal.months", "2026-01-01", ("count", 1))
        );
        await host.SendAsync(meeting, MeetingForm(member)).JsonAsync();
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
