using Npgsql;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Quartz;
using Quartz.Impl.AdoJobStore;

namespace Procedures.Api.Host.Timers;

internal static class JobsRegistration
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SlowTick = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan TidyInterval = TimeSpan.FromHours(1);

    /// <summary>
    /// Quartz runs what falls due: clustered on the same PostgreSQL, or in memory beside SQLite.
    /// With a movable clock (Clock:Start) no scheduler runs, and <c>IClockAdvance</c> runs what fell due.
    /// </summary>
    public static IServiceCollection AddJobs(this IServiceCollection services, IConfiguration configuration)
    {
        if (CaseClock.Parse(configuration["Clock:Start"]) is null)
            AddQuartz(services, configuration["Database:Postgres"]);
        return services;
    }

    private static void AddQuartz(IServiceCollection services, string? postgres)
    {
        services.AddQuartz(quartz =>
        {
            quartz.ConfigureScheduler(options =>
            {
                options.InstanceName = "procedures";
                // poll often, because nothing notifies this host when a failed host's jobs become free
                options.IdleWaitTime = Tick;
                // an interrupted job stops at the next safe point, so the host need not wait until it has processed a whole province
                options.ShutdownJobInterruption = ShutdownJobInterruption.WhenWaitingForJobs;
            });
            if (postgres is { Length: > 0 })
            {
                quartz.UsePersistentStore(store =>
                {
                    store.UsePostgres(NpgsqlFactory.Instance, PostgresSettings.ForScheduler(postgres));
                    store.ProvisionSchema();
                    // A missed run loses nothing, because the next run finds the same work. A host that dies is noticed
                    // within seconds.
                    store.ConfigureStore(options =>
                    {
                        options.MisfireThreshold = TimeSpan.FromSeconds(10);
                        options.DbRetryInterval = Tick;
                        options.IsTransient = NeedsNewTransaction;
                    });
                    store.UseClustering(cluster =>
                    {
                        cluster.CheckinInterval = TimeSpan.FromSeconds(5);
                        cluster.CheckinMisfireThreshold = TimeSpan.FromSeconds(5);
                    });
                });
                quartz.ConfigureScheduler(options => options.GenerateInstanceId = true);
            }
            else
            {
                quartz.UseInMemoryStore(_ => { });
            }
            ScheduleEvery<DueJob>(quartz, "due", Tick);
            ScheduleEvery<OpeningsJob>(quartz, "openings", Tick);
            ScheduleEvery<AnchorJob>(quartz, "anchor", SlowTick);
            ScheduleEvery<CountJob>(quartz, "count", SlowTick);
            ScheduleEvery<RecountJob>(quartz, "recounts", SlowTick);
            ScheduleEvery<FreezeJob>(quartz, "freeze", Tick);
            ScheduleEvery<MovedWorkJob>(quartz, "moved-work", Tick);
            ScheduleEvery<OutboxJob>(quartz, "outbox", Tick);
            ScheduleEvery<MessageJob>(quartz, "messages", Tick);
            ScheduleEvery<WebhookJob>(quartz, "webhooks", Tick);
            ScheduleEvery<HealthJob>(quartz, "health", HealthWatch.Interval);
            ScheduleEvery<TidyJob>(quartz, "tidy", TidyInterval);
        });
        services.AddQuartzHostedService(options => options.WaitForJobsToComplete = true);
        services.AddSingleton<SchedulerWatch>();
        services.AddHostedService(provider => provider.GetRequiredService<SchedulerWatch>());
    }

    /// <summary>
    /// When Quartz fails to get its lock, it retries in the same transaction, which PostgreSQL has already aborted.
    /// Only lock failures count here: while Quartz looks for its tables, the same error means that they are missing.
    /// </summary>
    private static bool NeedsNewTransaction(Exception fault) =>
        fault is LockException
        && fault.GetBaseException() is PostgresException { SqlState: PostgresErrorCodes.InFailedSqlTransaction };

    private static void ScheduleEvery<T>(IQuartzBuilder quartz, string name, TimeSpan interval)
        where T : IJob =>
        quartz.ScheduleJob<T>(trigger =>
            trigger
                .WithIdentity(name)
                .WithSimpleSchedule(schedule => schedule.WithInterval(interval).RepeatForever())
                .StartNow()
        );
}
