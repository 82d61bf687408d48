using Procedures.Api.Application.Mailing;
using Procedures.Api.Application.Meetings;

namespace Procedures.Api.Application.Registration;

internal static class DigestsRegistration
{
    public static IServiceCollection AddDigests(this IServiceCollection services)
    {
        services.AddSingleton<MorningMails>();
        services.AddSingleton<MorningWriter>();
        services.AddSingleton<MailChoices>();
        services.AddSingleton<CalendarFeeds>();
        services.AddSingleton<DigestQueries>();
        services.AddSingleton<NoticeQueries>();
        return services;
    }
}
