using Microsoft.Extensions.Options;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Mail.Smtp;
using Procedures.Api.Application.Timers;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;

namespace Procedures.Api.Application.Access;

internal static class UsersRegistration
{
    /// <summary>Acts on accounts, posts and absences. Needs timers: open work follows.</summary>
    public static IServiceCollection AddUsers(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddSingleton<UserQueries>().AddSingleton<ITakenList, AccountList>().AddSingleton<ITakenList, AuditLogList>().AddSingleton<ITakenList, PostList>();
        services.AddSingleton(it => new UserCommands(
            it.GetRequiredService<UserTransactions>(), it.GetRequiredService<AccountStore>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<Rerouting>())
        {
            Attempted = person => it.GetRequiredService<CaseRunner>().TellOfAttemptAsync(person),
        });
        services.AddSingleton(it => new AccessMails(it.GetRequiredService<IMailTransport>(), it.GetRequiredService<MailAddresses>(), it.GetRequiredService<IOptions<SmtpOptions>>(),
            it.GetService<TimeProvider>() ?? TimeProvider.System, it, it.GetRequiredService<ILoggerFactory>()));
        services.AddSingleton(it => new AccountsInBulk(
            it.GetRequiredService<UserTransactions>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<CaseClock>(), it.GetRequiredService<Rerouting>(),
            it.GetRequiredService<IMailTransport>(), it.GetRequiredService<AccessMails>(), configuration.NamesIdentityProvider()));
        services.AddSingleton(it => new PostQueries(it.GetRequiredService<AccountStore>(), it.GetRequiredService<AccountsInBulk>(), it.GetRequiredService<ImportStore>(), it.GetRequiredService<Views>()));
        return services;
    }
}
