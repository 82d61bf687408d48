using System.Diagnostics;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Mail;

[Trait("group", "slow")]
public class OutboxSenderTests(ITestOutputHelper log)
{
    private const string Start = "2026-02-13T08:00";
    private static readonly DateOnly ReceivedOn = new(2026, 2, 13);

    [Fact]
    public async Task A_mail_server_down_for_an_hour_gets_each_mail_once_when_it_is_back()
    {
        var server = await SmtpPeer.StartAsync();
        var settings = server.Settings();
        var port = server.Port;
        using var folder = new TemporaryFolder();
        settings["Smtp:TrustedCertificate"] = folder.File("authority.pem");
        File.Copy(server.Authority, folder.File("authority.pem"));
        await server.DisposeAsync();
        await using var host = await TimersHost.StartAsync(Start, settings);
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        await host.QueueAsync(@case, 4);

        for (var minute = 0; minute < 60; minute++)
        {
            (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(0, 0, Waiting: 4, 0));
            host.Time.Advance(TimeSpan.FromMinutes(1));
        }
        (await StandaloneMailsAsync(host)).ShouldAllBe(mail =>
            mail.State == "queued" && mail.Attempts == 0 && mail.LastAnswer != null
        );

        await using var restarted = await SmtpPeer.StartAsync(port: port);
        File.Copy(restarted.Authority, folder.File("authority.pem"), overwrite: true);
        (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(Sent: 4, 0, 0, 0));
        (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing);

        (await restarted.MailsAsync(4))
            .Select(mail => mail.Subject)
            .ShouldBe(["Thông báo 0000", "Thông báo 0001", "Thông báo 0002", "Thông báo 0003"]);
        restarted.Connections.ShouldBe(1);
        (await StandaloneMailsAsync(host)).ShouldAllBe(mail =>
            mail.State == "accepted" && mail.Attempts == 1 && mail.SentAt != null
        );
    }

    [Fact]
    public async Task A_wrong_password_keeps_emails_queued()
    {
        await using var server = await SmtpPeer.StartAsync();
        var settings = server.Settings();
        settings["Smtp:Password"] = "sai";
        await using var host = await TimersHost.StartAsync(Start, settings);
        await host.QueueAsync(await host.OpenCeremonyAsync(ReceivedOn), 1);
        for (var day = 0; day < 10; day++)
        {
            (await host.Sender.SendDueAsync()).Waiting.ShouldBe(1);
            host.Time.Advance(TimeSpan.FromDays(1));
        }
        (await StandaloneMailsAsync(host)).Single().State.ShouldBe("queued");
        (await StandaloneMailsAsync(host)).Single().LastAnswer!.ShouldStartWith("535");
    }

    [Fact]
    public async Task An_address_that_does_not_exist_bounces_and_stops_nobody_else()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(Start, server.Settings());
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        await host.QueueAsync(@case, 1);
        await host.Get<AccountStore>()
            .SaveAsync(await OfficersAccountAsync(host) with { Email = "unknown.officer@demo.example" });
        await host.QueueAsync(await host.OpenCeremonyAsync(ReceivedOn, "Người xin vào Đảng 015"), 1);
        await host.Get<AccountStore>()
            .SaveAsync(await OfficersAccountAsync(host) with { Email = "không phải địa chỉ" });
        await host.QueueAsync(await host.OpenCeremonyAsync(ReceivedOn, "Người xin vào Đảng 016"), 1);

        (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(Sent: 1, 0, 0, Failed: 2));

