using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Rules.Regulations;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

internal static class OverridesRegistration
{
    /// <summary>Registers an office's overrides of the shipped rules, competence, posts and templates.</summary>
    public static IServiceCollection AddOverrides(this IServiceCollection services)
    {
        services.AddSingleton<OverrideUses>();
        services.AddSingleton<Assumptions>();
        services.AddSingleton<OverrideQueries>();
        services.AddSingleton<OverrideCommands>();
        services.AddSingleton<OverridePreviews>();
        services.AddSingleton<OverrideExchange>();
        services.AddSingleton<RuleReviews>();
        services.AddSingleton<OpenQuestions>();
        services.AddSingleton<IListExport, RuleExport>();
        return services.AddRegulations();
    }

    private static IServiceCollection AddRegulations(this IServiceCollection services)
    {
        services.AddSingleton<EarlierRegulations>();
        services.AddHostedService(provider => provider.GetRequiredService<EarlierRegulations>());
        services.AddSingleton<RegulationFiles>();
        services.AddSingleton<RegulationUploads>();
        services.AddSingleton<RegulationTexts>();
        services.AddSingleton<RegulationChecks>();
        services.AddSingleton<RegulationDecisions>();
        services.AddSingleton<RegulationQueries>();
        services.AddSingleton<Reassessments>();
        services.AddSingleton<IListExport>(provider => provider.GetRequiredService<Reassessments>());
        return services;
    }
}
