namespace Procedures.Api.Application.Mail;

internal static class DigestsRegistration
{
    public static IServiceCollection AddDigests(this IServiceCollection services)
    {
        services.AddSingleton<MorningMails>();
        services.AddSingleton<DigestQueries>();
        return services;
    }
}
