using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

internal static class CampaignsRegistration
{
    /// <summary>Registers launching, boards and the upkeep of campaigns. Needs the storage and the cases.</summary>
    public static IServiceCollection AddCampaigns(this IServiceCollection services)
    {
        services.AddSingleton<ScopeFinder>();
        services.AddSingleton<CaseAdoption>();
        services.AddSingleton<MilestoneMoves>();
        services.AddSingleton<CampaignLauncher>().AddSingleton<LaunchPreparation>();
        services.AddSingleton<CampaignMonitor>();
        services.AddSingleton<CampaignAccess>();
        services.AddSingleton<CampaignQueries>().AddSingleton<UnitTableQueries>().AddSingleton<PlanQueries>();
        services
            .AddSingleton<CampaignCaseExport>()
            .AddSingleton<IListExport>(provider => provider.GetRequiredService<CampaignCaseExport>())
            .AddSingleton<IListExport, BoardExport>();
        services.AddSingleton<ScopeProposals>();
        services.AddSingleton<CampaignPreview>();
        services.AddSingleton<CampaignCommands>();
        services.AddSingleton<CampaignWeeklyEmails>();
        services.AddSingleton<CampaignMailer>();
        services.AddSingleton<CampaignReminders>();
        services.AddSingleton<IScheduledWork, CampaignDailyRun>();
        return services;
    }

    /// <summary>For a host that serves requests: carries out launches in the background.</summary>
    public static IServiceCollection AddCampaignService(this IServiceCollection services) =>
        services.AddHostedService<LaunchService>();
}
