using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Exports;
using Procedures.Api.Application.Mail.Smtp;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Timers;

namespace Procedures.Api.Application.Mail;

public static class MailRegistration
{
    /// <summary>Adds <see cref="SmtpOptions"/>, the <see cref="IMailTransport"/> that they ask for, and the outbox that it empties. Contradictory settings stop the start with one sentence each.</summary>
    public static IServiceCollection AddProceduresMail(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<SmtpOptions>().Bind(configuration.GetSection(SmtpOptions.Section)).ValidateOnStart();
        services.AddSingleton<IValidateOptions<SmtpOptions>, SmtpOptionsCheck>();
        services.AddSingleton<IMailTransport>(it =>
            it.GetRequiredService<IOptions<SmtpOptions>>().Value is { IsConfigured: true } smtp ? new SmtpTransport(smtp, it.GetService<TimeProvider>() ?? TimeProvider.System) : new NoMailServer());
        services.AddSingleton(it => new MailAddresses(configuration, () => it.GetService<IServer>()?.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault()));
        services.AddSingleton<MailWriter>();
        services.AddSingleton<ITakenList, OutboxList>();
        services.AddSingleton(it => new OutboxSender(
            it.GetRequiredService<IStore>(), it.GetRequiredService<Outbox>(), it.GetRequiredService<DueWorkStore>(), it.GetRequiredService<DigestStore>(), it.GetRequiredService<MorningStore>(),
            it.GetRequiredService<CaseClock>(), it.GetRequiredService<ReferenceDataCache>(), it.GetRequiredService<MailWriter>(), it.GetRequiredService<MailAddresses>(),
            it.GetRequiredService<IMailTransport>(), it.GetRequiredService<IOptions<SmtpOptions>>(), it.GetService<TimeProvider>() ?? TimeProvider.System, it, it.GetRequiredService<ILoggerFactory>()));
        services.AddSingleton(it => new OutboxPreview(
            it.GetRequiredService<Outbox>(), it.GetRequiredService<DueWorkStore>(), it.GetRequiredService<DigestStore>(), it.GetRequiredService<MailWriter>(), it.GetRequiredService<IMailTransport>(), it, it.GetRequiredService<ILoggerFactory>()));
        return services;
    }

    private sealed class SmtpOptionsCheck : IValidateOptions<SmtpOptions>
    {
        public ValidateOptionsResult Validate(string? name, SmtpOptions options) =>
            options.Problems().ToArray() is { Length: > 0 } problems ? ValidateOptionsResult.Fail(problems) : ValidateOptionsResult.Success;
    }
}
