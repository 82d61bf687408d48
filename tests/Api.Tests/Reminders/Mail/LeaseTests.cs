using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Reminders.Timers;

namespace Procedures.Api.Tests.Reminders.Mail;

public sealed class LeaseTests
{
    [Fact]
    public async Task A_claim_lasts_while_its_host_works_and_is_lost_after_half_a_minute_of_silence()
    {
        await using var host = await TimersHost.StartAsync();
        await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today), 1);
        var outbox = host.Get<Outbox>();
        var mails = await outbox.ClaimAsync(1);
        await using var lease = outbox.Hold(mails);

        for (var round = 0; round < 5; round++)
        {
            host.Time.Advance(TimeSpan.FromSeconds(20));
            (await lease.IsStillHeldAsync(mails[0].Id)).ShouldBeTrue();
            (await outbox.ClaimAsync(1)).ShouldBeEmpty();
        }
        await lease.DisposeAsync();
        host.Time.Advance(TimeSpan.FromSeconds(30));
        var reclaimed = (await outbox.ClaimAsync(1)).ShouldHaveSingleItem();

        await outbox.ReleaseAsync(mails, lease, answer: null);
        (await outbox.ClaimAsync(1)).ShouldBeEmpty("the late host gives back only what it still has");
        await outbox.MarkAcceptedAsync(reclaimed.Id, "<1@demo.example>", "250 OK");
        await outbox.MarkBouncedAsync(mails[0].Id, "550 No");
        var stored = await outbox.FindAsync(ReadScope.ForSystem, reclaimed.Id);
        stored!.State.ShouldBe("accepted");
    }
}
