using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Chat;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Reminders.Mail.Smtp;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

public static class MailRegistration
{
    /// <summary>Adds <see cref="SmtpOptions"/>, the <see cref="IMailTransport"/> that they ask for, and the outbox that it empties. Contradictory settings stop the start with one sentence each.</summary>
    public static IServiceCollection AddProceduresMail(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<SmtpOptions>().Bind(configuration.GetSection(SmtpOptions.Section)).ValidateOnStart();
        services.AddSingleton<IValidateOptions<SmtpOptions>, SmtpOptionsCheck>();
        services.AddSingleton<IMailTransport>(provider =>
            provider.GetRequiredService<IOptions<SmtpOptions>>().Value is { IsConfigured: true } smtp
                ? new SmtpTransport(smtp, provider.GetService<TimeProvider>() ?? TimeProvider.System)
                : new NoMailServer()
        );
        services.AddSingleton(provider =>
            provider.GetService<DemoMode>() is { On: true }
                ? new MailLinks(configuration, () => provider.GetService<IListeningAddress>()?.First)
                : new MailLinks(configuration)
        );
        services.AddSingleton<FictionNote>();
        services.AddSingleton<MailWriter>();
        services.AddSingleton<ChatMessages>();
        services.AddSingleton<OutboxQueries>();
        services.AddSingleton<OutboxCommands>();
        services.AddSingleton<IListExport, OutboxExport>();
        services.AddSingleton<OutboxMessages>();
        services.AddSingleton<OutboxBatches>();
        services.AddSingleton<OutboxSender>();
        services.AddSingleton<OutboxPreview>();
        services.AddOptions<GatewayOptions>().Bind(configuration.GetSection(GatewayOptions.Section)).ValidateOnStart();
        services.AddSingleton<IValidateOptions<GatewayOptions>, GatewayOptionsCheck>();
        services.AddSingleton<GatewayClient>();
        services.AddSingleton<MessageSender>();
        return services;
    }

    private sealed class SmtpOptionsCheck : IValidateOptions<SmtpOptions>
    {
        public ValidateOptionsResult Validate(string? name, SmtpOptions options) =>
            options.Problems().ToArray() is { Length: > 0 } problems
                ? ValidateOptionsResult.Fail(problems)
                : ValidateOptionsResult.Success;
    }
}
