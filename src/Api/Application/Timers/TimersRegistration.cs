using Npgsql;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Storage.Backup;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Setup;
using Procedures.Api.Storage.Timers;
using Procedures.Api.Storage.WorkItems;
using Procedures.Api.Timers;
using Quartz;

namespace Procedures.Api.Application.Timers;

public static class TimersRegistration
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Tidy = TimeSpan.FromHours(1);

    /// <summary>
    /// Adds deadlines, daily openings, the outbox and what drives them: Quartz, clustered on the same PostgreSQL or in memory beside SQLite. With a
    /// movable clock (Clock:Start) nothing ticks: <see cref="IClockAdvance"/> runs what fell due. Brings the rooms that it drives: mail, digests, working days. Needs the storage.
    /// </summary>
    public static IServiceCollection AddTimers(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddProceduresMail(configuration).AddDigests().AddWorkingDays();
        services.AddSingleton(it => new PeriodOpenings(
            it.GetRequiredService<IStore>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<DueWorkStore>(), new OpeningStore(it.GetRequiredService<IStore>()), it.GetRequiredService<ILogger<PeriodOpenings>>()));
        services.AddSingleton(it => new SuggestionStore(it.GetRequiredService<IStore>()));
        services.AddSingleton(it => new Suggesting(
            it.GetRequiredService<IStore>(), it.GetRequiredService<SuggestionStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<DueWorkStore>(), new OpeningStore(it.GetRequiredService<IStore>()), it.GetRequiredService<SettingStore>(), it.GetRequiredService<ILogger<Suggesting>>()));
        services.AddSingleton(it => new DailyOpenings(
            it.GetRequiredService<IStore>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<DueWorkStore>(), it.GetRequiredService<ScheduleStore>(), it.GetRequiredService<FirstDayStore>(), it.GetRequiredService<PeriodOpenings>(), it.GetRequiredService<Suggesting>(), it.GetRequiredService<ILogger<DailyOpenings>>()));
        services.AddSingleton(it => new Rerouting(
            it.GetRequiredService<CaseRunner>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<ReroutingStore>(), it.GetRequiredService<ScheduleStore>(), it.GetRequiredService<UnitPathStore>(),
            it.GetRequiredService<CaseClock>(), it.GetRequiredService<ILogger<Rerouting>>()));
        services.AddSingleton(it => new DailyAnchor(it.GetRequiredService<AnchorStore>(), it.GetRequiredService<ScheduleStore>(), it.GetRequiredService<ILogger<DailyAnchor>>()));
        services.AddSingleton(it => new NightlyCount(it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<ScheduleStore>(), it.GetRequiredService<SettingStore>(), it.GetRequiredService<ILogger<NightlyCount>>()));
        services.AddSingleton(it => new DueWork(
            it.GetRequiredService<CaseRunner>(), it.GetRequiredService<DueDeadlineStore>(), it.GetRequiredService<Rerouting>(), it.GetRequiredService<DailyOpenings>(), it.GetRequiredService<MorningMails>(),
            it.GetRequiredService<DailyAnchor>(), it.GetRequiredService<NightlyCount>(), it.GetRequiredService<ILogger<DueWork>>()));
        services.AddSingleton<IClockAdvance, ClockAdvance>();
        if (CaseClock.Parse(configuration["Clock:Start"]) is null) AddQuartz(services, configuration["Database:Postgres"]);
        return services;
    }

    private static void AddQuartz(IServiceCollection services, string? postgres)
    {
        services.AddQuartz(quartz =>
        {
            quartz.ConfigureScheduler(options =>
            {
                options.InstanceName = "procedures";
                // a job that knows stops at the next safe place, and the host need not wait for a whole province
                options.ShutdownJobInterruption = ShutdownJobInterruption.WhenWaitingForJobs;
            });
            if (postgres is { Length: > 0 })
            {
                quartz.UsePersistentStore(store =>
                {
                    store.UsePostgres(NpgsqlFactory.Instance, postgres);
                    store.ProvisionSchema();
                    // A tick that was missed is no loss: the next one finds the same work. A host that dies is noticed within seconds.
                    store.ConfigureStore(options => options.MisfireThreshold = TimeSpan.FromSeconds(10));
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
            Every<DueJob>(quartz, "due", Tick);
            Every<OpeningsJob>(quartz, "openings", Tick);
            Every<AnchorJob>(quartz, "anchor", Tick);
            Every<CountJob>(quartz, "count", Tick);
            Every<RecountJob>(quartz, "recounts", Tick);
            Every<OutboxJob>(quartz, "outbox", Tick);
            Every<TidyJob>(quartz, "tidy", Tidy);
        });
        services.AddQuartzHostedService(options => options.WaitForJobsToComplete = true);
    }

    private static void Every<T>(IQuartzBuilder quartz, string name, TimeSpan pause) where T : IJob =>
        quartz.ScheduleJob<T>(trigger => trigger.WithIdentity(name).WithSimpleSchedule(schedule => schedule.WithInterval(pause).RepeatForever()).StartNow());
}
