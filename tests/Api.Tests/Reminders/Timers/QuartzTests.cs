using Procedures.Api.Storage.Access;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>The real scheduler on the real clock: nobody calls anything by hand.</summary>
[Trait("group", "slow")]
public class QuartzTests
{
    private static readonly int Probationers = TimersHost
        .Demo.Members()
        .Count(row => row.Record.State == MemberStates.Probationary);

    [Fact]
    public async Task On_SQLite_the_scheduler_opens_due_cases_and_sends_emails()
    {
        await using var server = await SmtpPeer.StartAsync();
        await using var host = await TimersHost.StartAsync(clock: null, server.Settings(), probationers: true);
        await ShouldOpenAndSendOnceAsync(host, server);
    }

    [Fact]
    public async Task A_host_that_stops_finishes_the_current_email_and_the_next_one_sends_the_others()
    {
        const int mails = 60;
        await using var server = await SmtpPeer.StartAsync();
        using var folder = new TemporaryFolder();
        await using (
            var host = await TimersHost.StartAsync(clock: null, server.Settings(), sqlite: folder.File("procedures.db"))
        )
        {
            var account = (await host.Get<AccountStore>().FindByPersonAsync(TimersHost.Officer.Person!.Value))!;
            await host.Get<AccountStore>().SaveAsync(account with { Email = "slow.officer@demo.example" });
            await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today), mails);
            await server.MailsAsync(1);
        }
        server.Mails.Count.ShouldBeLessThan(mails, "the host did not wait until all had gone");

        await using var next = await TimersHost.StartAsync(
            clock: null,
            server.Settings(),
            sqlite: folder.File("procedures.db"),
            join: true
        );
        (await server.MailsAsync(mails)).Select(mail => mail.MessageId).ShouldBeUnique();
        server.Mails.Count.ShouldBe(mails);
    }

    internal static async Task ShouldOpenAndSendOnceAsync(TimersHost host, SmtpPeer server)
    {
        var opened = await host.CasesAsync(SmallProcedures.Daily);
        for (var tries = 0; opened.Length < Probationers && tries < 300; tries++)
        {
            await Task.Delay(200);
            opened = await host.CasesAsync(SmallProcedures.Daily);
        }
        // their notices wait for the morning; these go out by themselves
        await host.QueueAsync(await host.StateAsync(opened[0].Id), 20);
        var received = await server.MailsAsync(20);
        opened.Length.ShouldBe(Probationers);
        opened.Select(row => row.SubjectPerson).Distinct().Count().ShouldBe(Probationers);
        received.Select(mail => mail.MessageId).Distinct().Count().ShouldBe(received.Count);
    }
}

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public class QuartzClusterTests(PostgresServer postgres)
{
    [Fact]
    public async Task Two_hosts_on_one_PostgreSQL_open_cases_and_send_emails_once()
    {
        await using var server = await SmtpPeer.StartAsync();
        var database = await postgres.NewDatabaseAsync();
        await using var first = await TimersHost.StartAsync(
            clock: null,
            server.Settings(),
            database,
            probationers: true
        );
        await using var second = await TimersHost.StartAsync(clock: null, server.Settings(), database, join: true);
        await QuartzTests.ShouldOpenAndSendOnceAsync(second, server);
    }
}
