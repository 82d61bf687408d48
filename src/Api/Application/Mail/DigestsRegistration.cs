using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Timers;

namespace Procedures.Api.Application.Mail;

internal static class DigestsRegistration
{
    public static IServiceCollection AddDigests(this IServiceCollection services)
    {
        services.AddSingleton(it => new MorningMails(
            it.GetRequiredService<DigestStore>(), it.GetRequiredService<MorningStore>(), it.GetRequiredService<MailWriter>(), it.GetRequiredService<MailAddresses>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<ScheduleStore>()));
        services.AddSingleton(it => new DigestQueries(it.GetRequiredService<DigestStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>()));
        return services;
    }
}
