using Procedures.Api.Application.Rules;

namespace Procedures.Api.Application.Registration;

internal static class WorkingDaysRegistration
{
    /// <summary>The working calendar, and the deadlines that follow it.</summary>
    public static IServiceCollection AddWorkingDays(this IServiceCollection services)
    {
        services.AddSingleton<Recounts>().AddSingleton<CaseRecounts>();
        services.AddSingleton<RecountService>();
        services.AddHostedService(provider => provider.GetRequiredService<RecountService>());
        services.AddSingleton<CalendarCommands>();
        services.AddSingleton<CalendarYears>();
        return services;
    }
}
