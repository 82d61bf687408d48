using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Register;

internal static class OrganisationsRegistration
{
    /// <summary>Reads the register, and changes it by hand. Needs timers: open work follows.</summary>
    public static IServiceCollection AddOrganisations(this IServiceCollection services)
    {
        services.AddSingleton<OrganisationQueries>();
        services.AddSingleton<MemberQueries>();
        services.AddSingleton<ITakenList, OrganisationList>();
        services.AddSingleton(it => new MemberSanctions(new SanctionStore(it.GetRequiredService<IStore>()), it.GetRequiredService<Views>()));
        services.AddSingleton(it => new CampaignFollowing(
            it.GetRequiredService<IStore>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<CaseDryRun>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<ILogger<CampaignFollowing>>()));
        services.AddSingleton(it => new RegisterCommands(
            it.GetRequiredService<IStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<CaseDryRun>(), it.GetRequiredService<Rerouting>(), it.GetRequiredService<CampaignFollowing>())
        {
            Attempted = person => it.GetRequiredService<CaseRunner>().TellOfAttemptAsync(person),
        });
        services.AddSingleton(it => new ProposalCommands(it.GetRequiredService<IStore>(), it.GetRequiredService<RegisterCommands>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<Views>()));
        return services;
    }
}
