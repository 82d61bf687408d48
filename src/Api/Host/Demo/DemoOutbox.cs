using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Mailing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Systems;
using Procedures.Api.Storage.History;

namespace Procedures.Api.Host.Demo;

/// <summary>Sends mails in real time when the clock is movable, because Quartz is off then.</summary>
internal sealed class DemoOutbox(
    CaseClock clock,
    IClockAdvance advance,
    IMailTransport transport,
    OutboxSender sender,
    MessageSender messages,
    WebhookSender webhooks,
    Connections connections,
    ILogger<DemoOutbox> log
) : WorkBeside
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(2);

    protected override async Task WorkAsync(CancellationToken stopping)
    {
        var sendsMail = transport.IsConfigured || messages.IsConfigured;
        if (!clock.IsMovable || !(sendsMail || connections.ById.Count > 0))
            return;
        using var timer = new PeriodicTimer(Tick);
        while (await timer.WaitForNextTickAsync(stopping))
        {
            try
            {
                // a moving clock sends each day's mails itself
                if (sendsMail && !advance.IsMoving)
                    await sender.SendDueAsync(stopping);
                await messages.SendDueAsync(stopping);
                await webhooks.SendDueAsync(stopping);
            }
#pragma warning disable CA1031 // as with a job of Quartz, a fault ends this tick and not the host
            catch (Exception fault) when (fault is not OperationCanceledException)
#pragma warning restore CA1031
            {
                log.LogError(fault, "The outbox could not be sent.");
            }
        }
    }
}
