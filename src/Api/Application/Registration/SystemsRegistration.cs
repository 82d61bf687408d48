using Microsoft.Extensions.Options;
using Procedures.Api.Application.Operation.Systems;

namespace Procedures.Api.Application.Registration;

internal static class SystemsRegistration
{
    /// <summary>An invalid connection setting stops the host from starting.</summary>
    public static IServiceCollection AddSystems(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptions<Connections>()
            .Configure(connections => configuration.Bind(Connections.Section, connections.ById))
            .ValidateOnStart();
        return services
            .AddSingleton<IValidateOptions<Connections>, ConnectionsCheck>()
            .AddSingleton(provider => provider.GetRequiredService<IOptions<Connections>>().Value);
    }

    private sealed class ConnectionsCheck : IValidateOptions<Connections>
    {
        public ValidateOptionsResult Validate(string? name, Connections options) =>
            options.Problems().ToArray() is [_, ..] problems
                ? ValidateOptionsResult.Fail(problems)
                : ValidateOptionsResult.Success;
    }
}
