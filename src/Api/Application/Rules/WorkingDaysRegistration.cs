using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Rules;

internal static class WorkingDaysRegistration
{
    /// <summary>The working calendar, and the deadlines that follow it.</summary>
    public static IServiceCollection AddWorkingDays(this IServiceCollection services)
    {
        services.AddSingleton(it => new Recounts(it.GetRequiredService<CalendarStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseRunner>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<ILogger<Recounts>>()));
        services.AddSingleton<RecountService>();
        services.AddHostedService(it => it.GetRequiredService<RecountService>());
        services.AddSingleton(it => new CalendarCommands(it.GetRequiredService<CalendarStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<RecountService>()));
        return services;
    }
}