        var envelopes = await StandaloneMailsAsync(host);
        envelopes.Select(mail => mail.State).ShouldBe(["accepted", "bounced", "bounced"]);
        envelopes[1].LastAnswer.ShouldBe("550 No such user");
        envelopes[2].LastAnswer!.ShouldContain("không phải là địa chỉ");
        (await server.MailsAsync(1)).Count.ShouldBe(1);
    }

    [Fact]
    public async Task A_temporary_refusal_is_tried_again_with_growing_pauses_and_given_up_after_three_days()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(Start, server.Settings());
        await host.Get<AccountStore>()
            .SaveAsync(await OfficersAccountAsync(host) with { Email = "busy.officer@demo.example" });
        await host.QueueAsync(await host.OpenCeremonyAsync(ReceivedOn), 1);

        (await host.Sender.SendDueAsync()).Waiting.ShouldBe(1);
        host.Time.Advance(TimeSpan.FromSeconds(59));
        (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing);
        host.Time.Advance(TimeSpan.FromSeconds(1));
        (await host.Sender.SendDueAsync()).Waiting.ShouldBe(1);
        var envelope = (await StandaloneMailsAsync(host)).Single();
        (envelope.State, envelope.Attempts, envelope.LastAnswer).ShouldBe(("queued", 2, "451 Try again later"));
        (envelope.DueAt.Milliseconds - Instant.From(host.Time.GetUtcNow()).Milliseconds).ShouldBe(120_000);

        for (var hour = 0; hour < 80; hour++)
        {
            host.Time.Advance(TimeSpan.FromHours(1));
            await host.Sender.SendDueAsync();
        }
        (await StandaloneMailsAsync(host)).Single().State.ShouldBe("given-up");
        server.Mails.ShouldBeEmpty();
    }

    [Fact]
    public async Task After_a_crash_a_claimed_email_is_sent_with_the_same_Message_ID()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(Start, server.Settings());
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        await host.QueueAsync(@case, 1);
        var lost = (await host.Get<Outbox>().ClaimAsync(100)).ShouldHaveSingleItem();

        (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing);
        host.Time.Advance(TimeSpan.FromSeconds(30));
        (await host.Sender.SendDueAsync()).Sent.ShouldBe(1);

        (await server.MailsAsync(1))[0]
            .MessageId.ShouldBe(
                $"<{@case.Id}.test.0.{lost.Person}@tinhuy.example>",
                "the key of the mail, and nothing of the try"
            );
        (await StandaloneMailsAsync(host)).Single().Attempts.ShouldBe(2);
    }

    [Fact]
    public async Task A_mail_whose_answer_was_lost_is_sent_once_more_an_hour_later_under_the_same_Message_ID()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(Start, server.Settings());
        await host.Get<AccountStore>()
            .SaveAsync(await OfficersAccountAsync(host) with { Email = "lost.officer@demo.example" });
        await host.QueueAsync(await host.OpenCeremonyAsync(ReceivedOn), 1);

        (await host.Sender.SendDueAsync()).Waiting.ShouldBe(1);
        host.Time.Advance(TimeSpan.FromMinutes(59));
        (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing);
        host.Time.Advance(TimeSpan.FromMinutes(1));
        (await host.Sender.SendDueAsync()).Failed.ShouldBe(1);
        host.Time.Advance(TimeSpan.FromDays(3));
        (await host.Sender.SendDueAsync()).ShouldBe(OutboxRun.Nothing);

        (await server.MailsAsync(2)).Select(mail => mail.MessageId).Distinct().ShouldHaveSingleItem();
        server.Mails.Count.ShouldBe(2);
        var envelope = (await StandaloneMailsAsync(host)).Single();
        (envelope.State, envelope.LastAnswer).ShouldBe(
            ("given-up", "Máy chủ thư không trả lời: không rõ thư đã đến hay chưa")
        );
    }

    [Fact]
    public async Task An_email_to_a_person_without_an_address_is_marked_and_not_sent()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(Start, server.Settings(), probationers: true);
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        var withoutAccount = TimersHost
            .Demo.Members()
            .First(row => TimersHost.Demo.Accounts.All(account => account.Person != row.Person))
            .Person;
        await host.Get<Outbox>()
            .QueueAsync(
                "one",
                MailKinds.Notice,
                @case.Id,
                Procedures.Definitions.Confidentiality.B,
                withoutAccount,
                "Đảng viên 0999",
                MailJson.Write(new NoticeMail("told", "", new Text("a"), new Text("b"))),
                host.Clock.Now
            );
        (await host.Sender.SendDueAsync()).Sent.ShouldBe(0);
        (await StandaloneMailsAsync(host)).Select(mail => mail.State).ShouldBe(["no-address"]);
    }

    [Fact]
    public async Task Five_hundred_emails_are_sent_over_a_few_connections()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(Start, server.Settings());
        var @case = await host.OpenCeremonyAsync(ReceivedOn);
        await host.QueueAsync(@case, 500);

        var clock = Stopwatch.StartNew();
        (await host.Sender.SendDueAsync()).ShouldBe(new OutboxRun(500, 0, 0, 0));
        log.WriteLine(
            $"500 mails in {clock.Elapsed.TotalSeconds:0.00} s, {500 / clock.Elapsed.TotalSeconds:0} a second"
        );

        (await server.MailsAsync(500)).Select(mail => mail.MessageId).Distinct().Count().ShouldBe(500);
        server.Connections.ShouldBe(3);
    }

    /// <summary>Without the notice of the case's own step, which waits for the morning.</summary>
    private static async Task<OutboxEnvelope[]> StandaloneMailsAsync(TimersHost host) =>
        [.. (await host.EnvelopesAsync()).Where(mail => mail.State != "gathering")];

    private static async Task<Account> OfficersAccountAsync(TimersHost host) =>
        (await host.Get<AccountStore>().FindByPersonAsync(TimersHost.Officer.Person!.Value))!;
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public class TwoSendersTests(PostgresServer postgres)
{
    [Fact]
    public async Task Two_hosts_that_send_at_once_send_each_mail_once()
    {
        await using var server = await SmtpPeer.StartAsync();
        var database = await postgres.NewDatabaseAsync();
        await using var first = await TimersHost.StartAsync("2026-02-13T08:00", server.Settings(), database);
        await using var second = await TimersHost.StartAsync(
            "2026-02-13T08:00",
            server.Settings(),
            database,
            join: true
        );
        var @case = await first.OpenCeremonyAsync(new DateOnly(2026, 2, 13));
        await first.QueueAsync(@case, 600);

        var runs = await Task.WhenAll(
            Task.Run(() => first.Sender.SendDueAsync()),
            Task.Run(() => second.Sender.SendDueAsync())
        );

        runs.Sum(run => run.Sent).ShouldBe(600);
        (await server.MailsAsync(600)).Select(mail => mail.MessageId).Distinct().Count().ShouldBe(600);
        server.Mails.Count.ShouldBe(600);
    }
}
