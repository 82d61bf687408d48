using Procedures.Api.Host.Operation;
using Procedures.Api.Host.Timers;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Tests;
using Quartz;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>The real scheduler on a running clock that the test can set.</summary>
[Trait("group", "slow")]
public sealed class SchedulerWatchTests(PostgresServer postgres)
{
    [Fact]
    public Task Jobs_go_on_when_the_clock_is_set_back_seven_hours() => SetBackAsync(database: null);

    [Fact]
    [Trait("needs", "postgres")]
    public async Task Jobs_on_PostgreSQL_go_on_when_the_clock_is_set_back() =>
        await SetBackAsync(await postgres.NewDatabaseAsync());

    [Fact]
    public async Task A_host_reports_that_no_job_fires_and_stays_in_the_proxy()
    {
        var clock = NewClock();
        await using var host = await TimersHost.StartAsync(clock: null, machineClock: clock);
        var readiness = ActivatorUtilities.CreateInstance<Readiness>(host.Get<IServiceProvider>());
        var scheduler = await host.Get<ISchedulerFactory>().GetScheduler();
        await AJobRunsAsync(host, "Người xin vào Đảng 014");
        (await readiness.StatusAsync()).ShouldBe("ok");

        await scheduler.Standby();
        await Eventually.TrueAsync(() => Task.FromResult(host.Get<SchedulerWatch>().SinceLastTick.TotalSeconds > 6));
        await Eventually.TrueAsync(async () =>
        {
            clock.Skipped += TimeSpan.FromSeconds(30);
            return await readiness.StatusAsync() == "timers stopped";
        });

        Readiness.CanServe(await readiness.StatusAsync()).ShouldBeTrue();

        await scheduler.Start();
        await Eventually.TrueAsync(async () => await readiness.StatusAsync() == "ok");
    }

    private static async Task SetBackAsync(string? database)
    {
        var clock = NewClock();
        await using var host = await TimersHost.StartAsync(clock: null, postgres: database, machineClock: clock);
        var scheduler = await host.Get<ISchedulerFactory>().GetScheduler();
        await AJobRunsAsync(host, "Người xin vào Đảng 014");

        clock.Shift -= TimeSpan.FromHours(7);

        await AJobRunsAsync(host, "Người xin vào Đảng 015");
        foreach (var key in await scheduler.GetTriggerKeys(GroupMatcher<TriggerKey>.AnyGroup()))
            await Eventually.TrueAsync(async () =>
                (await scheduler.GetTrigger(key))!.PreviousFireTimeUtc <= clock.GetUtcNow()
            );
    }

    private static async Task AJobRunsAsync(TimersHost host, string applicant)
    {
        await host.QueueAsync(await host.OpenCeremonyAsync(host.Clock.Today, applicant), 1);
        await Eventually.TrueAsync(async () => await host.Get<Outbox>().CountWaitingAsync() == 0);
    }

    /// <summary>It begins in an afternoon in Vietnam, so that seven hours earlier is the same day.</summary>
    private static ShiftedClock NewClock() =>
        new()
        {
            Shift = new DateTimeOffset(2026, 2, 13, 16, 0, 0, Instant.VietnamOffset) - TimeProvider.System.GetUtcNow(),
        };
}
