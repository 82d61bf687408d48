using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Definitions;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>
/// A real mail server that limits the rate, has a quota or rejects the sender. Its clock moves with the host's.
/// </summary>
[Trait("group", "slow")]
public sealed class MailServerLimitTests(ITestOutputHelper log) : IAsyncLifetime
{
    private const string TooFast = "421 4.4.2 Too many messages in a minute";
    private const string QuotaSpent = "550 5.4.5 No more today";
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private SmtpPeer server = null!;
    private TimersHost host = null!;

    public async ValueTask InitializeAsync() => server = await SmtpPeer.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await host.DisposeAsync();
        await server.DisposeAsync();
    }

    [Fact, Trait("group", "server")]
    public async Task Of_450_mails_to_a_server_that_takes_five_a_minute_each_arrives_once()
    {
        await StartAsync(mails: 450);
        await server.LimitAsync(5, Minute, "sender", TooFast);

        var took = await SendAllAsync(every: Minute / 4);

        await ShouldEachArriveOnceAsync(450);
        took.ShouldBeLessThanOrEqualTo(90 * Minute);
        server.Connections.ShouldBeLessThanOrEqualTo(91);
        (await MostAttemptsAsync()).ShouldBe(1, "a pause is no try");
    }

    [Fact, Trait("group", "server")]
    public async Task Of_450_mails_to_a_server_whose_daily_quota_ends_at_100_each_arrives_once()
    {
        await StartAsync(mails: 450);
        await server.LimitAsync(100, TimeSpan.FromDays(1), "content", QuotaSpent);

        var took = await SendAllAsync(every: TimeSpan.FromHours(6));

        await ShouldEachArriveOnceAsync(450);
        took.Days.ShouldBe(4, "which is longer than a refused mail is tried");
    }

    [Fact]
    public async Task A_fault_of_the_server_is_noted_and_all_mails_wait_until_it_is_gone()
    {
        (string At, string Reply)[] faults =
        [
            ("content", "554 5.2.0 SubmissionQuotaExceededException"),
            ("recipient", QuotaSpent),
            ("sender", "550 Not from this address"),
            ("recipient", "553 5.7.1 Sender address rejected"),
            ("content", TooFast),
        ];
        await StartAsync(mails: 0);
        foreach (var (round, (at, reply)) in faults.Index())
        {
            await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today, $"Người xin vào Đảng 10{round}"), 10);
            await server.RefuseAllAsync(at, reply);
            var connectionsBefore = server.Connections;

            (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(0, 0, Waiting: 10, Failed: 0), reply);
            (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing, reply);
            (await FaultAsync()).ShouldBe(reply);
            var waiting = (await host.EnvelopesAsync()).Where(mail => mail.State == "queued");
            waiting.Max(mail => mail.Attempts).ShouldBe(0, reply);

            await server.AcceptAllAsync();
            server.Connections.ShouldBe(connectionsBefore + 1, reply);
            await SendAllAsync(every: Minute);
            await ShouldEachArriveOnceAsync(10 * (round + 1));
            (await FaultAsync()).ShouldBeNull(reply);
        }
    }

    [Fact]
    public async Task A_server_that_only_asks_for_a_pause_alarms_nobody()
    {
        await StartAsync(mails: 10);
        await server.LimitAsync(5, Minute, "sender", TooFast);
        (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(Sent: 5, 0, Waiting: 5, 0));
        (await FaultAsync()).ShouldBeNull();
    }

    [Fact]
    public async Task With_PerMinute_no_more_are_offered_and_urgent_mails_go_first()
    {
        await StartAsync(mails: 11, perMinute: 5);
        await QueueUrgentAsync();

        (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(Sent: 5, 0, 0, 0));
        (await server.MailsAsync(5))[0].Subject.ShouldContain("1 việc");
        host.Time.Advance(TimeSpan.FromSeconds(59));
        (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing);
        host.Time.Advance(TimeSpan.FromSeconds(1));
        (await host.Sender.SendDueAsync()).Sent.ShouldBe(5);
    }

    [Fact]
    public async Task One_mail_that_is_answered_like_a_fault_of_the_server_does_not_hold_up_the_others()
    {
        await StartAsync(mails: 3);
        await SetOfficerAddressAsync("odd.officer@demo.example");
        await QueueUrgentAsync();

        (await host.Sender.SendDueAsync()).Sent.ShouldBe(0);
        host.Time.Advance(Minute);
        (await host.Sender.SendDueAsync()).Sent.ShouldBe(3);
    }

    [Fact]
    public async Task An_email_that_always_gets_a_server_error_is_given_up_while_others_arrive()
    {
        await StartAsync(mails: 0);
        await SetOfficerAddressAsync("odd.officer@demo.example");
        await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today, "Người xin vào Đảng 015"), 1);
        await SetOfficerAddressAsync("officer@demo.example");

        var all = OutboxRun.Nothing;
        for (var hour = 0; hour <= OutboxRetry.MaxRefusalsAmongAccepted; hour++)
        {
            await QueueUrgentAsync();
            all += await host.Sender.SendDueAsync();
            host.Time.Advance(TimeSpan.FromHours(1));
        }
        all.ShouldBe(new OutboxRun(Sent: 21, 0, Waiting: 20, Failed: 1));
    }

    [Fact]
    public async Task A_clock_that_is_set_back_makes_no_mail_wait()
    {
        await StartAsync(mails: 3);
        await server.RefuseAllAsync("sender", TooFast);
        await host.Sender.SendDueAsync();
        await server.AcceptAllAsync();

        host.Time.AdjustTime(host.Time.GetUtcNow().AddHours(-7));
        (await host.Sender.SendDueAsync()).Sent.ShouldBe(3);
    }

    [Fact]
    public async Task Eight_concurrent_senders_share_three_connections()
    {
        await StartAsync(mails: 0);
        var transport = host.Get<IMailTransport>();
        await Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => transport.SendAsync([AMail.To()], default).ToListAsync().AsTask())
        );
        await ShouldEachArriveOnceAsync(8);
    }

    private async Task StartAsync(int mails, int? perMinute = null)
    {
        var settings = server.Settings();
        settings["Smtp:PerMinute"] = $"{perMinute}";
        host = await TimersHost.StartAsync("2026-02-13T08:00", settings);
        await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today), mails);
    }

    private async Task SetOfficerAddressAsync(string address)
    {
        var accounts = host.Get<AccountStore>();
        var officer = await accounts.FindByPersonAsync(TimersHost.Officer.Person!.Value);
        await accounts.SaveAsync(officer! with { Email = address });
    }

    private Task<bool> QueueUrgentAsync() =>
        host.Get<Outbox>()
            .QueueAsync(
                $"urgent/{Guid.NewGuid()}",
                MailKinds.Restricted,
                null,
                NeedToKnow.LowestRestrictedClass,
                TimersHost.Officer.Person!.Value,
                TimersHost.Officer.Name,
                MailJson.Write(new RestrictedMail(host.Clock.Today, 1)),
                host.Clock.Now
            );

    private async Task<TimeSpan> SendAllAsync(TimeSpan every)
    {
        var ticks = 0;
        while (await host.Get<Outbox>().CountWaitingAsync() > 0)
        {
            (++ticks).ShouldBeLessThan(500);
            (await host.Sender.SendDueAsync()).Failed.ShouldBe(0);
            host.Time.Advance(every);
            await server.AdvanceClockAsync(every);
        }
        log.WriteLine($"{server.Mails.Count} mails in {ticks * every} over {server.Connections} connections");
        return ticks * every;
    }

    private async Task ShouldEachArriveOnceAsync(int count)
    {
        var mails = await server.MailsAsync(count);
        mails.Count.ShouldBe(count);
        mails.Select(mail => mail.MessageId).ShouldBeUnique();
        server.PeakConnections.ShouldBeLessThanOrEqualTo(3);
    }

    private async Task<string?> FaultAsync() => (await host.Get<MailServerStore>().ReadAsync()).Fault;

    private Task<int> MostAttemptsAsync() =>
        host.Get<IDatabase>().SingleAsync(new Statement("select max(attempts) from outbox").With(), row => row.Int(0));
}
