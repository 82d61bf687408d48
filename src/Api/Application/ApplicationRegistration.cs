using Procedures.Api.Application.Access;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Registration;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Reports;
using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Rules.Regulations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application;

/// <summary>Dependency injection. A class that needs only other services is not listed here: it has <c>[Singleton]</c>.</summary>
public static class ApplicationRegistration
{
    /// <summary>Registers all services, and the loops that a host runs in the background. Needs the storage.</summary>
    public static IServiceCollection AddApplication(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddApplicationServices(configuration)
            .AddHostedService(provider => provider.GetRequiredService<CodeSender>())
            .AddHostedService(provider => provider.GetRequiredService<RecountService>())
            .AddHostedService<LaunchService>()
            .AddHostedService(provider => provider.GetRequiredService<EarlierRegulations>())
            .AddHostedService(provider => provider.GetRequiredService<ImportService>())
            .AddHostedService<IndexService>()
            .AddHostedService<ReportIndexService>();

    internal static IServiceCollection AddApplicationServices(
        this IServiceCollection services,
        IConfiguration configuration
    )
    {
        foreach (var service in SingletonAttribute.ListClasses(typeof(ApplicationRegistration)))
        {
            services.AddSingleton(service);
            if (service.IsAssignableTo(typeof(IListExport)))
                services.AddSingleton(provider => (IListExport)provider.GetRequiredService(service));
        }

        services.AddSingleton<IClockAdvance, ClockAdvance>();
        services.AddSingleton<IWorkRouter>(provider => provider.GetRequiredService<Rerouting>());
        services.AddSingleton<IScheduledWork>(provider => provider.GetRequiredService<MovedWorkMails>());
        services.AddSingleton<IScheduledWork, CampaignDailyRun>();

        AccessOptions.Register(services, configuration);
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<AccountHandOuts>(provider, configuration.NamesIdentityProvider())
        );
        services.AddSingleton(provider => new TemplateCatalogue(provider.GetRequiredService<ShippedFiles>().Shipped));
        services.AddSingleton(provider => new PersonNumbers(
            provider.GetRequiredService<SettingStore>(),
            configuration["Register:NumberKey"]
        ));
        return services.AddProceduresMail(configuration).AddSystems(configuration).AddHealth();
    }
}
