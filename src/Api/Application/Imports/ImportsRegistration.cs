using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Imports;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Imports;

internal static class ImportsRegistration
{
    /// <summary>Lists from files: reading, preview, confirming, undoing. Needs storage and timers.</summary>
    public static IServiceCollection AddImports(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddSingleton(it => new PersonNumbers(it.GetRequiredService<SettingStore>(), configuration["Register:NumberKey"]));
        services.AddSingleton(it => new ImportStore(it.GetRequiredService<IStore>(), it.GetService<TimeProvider>() ?? TimeProvider.System));
        services.AddSingleton<OrganisationImports>();
        services.AddSingleton<ImportReader>();
        services.AddSingleton<ImportService>();
        services.AddHostedService(it => it.GetRequiredService<ImportService>());
        services.AddSingleton(it => new ImportCommands(
            it.GetRequiredService<IStore>(), it.GetRequiredService<ImportStore>(), it.GetRequiredService<ImportReader>(), it.GetRequiredService<ImportService>(), it.GetRequiredService<FileStore>(), it.GetRequiredService<ReferenceDataCache>(),
            it.GetRequiredService<PersonNumbers>(), it.GetRequiredService<OrganisationImports>(), it.GetRequiredService<UnitPathStore>(), it.GetRequiredService<Rerouting>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton(it => new ImportQueries(it.GetRequiredService<IStore>(), it.GetRequiredService<ImportStore>(), it.GetRequiredService<ImportCommands>(), it.GetRequiredService<Views>()));
        services.AddSingleton(it => new MemberList(it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<MemberStore>(), new ListedMemberStore(it.GetRequiredService<IStore>()), it.GetRequiredService<CaseClock>()));
        services.AddSingleton<ITakenList>(it => it.GetRequiredService<MemberList>());
        return services;
    }
}
