using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Campaigns;

internal static class CampaignsRegistration
{
    /// <summary>Launching cases for a whole scope, their boards, and what keeps them going. Needs the storage and the cases.</summary>
    public static IServiceCollection AddCampaigns(this IServiceCollection services)
    {
        services.AddSingleton<ScopeFinder>();
        services.AddSingleton<MilestoneMoves>();
        services.AddSingleton<Launching>();
        services.AddSingleton<CampaignKeeper>();
        services.AddSingleton<CampaignAccess>();
        services.AddSingleton<CampaignQueries>().AddSingleton<UnitTableQueries>().AddSingleton<PlanQueries>();
        services
            .AddSingleton<CampaignCaseList>()
            .AddSingleton<ITakenList>(it => it.GetRequiredService<CampaignCaseList>())
            .AddSingleton<ITakenList, BoardList>();
        services.AddSingleton<ScopeProposals>();
        services.AddSingleton<CampaignPreview>();
        services.AddSingleton<CampaignCommands>();
        services.AddSingleton<CampaignWeeks>();
        services.AddSingleton<CampaignPost>();
        services.AddSingleton<CampaignReminders>();
        services.AddSingleton<IPassingDays, CampaignDays>();
        return services;
    }

    /// <summary>Where a host serves: what was launched is carried out beside the requests.</summary>
    public static IServiceCollection AddCampaignService(this IServiceCollection services) =>
        services.AddHostedService<LaunchService>();
}
