using Procedures.Api.Application.Designing.Updates;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Registration;

internal static class HealthRegistration
{
    /// <summary>The checks are shown in this order.</summary>
    public static IServiceCollection AddHealth(this IServiceCollection services) =>
        services
            .AddSingleton<IHealthChecks, BackupChecks>()
            .AddSingleton<IHealthChecks, SafetyChecks>()
            .AddSingleton(provider => new SiteCertificate(provider.GetRequiredService<IConfiguration>()))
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
            .AddSingleton<IHealthChecks>(provider => provider.GetRequiredService<SetAsideChecks>());
}
