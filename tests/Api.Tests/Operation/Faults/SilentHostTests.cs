using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Meetings.Campaigns;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Tests;
using static Procedures.Api.Tests.Operation.Faults.PostgresSessions;

namespace Procedures.Api.Tests.Operation.Faults;

/// <summary>Hosts with the real scheduler and the real times, on a line that falls silent.</summary>
[Trait("needs", "postgres")]
public sealed class SilentHostTests(PostgresServer postgres)
{
    private const string LockOfQuartz = "TRIGGER_ACCESS";

    private int applicants;

    [Fact]
    [Trait("group", "stress")]
    public async Task A_host_that_freezes_with_the_lock_of_Quartz_stops_no_timers_and_works_again_when_it_wakes() =>
        await FreezeAndWakeAsync(await postgres.NewDatabaseAsync());

    [Fact]
    [Trait("group", "server")]
    public async Task A_host_that_freezes_behind_PgBouncer_stops_no_timers_and_recovers()
    {
        var database = await postgres.NewDatabaseAsync();
        await using (var store = new PostgresStore(database))
            await store.MigrateAsync(default);
        var port = Repository.FreePort();
        await using var bouncer = await ProxyPeer.PgBouncerAsync(port, database, "transaction");
        await FreezeAndWakeAsync($"{database};Port={port};Max Auto Prepare=0");
    }

    [Fact]
    [Trait("group", "stress")]
    public async Task A_host_starts_although_its_first_wait_for_the_lock_of_Quartz_runs_out()
    {
        var database = await postgres.NewDatabaseAsync();
        await using (var first = await TimersHost.StartAsync(clock: null, postgres: database))
            await ShouldRunJobAsync(first);
        await using var holder = await OpenAsync(database);
        await holder.ScalarAsync("begin; select * from qrtz_locks for update");

        var starting = TimersHost.StartAsync(clock: null, postgres: $"{database};Command Timeout=3", join: true);
        await UntilAsync(database, 1, "state = 'idle in transaction (aborted)'");
        await holder.ScalarAsync("commit");

        await using var host = await starting;
        await ShouldRunJobAsync(host);
    }

    [Fact]
    [Trait("group", "slow")]
    public async Task The_tables_of_an_earlier_Quartz_are_replaced()
    {
        var database = await postgres.NewDatabaseAsync();
        await ScalarAsync(database, "create table qrtz_fired_triggers (sched_name text, entry_id text)");

        await using var host = await TimersHost.StartAsync(clock: null, postgres: database);

        await ShouldRunJobAsync(host);
    }

    [Fact]
    [Trait("group", "stress")]
    public async Task A_trigger_that_Quartz_has_given_up_fires_again()
    {
        var database = await postgres.NewDatabaseAsync();
        await using var host = await TimersHost.StartAsync(clock: null, postgres: database);
        await ShouldRunJobAsync(host);
        const string giveUp = """
            update qrtz_triggers set trigger_state = 'ERROR'
            where trigger_name = 'outbox' and trigger_state = 'WAITING' returning 1
            """;

        await Eventually.TrueAsync(async () => await ScalarAsync(database, giveUp) is not null);

        await ShouldRunJobAsync(host);
    }

    [Fact]
    [Trait("group", "stress")]
    public async Task A_host_stops_when_asked_while_its_database_is_silent()
    {
        await using var line = new SilentLine(await postgres.NewDatabaseAsync());
        await using var app = await AppProcess.StartAsync(
            new Dictionary<string, string?> { ["Database:Postgres"] = line.ConnectionString }
        );
        line.FallSilentAfter(LockOfQuartz);
        await Eventually.TrueAsync(() => Task.FromResult(line.IsSilent));

        (await app.StopAsync()).ShouldBe(0, string.Join('\n', app.Output));
    }

    [Fact]
    [Trait("group", "stress")]
    public async Task A_sender_that_wakes_up_leaves_the_rest_of_its_batch_to_the_host_that_has_claimed_it()
    {
        const int mails = 20;
        await using var server = await SmtpPeer.StartAsync();
        var pause = new ActBeforeCommand("update outbox set state = 'accepted'");
        var database = await postgres.NewDatabaseAsync();
        await using var host = await TimersHost.StartAsync(smtp: server.Settings(), postgres: database, watch: pause);
        await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today), mails);
        var outbox = host.Get<Outbox>();
        pause.Arm(1, async () =>
        {
            host.Time.Advance(TimeSpan.FromSeconds(31));
            (await outbox.ClaimAsync(mails)).Length.ShouldBe(mails);
        });

        var late = await host.Sender.SendDueAsync();

        late.Sent.ShouldBeInRange(1, mails / 2);
        (await outbox.ClaimAsync(mails)).ShouldBeEmpty();
    }

    private async Task FreezeAndWakeAsync(string database)
    {
        await using var line = new SilentLine(database);
        await using var frozen = await TimersHost.StartAsync(clock: null, postgres: line.ConnectionString);
        await ShouldRunJobAsync(frozen);
        await using (var healthy = await TimersHost.StartAsync(clock: null, postgres: database, join: true))
        {
            line.FallSilentAfter(LockOfQuartz);
            try
            {
                await Eventually.TrueAsync(() => Task.FromResult(line.IsSilent));
                await UntilAsync(database, 1, "state = 'idle in transaction' and query ilike '%qrtz_locks%'");

                // a job that had begun before may take the first mail
                await ShouldRunJobAsync(healthy);
                await ShouldRunJobAsync(healthy);
            }
            finally
            {
                // neither host could stop while the lock is held
                line.Resume();
            }
        }
        await ShouldRunJobAsync(frozen);
    }

    private async Task ShouldRunJobAsync(TimersHost host)
    {
        var @case = await host.OpenCeremonyAsync(host.Clock.Today, $"Người xin vào Đảng {++applicants:000}");
        await host.QueueAsync(@case, 1);
        await Eventually.TrueAsync(async () => await host.Get<Outbox>().CountWaitingAsync() == 0);
    }
}
