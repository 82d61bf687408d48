using Procedures.Api.Application.Designing.Updates;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Registration;

internal static class HealthRegistration
{
    public static IServiceCollection AddHealth(this IServiceCollection services) =>
        services
            .AddSingleton<IHealthChecks, BackupChecks>()
            .AddSingleton<IHealthChecks, SafetyChecks>()
            .AddSingleton(provider => new SiteCertificate(provider.GetRequiredService<IConfiguration>()))
            .AddSingleton<RestrictedStorage>()
            .AddSingleton<RestoreCommands>()
            .AddSingleton<IHealthChecks, ServerChecks>()
            .AddSingleton<IHealthChecks, ReplicationChecks>()
            .AddSingleton<IHealthChecks, SendingChecks>()
            .AddSingleton<IHealthChecks, OfficeChecks>()
            .AddSingleton<IHealthChecks, GapChecks>()
            .AddSingleton<IHealthChecks, AssumptionChecks>()
            .AddSingleton<IHealthChecks, ReportChecks>()
            .AddSingleton<IHealthChecks, UpdateChecks>()
            .AddSingleton<IHealthChecks, RevocationChecks>()
            .AddSingleton<IHealthChecks, RuntimeChecks>()
            .AddSingleton<SetAsideChecks>()
            .AddSingleton<IHealthChecks>(provider => provider.GetRequiredService<SetAsideChecks>())
            .AddSingleton<SenderDomainChecks>()
            .AddSingleton<Doctor>()
            .AddSingleton<HealthWatch>();
}
