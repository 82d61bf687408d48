using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Timers;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Backup;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Secrecy;
using Procedures.Api.Storage.Setup;
using Procedures.Api.Storage.Timers;
using Procedures.Api.Storage.WorkItems;

namespace Procedures.Api.Storage;

public static class StorageRegistration
{
    /// <summary>
    /// The store that the settings name (Database:Postgres, else the SQLite file Database:Sqlite), the runner and every read. Clock:Start makes the case
    /// clock movable; Province names whose own rule values count; Workflows is the folder of procedures, rules and calendars.
    /// </summary>
    public static IServiceCollection AddStorage(this IServiceCollection services, IConfiguration configuration)
    {
        var workflows = configuration["Workflows"] is { Length: > 0 } folder ? folder : Path.Combine(AppContext.BaseDirectory, "workflows");
        services.AddSingleton<IStore>(provider => configuration["Database:Postgres"] is { Length: > 0 } connection
            ? new PostgresStore(connection, provider.GetService<ICommandWatch>())
            : new SqliteStore(configuration["Database:Sqlite"] is { Length: > 0 } file ? file : Path.Combine("data", "procedures.db"), provider.GetService<ICommandWatch>()));
        services.AddSingleton(_ => new ShippedFiles(workflows, configuration["Province"]));
        services.AddSingleton(provider => new CaseClock(Time(provider), CaseClock.Parse(configuration["Clock:Start"])));
        services.AddSingleton(provider => new ReferenceDataCache(provider.GetRequiredService<ShippedFiles>(), Store(provider)));
        services.AddSingleton(provider => new DefinitionStore(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), Time(provider)));
        services.AddSingleton(provider => new DefinitionVersionStore(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), Time(provider), provider.GetRequiredService<CaseClock>()));
        services.AddSingleton(provider => new FirstDayStore(Store(provider)));
        services.AddSingleton(provider => new PaperBookStore(Store(provider)));
        services.AddSingleton(provider => new PublicationStore(Store(provider)));
        services.AddSingleton(provider => new DefinitionLockStore(Store(provider), Time(provider)));
        services.AddSingleton(provider => new StepTimeStore(Store(provider)));
        services.AddSingleton(provider => new MeetingStore(Store(provider)));
        services.AddSingleton(provider => new SettingStore(Store(provider)));
        services.AddSingleton<CaseMarks>();
        services.AddSingleton(provider => new RestrictedFaultStore(Store(provider), provider.GetRequiredService<SettingStore>(), provider.GetRequiredService<CaseMarks>()));
        services.AddSingleton(_ => new BackupKey(configuration));
        services.AddSingleton(provider => new Backups(Store(provider), provider.GetRequiredService<BackupKey>()));
        services.AddSingleton(provider => new ScheduleStore(Store(provider)));
        services.AddSingleton(provider => new AnchorStore(Store(provider)));
        services.AddSingleton(provider => new ReroutingStore(Store(provider)));
        services.AddSingleton(provider => new AccountStore(Store(provider)));
        services.AddSingleton(provider => new DraftStore(Store(provider), Time(provider)));
        services.AddSingleton(provider => new SheetDraftStore(Store(provider), Time(provider)));
        services.AddSingleton(provider => new Outbox(Store(provider), Time(provider)));
        services.AddSingleton(provider => new DueDeadlineStore(Store(provider), Time(provider)));
        services.AddSingleton(provider => new DueWorkStore(Store(provider)));
        services.AddSingleton(provider => new DigestStore(Store(provider)));
        services.AddSingleton(provider => new MorningStore(Store(provider), Time(provider), provider.GetRequiredService<DueWorkStore>()));
        services.AddSingleton(provider => new CalendarStore(Store(provider)));
        services.AddSingleton(provider => new UserStore(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<CaseClock>(), provider.GetService<IDataProtectionProvider>()));
        services.AddSingleton(provider => new UserTransactions(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<CaseClock>()));
        services.AddSingleton(provider => new InboxStore(Store(provider)));
        services.AddSingleton(provider => new SheetStore(Store(provider), provider.GetRequiredService<ReferenceDataCache>()));
        services.AddSingleton(provider => new InstanceStore(Store(provider)));
        services.AddSingleton(provider => new OrganisationStore(Store(provider)));
        services.AddSingleton(provider => new BulkRegister(Store(provider), provider.GetRequiredService<ReferenceDataCache>()));
        services.AddSingleton(provider => new CaseStore(
            Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<DraftStore>(), provider.GetRequiredService<CaseClock>()));
        services.AddSingleton(provider => new CircleStore(Store(provider)));
        services.AddSingleton(provider => new DeadlineStore(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<CaseClock>()));
        services.AddSingleton(provider => new MemberStore(
            Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<CaseClock>(), provider.GetService<IDataProtectionProvider>()));
        services.AddSingleton<UploadAllowances>();
        services.AddSingleton(provider => new FileStore(Store(provider), provider.GetRequiredService<CaseStore>(), provider.GetRequiredService<UploadAllowances>(), Time(provider)));
        services.AddSingleton(provider => new IdempotencyStore(Store(provider), Time(provider)));
        services.AddSingleton(provider => new CaseRunner(
            Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<SettingStore>(), provider.GetRequiredService<CaseClock>())
        {
            TreeChanged = () => provider.GetService<Rerouting>()?.SoonAsync() ?? Task.CompletedTask,
        });
        services.AddSingleton(provider => new CaseDryRun(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<CaseClock>()));
        services.AddSingleton(provider => new UnitPathStore(Store(provider), provider.GetRequiredService<ReferenceDataCache>()));
        services.AddSingleton(provider => new PersonStore(Store(provider)));
        services.AddSingleton(provider => new ScenarioStore(Store(provider), Time(provider), provider.GetRequiredService<ShippedFiles>().Folder));
        services.AddSingleton(provider => new Verification(Store(provider), provider.GetRequiredService<ReferenceDataCache>(), provider.GetRequiredService<AnchorStore>(), provider.GetRequiredService<SettingStore>()));
        return services;
    }

    /// <summary>Brings the database up to date and reads what the host keeps in memory. Before the first request.</summary>
    public static async Task PrepareStorageAsync(this IServiceProvider services, CancellationToken cancel = default)
    {
        await Store(services).MigrateAsync(cancel);
        var settings = services.GetRequiredService<SettingStore>();
        await settings.LoadAsync(cancel);
        await new StoredSpelling(Store(services), settings).RenewAsync(cancel);
        await services.GetRequiredService<CaseClock>().LoadAsync(settings, cancel);
        await services.GetRequiredService<ReferenceDataCache>().RefreshAsync(cancel);
        await services.GetRequiredService<DefinitionStore>().ImportFilesAsync(services.GetRequiredService<ShippedFiles>().Folder, cancel);
    }

    /// <summary>Before <see cref="PrepareStorageAsync"/>: this host is going to serve from the database.</summary>
    public static Task OwnStorageAsync(this IServiceProvider services, CancellationToken cancel = default) => Store(services).OwnAsync(cancel);

    /// <summary>For what reads a database that must be there: without it <see cref="PrepareStorageAsync"/> would make an empty one.</summary>
    public static async Task RequireStorageAsync(this IServiceProvider services, CancellationToken cancel = default)
    {
        if (!await Store(services).ExistsAsync(cancel)) throw Backups.Absent();
    }

    public static IDataProtectionBuilder AddKeysFromStorage(this IDataProtectionBuilder builder)
    {
        builder.Services.AddSingleton<IConfigureOptions<KeyManagementOptions>>(provider =>
            new ConfigureOptions<KeyManagementOptions>(options => options.XmlRepository = new StoredKeys(Store(provider))));
        return builder;
    }

    private static IStore Store(IServiceProvider provider) => provider.GetRequiredService<IStore>();
    private static TimeProvider Time(IServiceProvider provider) => provider.GetService<TimeProvider>() ?? TimeProvider.System;
}
