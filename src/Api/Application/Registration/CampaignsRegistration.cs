using Procedures.Api.Application.Campaigns;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Registration;

internal static class CampaignsRegistration
{
    /// <summary>Registers launching, boards and the upkeep of campaigns. Needs the storage and the cases.</summary>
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
            .AddSingleton<ITakenList>(provider => provider.GetRequiredService<CampaignCaseList>())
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

    /// <summary>For a host that serves requests: carries out launches in the background.</summary>
    public static IServiceCollection AddCampaignService(this IServiceCollection services) =>
        services.AddHostedService<LaunchService>();
}
