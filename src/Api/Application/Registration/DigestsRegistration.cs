using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Registration;

internal static class DigestsRegistration
{
    public static IServiceCollection AddDigests(this IServiceCollection services)
    {
        services.AddSingleton<MorningMails>();
        services.AddSingleton<MorningWriter>();
        services.AddSingleton<MovedWorkMails>();
        services.AddSingleton<IScheduledWork>(provider => provider.GetRequiredService<MovedWorkMails>());
        services.AddSingleton<MailChoices>();
        services.AddSingleton<CalendarFeeds>();
        services.AddSingleton<LeaderDigests>();
        services.AddSingleton<NoticeQueries>();
        return services;
    }
}
