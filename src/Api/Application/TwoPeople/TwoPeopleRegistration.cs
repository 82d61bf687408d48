namespace Procedures.Api.Application.TwoPeople;

internal static class TwoPeopleRegistration
{
    /// <summary>Every command on accounts, the register, rules or procedures needs this.</summary>
    public static IServiceCollection AddTwoPeople(this IServiceCollection services) =>
        services.AddSingleton<TwoPersonRule>().AddSingleton<RequestCommands>().AddSingleton<RequestQueries>();
}
