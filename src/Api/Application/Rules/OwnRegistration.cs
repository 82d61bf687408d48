using Procedures.Api.Application.Exports;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Rules;

internal static class OwnRegistration
{
    /// <summary>What an office writes over the rules, competence, posts and templates that come with the program.</summary>
    public static IServiceCollection AddOwn(this IServiceCollection services)
    {
        services.AddSingleton(it => new OverrideImpactStore(it.GetRequiredService<IStore>(), it.GetRequiredService<CaseStore>()));
        services.AddSingleton(it => new OverrideUses(it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<DefinitionVersionStore>()));
        services.AddSingleton(it => new OverrideRecounts(
            it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<OverrideImpactStore>(), it.GetRequiredService<SettingStore>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<ILogger<OverrideRecounts>>()));
        services.AddHostedService(it => it.GetRequiredService<OverrideRecounts>());
        services.AddSingleton(it => new OverrideQueries(it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<OverrideUses>(), it.GetRequiredService<OverrideImpactStore>()));
        services.AddSingleton(it => new OverrideCommands(it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<OverrideRecounts>()));
        services.AddSingleton(it => new OverridePreviews(it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<OverrideCommands>(), it.GetRequiredService<OverrideUses>(), it.GetRequiredService<OverrideImpactStore>()));
        services.AddSingleton(it => new OverrideExchange(it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<OverrideCommands>()));
        services.AddSingleton<ITakenList, RuleList>();
        return services;
    }
}
