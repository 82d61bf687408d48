using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Gateway;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>Sends the outbox's short messages one by one. It runs apart from email, so a slow gateway holds up no email.</summary>
[Singleton]
public sealed class MessageSender(
    Outbox outbox,
    GatewayClient gateway,
    MailChoiceStore choices,
    SettingStore settings,
    TimeProvider time,
    Quarantine quarantine,
    ILogger<MessageSender> log
)
{
    public bool IsConfigured => gateway.IsConfigured;

    /// <summary>The setting with the time until which no host calls the gateway.</summary>
    private const string PausedUntilSetting = "gateway-paused-until";

    private Instant Now => Instant.From(time.GetUtcNow());

    /// <summary>Sends until nothing is due, or until a message has to wait.</summary>
    public async Task SendDueAsync(CancellationToken cancel = default)
    {
        if (!gateway.IsConfigured || !gateway.CanLink || await IsPausedAsync(cancel))
            return;
        while (
            !cancel.IsCancellationRequested
            && await outbox.ClaimAsync(1, shortMessages: true, CancellationToken.None) is [var message]
        )
        {
            var mayContinue = true;
            if (
                !await quarantine.TryAsync(
                    WorkKind.Messages,
                    $"{message.Id}",
                    async () => mayContinue = await SendAsync(message),
                    CancellationToken.None
                )
            )
                await outbox.RetryAsync(
                    message.Id,
                    GatewayClient.IdOf(message),
                    OutboxRetry.SetAsideAnswer,
                    Now + OutboxRetry.PauseWhileSetAside,
                    countsAsTry: false,
                    CancellationToken.None
                );
            if (!mayContinue)
                return;
        }
    }

    /// <returns>false when the message has to wait</returns>
    private async Task<bool> SendAsync(OutboxMail message)
    {
        await using var lease = outbox.Hold([message]);
        // the person may have corrected or removed the number since
        if ((await choices.GetAsync(message.Person)).Phone is not { } phone)
        {
            await outbox.MarkOutdatedAsync(message.Id);
            return true;
        }

        var id = GatewayClient.IdOf(message);
        var answer = await gateway.PostAsync(message, phone);
        if (answer.Pause is { } pause)
        {
            log.LogWarning("The gateway is not accepting messages ({Answer}). They remain queued.", answer.Words);
            await settings.SetAsync(PausedUntilSetting, $"{(Now + pause).Milliseconds}");
            await outbox.RetryAsync(message.Id, id, answer.Words, Now + pause, countsAsTry: false);
        }
        else if (answer.Verdict == MailVerdict.Accepted)
            await outbox.MarkAcceptedAsync(message.Id, id, answer.Words);
        else if (answer.Verdict == MailVerdict.Permanent)
            await outbox.MarkBouncedAsync(message.Id, answer.Words);
        else if (OutboxRetry.PauseAfter(message.Attempts) is { } wait)
            await outbox.RetryAsync(message.Id, id, answer.Words, Now + wait);
        else
            await outbox.GiveUpAsync(message.Id, answer.Words);
        return answer.Verdict != MailVerdict.Temporary;
    }

    /// <summary>A clock that was set back does not make the pause longer.</summary>
    private async Task<bool> IsPausedAsync(CancellationToken cancel) =>
        long.TryParse(await settings.GetAsync(PausedUntilSetting, cancel), out var until)
        && Now.Milliseconds < until
        && until <= (Now + GatewayClient.MaxPause).Milliseconds;
}
