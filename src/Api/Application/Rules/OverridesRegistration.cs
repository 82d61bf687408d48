using Procedures.Api.Application.Exports;

namespace Procedures.Api.Application.Rules;

internal static class OverridesRegistration
{
    /// <summary>What an office writes over the rules, competence, posts and templates that come with the program.</summary>
    public static IServiceCollection AddOverrides(this IServiceCollection services)
    {
        services.AddSingleton<OverrideUses>();
        services.AddSingleton<OverrideRecounts>();
        services.AddHostedService(it => it.GetRequiredService<OverrideRecounts>());
        services.AddSingleton<OverrideQueries>();
        services.AddSingleton<OverrideCommands>();
        services.AddSingleton<OverridePreviews>();
        services.AddSingleton<OverrideExchange>();
        services.AddSingleton<ITakenList, RuleList>();
        return services;
    }
}
