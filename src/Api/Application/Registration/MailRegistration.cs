using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Application.Reminders.Mail.Smtp;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Registration;

public static class MailRegistration
{
    /// <summary>
    /// Registers the <see cref="IMailTransport"/> that <see cref="SmtpOptions"/> ask for. Contradictory settings stop
    /// the host from starting, and each problem gets its own error message.
    /// </summary>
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
        services.AddOptions<GatewayOptions>().Bind(configuration.GetSection(GatewayOptions.Section)).ValidateOnStart();
        services.AddSingleton<IValidateOptions<GatewayOptions>, GatewayOptionsCheck>();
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
