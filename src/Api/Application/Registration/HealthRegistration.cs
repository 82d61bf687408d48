using Procedures.Api.Application.Health;

namespace Procedures.Api.Application.Registration;

internal static class HealthRegistration
{
    public static IServiceCollection AddHealth(this IServiceCollection services) =>
        services
            .AddSingleton<IChecks, BackupChecks>()
            .AddSingleton<IChecks, ServerChecks>()
            .AddSingleton<IChecks, ReplicationChecks>()
            .AddSingleton<IChecks, SendingChecks>()
            .AddSingleton<IChecks, OfficeChecks>()
            .AddSingleton<IChecks, GapChecks>()
            .AddSingleton<IChecks, RevocationChecks>()
            .AddSingleton<IChecks, RuntimeChecks>()
            .AddSingleton<Doctor>()
            .AddSingleton<HealthWatch>();
}
