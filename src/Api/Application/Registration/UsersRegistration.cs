using Procedures.Api.Application.Access;
using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Registration;

internal static class UsersRegistration
{
    /// <summary>Registers the acts on accounts, posts and absences. Needs the timers, which re-route open tasks.</summary>
    public static IServiceCollection AddUsers(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddSingleton<Logins>().AddSingleton<DemoChoices>();
        AccessOptions.Register(services, configuration);
        services
            .AddSingleton<Sessions>()
            .AddSingleton<SessionQueries>()
            .AddSingleton<Passkeys>()
            .AddSingleton<EditLocks>()
            .AddSingleton<LostDevices>()
            .AddSingleton<SlipLinks>()
            .AddSingleton<SentForms>();
        services.AddSingleton<SecondFactors>().AddSingleton<SignInLog>();
        services
            .AddSingleton<UserQueries>()
            .AddSingleton<IListExport, AccountExport>()
            .AddSingleton<IListExport, AuditLogExport>()
            .AddSingleton<IListExport, PostExport>();
        services.AddSingleton<UserCommands>();
        services.AddSingleton<AccessMails>().AddSingleton<AccountConfirmations>();
        services.AddSingleton<CodeSender>().AddHostedService(provider => provider.GetRequiredService<CodeSender>());
        services.AddSingleton(provider => new AccountHandOuts(
            provider.GetRequiredService<UserTransactions>(),
            provider.GetRequiredService<ReferenceDataCache>(),
            provider.GetRequiredService<CaseClock>(),
            provider.GetRequiredService<Rerouting>(),
            provider.GetRequiredService<IMailTransport>(),
            provider.GetRequiredService<Outbox>(),
            provider.GetRequiredService<TwoPersonRule>(),
            configuration.NamesIdentityProvider()
        ));
        services.AddSingleton<ContactQueries>().AddSingleton<ContactCommands>();
        services.AddSingleton<PostQueries>();
        services.AddSingleton<VacancyQueries>();
        return services;
    }
}
