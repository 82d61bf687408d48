using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Api.Storage.Meetings.Sittings;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Operation.Health;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reminders.Timers;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Reports.Search;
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
        services.AddSingleton<ReferenceDataCache>();
        services.AddSingleton<DefinitionStore>();
        services.AddSingleton<DefinitionVersionStore>();
        services.AddSingleton<ShippedVersionStore>();
        services.AddSingleton<ReleasePlanner>();
        services.AddSingleton<ReleaseImport>();
        services.AddSingleton<UpgradeForecasts>();
        services.AddSingleton<FirstDayStore>();
        services.AddSingleton<PaperBookStore>();
        services.AddSingleton<PublicationStore>();
        services.AddSingleton<DefinitionLockStore>();
        services
            .AddSingleton<UnreadableCases>()
            .AddSingleton<ReportIndexer>()
            .AddSingleton<ReportStore>()
            .AddSingleton<SavedViewStore>();
        services.AddSingleton<StepTotalStore>();
        services.AddSingleton<MeetingStore>();
        services.AddSingleton<WaitingVoteStore>();
        services.AddSingleton<SubjectCaseStore>();
        services.AddSingleton<YearCaseStore>();
        services.AddSingleton<StaleCaseStore>();
        services.AddSingleton<ClosingStore>();
        services.AddSingleton<SettingStore>();
        services.AddSingleton<CaseMarks>();
        services.AddSingleton<RestrictedFaultStore>();
        services.AddSingleton(_ => new BackupKey(configuration));
        services.AddSingleton(provider => new Backups(
            Store(provider),
            provider.GetRequiredService<BackupKey>(),
            provider.GetRequiredService<DatabaseKey>(),
            provider.GetRequiredService<CommandProgress>()
        ));
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<Restoration>(provider, configuration));
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<BackupCopies>(provider, configuration));
        services.AddSingleton<ClosedSignIn>();
        services.AddSingleton(_ => new DatabaseKey(configuration));
        services.AddSingleton(provider => new DatabaseEncryption(
            Store(provider),
            provider.GetRequiredService<DatabaseKey>()
        ));
        services.AddSingleton<ScheduleStore>();
        services.AddSingleton<AnchorStore>();
        services.AddSingleton<ReroutingStore>();
        services.AddSingleton<StrandedWorkStore>();
        services.AddSingleton<AccountStore>();
        services.AddSingleton<SessionStore>().AddSingleton<PasskeyStore>();
        services.AddSingleton<SignInLogStore>();
        services.AddSingleton<TaskDraftStore>();
        services.AddSingleton<SheetDraftStore>();
        services.AddSingleton<Outbox>();
        services.AddSingleton<MailServerStore>();
        services.AddSingleton<HealthStore>();
        services.AddSingleton<SetbackStore>().AddSingleton<Quarantine>();
        services.AddSingleton<DueDeadlineStore>();
        services.AddSingleton<DueWorkStore>();
        services.AddSingleton<DigestStore>();
        services.AddSingleton<MorningStore>();
        services.AddSingleton<MovedWorkStore>();
        services.AddSingleton<DeliveryStore>();
        services.AddSingleton<MailSourceStore>();
        services.AddSingleton<CalendarStore>();
        services.AddSingleton<DeadlineMoves>();
        services.AddSingleton<UserStore>();
        services.AddSingleton<UserTransactions>();
        services.AddSingleton<InboxStore>();
        services.AddSingleton<SheetStore>();
        services.AddSingleton<InstanceStore>();
        services.AddSingleton<BulkRegister>();
        services.AddSingleton<CaseStore>();
        services.AddSingleton<CaseAccessStore>();
        services.AddSingleton<AccessRequestStore>();
        services.AddSingleton<DeadlineStore>();
        services.AddSingleton<MemberStore>();
        services.AddSingleton<UploadAllowances>();
        services.AddSingleton<FileStore>();
        services.AddSingleton<IdempotencyStore>().AddSingleton<SentFormStore>();
        services.AddSingleton(provider => new CaseRunner(
            Store(provider),
            provider.GetRequiredService<ReferenceDataCache>(),
            provider.GetRequiredService<SettingStore>(),
            provider.GetRequiredService<CaseClock>()
        )
        {
            TreeChanged = () => provider.GetService<IWorkRouter>()?.RerouteSoonAsync() ?? Task.CompletedTask,
        });
        services.AddSingleton<CaseDryRun>();
        services.AddSingleton<UnitPathStore>();
        services.AddSingleton<PersonStore>();
        services.AddSingleton<ListedTitleStore>();
        services.AddSingleton(provider => new ScenarioStore(
            Store(provider),
            Time(provider),
            provider.GetRequiredService<ShippedFiles>().Folder
        ));
        services.AddSingleton<Verification>();
        services.AddSingleton<CommandProgress>();
        services.AddSingleton<CampaignStore>();
        services.AddSingleton<SubCaseStore>();
        services.AddSingleton<AnswerStore>();
        services.AddSingleton<MemberBookCache>();
        services.AddSingleton<FigureStore>();
        services.AddMemoryCache();
        services.AddSingleton<FigureCaseStore>();
        services.AddSingleton<FormFactStore>();
        services.AddSingleton<FigureLockStore>();
        services.AddSingleton<ImportStore>();
        services.AddSingleton<MarkedNameStore>();
        services.AddSingleton<SharedNumberStore>();
        services.AddSingleton<NameSearchStore>();
        services.AddSingleton<CaseTextStore>();
        services.AddLogging().AddSingleton<SearchIndexer>();
        services.AddSingleton<PaperSearchStore>();
        services.AddSingleton<OverrideImpactStore>();
        services.AddSingleton<RegulationStore>();
        services.AddSingleton<ReassessmentStore>();
        services.AddSingleton<SuggestionStore>();
        services.AddSingleton<RatingStore>();
        services.AddSingleton<PaperLineStore>();
        services.AddSingleton<FrozenPaperStore>();
        services.AddSingleton<PaperEditionStore>();
        services.AddSingleton<LaterPaperStore>();
        services.AddSingleton<ListedCaseStore>();
        services.AddSingleton<WaitingCorrectionStore>();
        services.AddSingleton<WaitingQuestionStore>();
        services.AddSingleton<NamedLocks>();
        services.AddSingleton<SanctionStore>();
        services.AddSingleton<ListedMemberStore>();
        services.AddSingleton<OpeningStore>();
        services.AddSingleton<KeptRecordStore>();
        services.AddSingleton<ScopeStore>();
        services.AddSingleton<AdoptionStore>().AddSingleton<CoveringCampaigns>();
        services.AddSingleton<FigureEntryStore>();
        services.AddSingleton<OpenCaseStore>();
        services.AddSingleton<ProposalStore>();
        services.AddSingleton<MemberHistoryStore>();
        services.AddSingleton<ExportLogStore>();
        services.AddSingleton<OverdueTaskStore>().AddSingleton<NearLimitStore>();
        services.AddSingleton<FollowUpStore>();
        services.AddSingleton<SigningStore>();
        services.AddSingleton<SignedFileStore>();
        services.AddSingleton<WeekFigureStore>();
        services.AddSingleton<DutyStore>();
        services.AddSingleton<FollowedUpTaskStore>();
        services.AddSingleton<MailChoiceStore>();
        services.AddSingleton<ContactStore>();
        services.AddSingleton<CalendarFeedStore>();
        services.AddSingleton<WebhookOutbox>();
        services.AddSingleton<ServiceAccountStore>();
        return services;
    }

    /// <summary>Brings the database up to date and reads what the host keeps in memory. Before the first request.</summary>
    public static async Task PrepareStorageAsync(this IServiceProvider services, CancellationToken cancel = default)
    {
        // the migration may already have to wait for a silent host
        if (Store(services) is PostgresStore)
            services.GetRequiredService<LockWatch>().Start();
        await Store(services).MigrateAsync(cancel);
        await services.GetRequiredService<DatabaseEncryption>().UnlockAsync(cancel);
        var settings = services.GetRequiredService<SettingStore>();
        await settings.LoadAsync(cancel);
        await new DataUpgrades(Store(services), settings).RunAsync(cancel);
        await services.GetRequiredService<CaseClock>().LoadAsync(settings, cancel);
        // a host that knows this from its start needs no database for it during an outage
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
