using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Upgrades;

namespace Procedures.Api.Storage;

public static class StorageRegistration
{
    /// <summary>
    /// Registers the store, the runner and all reads. The store is Database:Postgres, or else the SQLite file Database:Sqlite. Clock:Start
    /// makes the case clock movable. Province selects whose rule values apply. Workflows is the folder of procedures, rules and calendars.
    /// </summary>
    public static IServiceCollection AddStorage(this IServiceCollection services, IConfiguration configuration)
    {
        var workflows = configuration["Workflows"] is { Length: > 0 } folder
            ? folder
            : Path.Combine(AppContext.BaseDirectory, "workflows");
        foreach (var service in SingletonAttribute.ListClasses(typeof(StorageRegistration)))
            services.AddSingleton(service);
        services.AddSingleton<IStore>(provider =>
            configuration["Database:Postgres"] is { Length: > 0 } connection
                ? new PostgresStore(connection, provider.GetService<ICommandWatch>(), OrdinarySteps.Order)
                : new SqliteStore(
                    configuration["Database:Sqlite"] is { Length: > 0 } file
                        ? file
                        : Path.Combine("data", "procedures.db"),
                    provider.GetService<ICommandWatch>()
                )
        );
        services.AddSingleton<IDatabase>(Store);
        services.AddSingleton(provider => new LockWatch(
            configuration["Database:Postgres"]!,
            provider.GetService<ILogger<LockWatch>>() ?? NullLogger<LockWatch>.Instance
        ));
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(_ => new ShippedFiles(workflows, configuration["Province"]));
        services.AddSingleton(provider => new CaseClock(Time(provider), CaseClock.Parse(configuration["Clock:Start"])));
        services.AddSingleton(_ => new BackupKey(configuration));
        services.AddSingleton(provider => new Backups(
            Store(provider),
            provider.GetRequiredService<BackupKey>(),
            provider.GetRequiredService<DatabaseKey>(),
            provider.GetRequiredService<CommandProgress>()
        ));
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<Restoration>(provider, configuration));
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<BackupCopies>(provider, configuration));
        services.AddSingleton(_ => new DatabaseKey(configuration));
        services.AddSingleton(provider => new DatabaseEncryption(
            Store(provider),
            provider.GetRequiredService<DatabaseKey>()
        ));
        services.AddSingleton(provider => new CaseRunner(
            Store(provider),
            provider.GetRequiredService<ReferenceDataCache>(),
            provider.GetRequiredService<SettingStore>(),
            provider.GetRequiredService<CaseClock>()
        )
        {
            TreeChanged = () => provider.GetService<IWorkRouter>()?.RerouteSoonAsync() ?? Task.CompletedTask,
        });
        services.AddSingleton(provider => new ScenarioStore(
            Store(provider),
            Time(provider),
            provider.GetRequiredService<ShippedFiles>().Folder
        ));
        services.AddMemoryCache();
        services.AddLogging();
        return services;
    }

    /// <summary>
    /// Brings the database up to date and reads what the host keeps in memory. Call it before the first request.
    /// </summary>
    public static async Task PrepareStorageAsync(this IServiceProvider services, CancellationToken cancel = default)
    {
        // start it first, because the migration may wait for a lock of a host that no longer responds
        if (Store(services) is PostgresStore)
            services.GetRequiredService<LockWatch>().Start();
        await Store(services).MigrateAsync(cancel);
        await services.GetRequiredService<DatabaseEncryption>().UnlockAsync(cancel);
        var settings = services.GetRequiredService<SettingStore>();
        await settings.LoadAsync(cancel);
        await new DataUpgrades(Store(services), settings).RunAsync(cancel);
        await services.GetRequiredService<CaseClock>().LoadAsync(settings, cancel);
        // read at start-up, so that the host knows the answer during a database outage
        await services.GetRequiredService<ClosedSignIn>().IsClosedAsync();
        await services.GetRequiredService<PaperEditionStore>().LoadAsync(cancel);
        await services.GetRequiredService<ReferenceDataCache>().RefreshAsync(cancel);
        await services.GetRequiredService<ReleaseImport>().RunAsync(cancel);
    }

    /// <summary>Claims the database for this host. Call it before <see cref="PrepareStorageAsync"/>.</summary>
    public static Task ClaimStorageAsync(this IServiceProvider services, CancellationToken cancel = default) =>
        Store(services).ClaimAsync(cancel);

    /// <summary>
    /// Throws if the database does not exist. Without this check, <see cref="PrepareStorageAsync"/> would create an empty one.
    /// </summary>
    public static async Task RequireStorageAsync(this IServiceProvider services, CancellationToken cancel = default)
    {
        if (!await Store(services).ExistsAsync(cancel))
            throw Backups.MissingDatabase();
    }

    public static IDataProtectionBuilder AddKeysFromStorage(this IDataProtectionBuilder builder)
    {
        builder.Services.AddSingleton<IConfigureOptions<KeyManagementOptions>>(
            provider => new ConfigureOptions<KeyManagementOptions>(options =>
                options.XmlRepository = new StoredKeys(Store(provider))
            )
        );
        return builder;
    }

    private static IStore Store(IServiceProvider provider) => provider.GetRequiredService<IStore>();

    private static TimeProvider Time(IServiceProvider provider) => provider.GetRequiredService<TimeProvider>();
}
