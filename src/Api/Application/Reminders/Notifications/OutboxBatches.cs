using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>
/// Prepares a claimed batch for sending, and records the result of each email in it that will not be sent.
/// </summary>
[Singleton]
public sealed class OutboxBatches(
    Outbox outbox,
    OutboxMessages messages,
    ReferenceDataCache referenceData,
    MailLinks links,
    CaseClock clock,
    TimeProvider time,
    Quarantine quarantine
)
{
    private static readonly TimeSpan ExpiredRetryDelay = TimeSpan.FromHours(1);

    /// <summary>Emails wait while the portal has no address for their links.</summary>
    internal bool CanWrite => links.HasAddress;

    /// <summary>
    /// Writes the messages to send. It finishes even when the host is stopping, because only the sender releases
    /// claimed emails.
    /// </summary>
    internal async Task<(List<(OutboxMail Mail, MailMessage Message)> Ready, OutboxRun Run)> PrepareAsync(
        ImmutableArray<OutboxMail> mails
    )
    {
        await referenceData.RefreshAsync();
        var run = OutboxRun.Nothing;
        var ready = new List<(OutboxMail, MailMessage)>(mails.Length);
        // a morning email is valid only on its day; the next one replaces it
        foreach (var expired in mails.Where(IsExpired))
            await outbox.RetryAsync(
                expired.Id,
                links.MessageIdOf(expired),
                "Chờ thư sáng hôm sau",
                Instant.From(time.GetUtcNow()) + ExpiredRetryDelay,
                countsAsTry: false
            );
        foreach (var (mail, message, fault) in await WriteAsync(mails.Where(mail => !IsExpired(mail))))
        {
            if (message is not null)
                ready.Add((mail, message));
            else if (fault is null)
                await outbox.MarkOutdatedAsync(mail.Id);
            else
            {
                await outbox.MarkBouncedAsync(mail.Id, fault);
                run += new OutboxRun(0, 0, 0, Failed: 1);
            }
        }
        return (ready, run);
    }

    /// <summary>An email that is set aside stays in the queue.</summary>
    private async Task<List<(OutboxMail Mail, MailMessage? Message, string? Fault)>> WriteAsync(
        IEnumerable<OutboxMail> mails
    )
    {
        var written = new List<(OutboxMail Mail, MailMessage? Message, string? Fault)>();
        OutboxMail[] all = [.. mails];
        var batches = new Batches<OutboxMail>(WorkKind.Emails, mail => $"{mail.Id}", WriteBatchAsync)
        {
            Size = all.Length,
        };
        foreach (var mail in await quarantine.RunAsync(batches, all, CancellationToken.None))
        {
            var next = Instant.From(time.GetUtcNow()) + OutboxRetry.PauseWhileSetAside;
            await outbox.RetryAsync(
                mail.Id,
                links.MessageIdOf(mail),
                OutboxRetry.SetAsideAnswer,
                next,
                countsAsTry: false
            );
        }
        return written;

        async Task WriteBatchAsync(OutboxMail[] batch) =>
            written.AddRange(await messages.WriteAsync([.. batch]).ToListAsync());
    }

    private bool IsExpired(OutboxMail mail) =>
        mail.Kind is MailKinds.Morning or MailKinds.Brief or MailKinds.Restricted && mail.QueuedAt.Day < clock.Today;
}
