using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Campaigns;

internal static class CampaignsRegistration
{
    /// <summary>Launching cases for a whole scope, their boards, and what keeps them going. Needs the storage and the cases.</summary>
    public static IServiceCollection AddCampaigns(this IServiceCollection services)
    {
        services.AddSingleton(it => new CampaignStore(it.GetRequiredService<IStore>()));
        services.AddSingleton(it => new SubCaseStore(it.GetRequiredService<IStore>()));
        services.AddSingleton(it => new ScopeFinder(it.GetRequiredService<IStore>()));
        services.AddSingleton(it => new MilestoneMoves(it.GetRequiredService<IStore>(), it.GetRequiredService<CampaignStore>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<CampaignPost>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton(it => new Launching(
            it.GetRequiredService<IStore>(), it.GetRequiredService<CampaignStore>(), it.GetRequiredService<ScopeFinder>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<MilestoneMoves>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<ILogger<Launching>>()));
        services.AddSingleton(it => new CampaignKeeper(it.GetRequiredService<CampaignStore>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton(it => new CampaignAccess(it.GetRequiredService<CampaignStore>(), it.GetRequiredService<CaseStore>(), it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>()));
        services.AddSingleton(it => new CampaignQueries(it.GetRequiredService<CampaignStore>(), it.GetRequiredService<CampaignAccess>(), it.GetRequiredService<SubCaseStore>(),
            new UnitTableQueries(it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>()), new PlanQueries(it.GetRequiredService<IStore>()), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<Views>()));
        services.AddSingleton<CampaignCaseList>().AddSingleton<ITakenList>(it => it.GetRequiredService<CampaignCaseList>()).AddSingleton<ITakenList, BoardList>();
        services.AddSingleton(it => new ScopeProposals(it.GetRequiredService<IStore>(), it.GetRequiredService<CampaignStore>(), it.GetRequiredService<ScopeFinder>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton(it => new CampaignPreview(it.GetRequiredService<IStore>(), it.GetRequiredService<CaseStore>(), it.GetRequiredService<CaseDryRun>(), it.GetRequiredService<ScopeFinder>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<Views>()));
        services.AddSingleton(it => new CampaignCommands(it.GetRequiredService<CampaignStore>(), it.GetRequiredService<CampaignAccess>(), it.GetRequiredService<CaseCommands>(), it.GetRequiredService<CaseQueries>(), it.GetRequiredService<CaseRunner>()));
        services.AddSingleton(it => new CampaignWeeks(it.GetRequiredService<IStore>(), it.GetRequiredService<CampaignStore>(), it.GetRequiredService<Outbox>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton(it => new CampaignPost(it.GetRequiredService<IStore>(), it.GetRequiredService<Outbox>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        services.AddSingleton(it => new CampaignReminders(
            it.GetRequiredService<CampaignStore>(), it.GetRequiredService<CampaignAccess>(), it.GetRequiredService<SubCaseStore>(), it.GetRequiredService<CampaignPost>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<Views>(),
            it.GetRequiredService<CaseClock>(), it.GetRequiredService<CampaignWeeks>()));
        services.AddSingleton<IPassingDays>(it => new CampaignDays(it.GetRequiredService<CampaignStore>(), it.GetRequiredService<Launching>(), it.GetRequiredService<CampaignKeeper>(), it.GetRequiredService<CampaignReminders>()));
        return services;
    }

    /// <summary>Where a host serves: what was launched is carried out beside the requests.</summary>
    public static IServiceCollection AddCampaignService(this IServiceCollection services) => services.AddHostedService<LaunchService>();
}
