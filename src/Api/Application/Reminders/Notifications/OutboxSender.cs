using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Smtp;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>The result of sending, as counts of emails.</summary>
/// <param name="Sent">the server has them</param>
/// <param name="Kept">there is no mail server; they can be read on the administrator's page</param>
/// <param name="Waiting">are tried again later</param>
/// <param name="Failed">bounced or given up</param>
public sealed record OutboxRun(int Sent, int Kept, int Waiting, int Failed)
{
    public static readonly OutboxRun Nothing = new(0, 0, 0, 0);

    public static OutboxRun operator +(OutboxRun a, OutboxRun b) =>
        new(a.Sent + b.Sent, a.Kept + b.Kept, a.Waiting + b.Waiting, a.Failed + b.Failed);
}

/// <summary>
/// Sends the waiting emails in batches, each over one connection, and stores each result as soon as it is known. An
/// email costs round trips rather than processor time, so two batches run in parallel when a batch is full. The
/// transport's third connection stays free for passwords.
/// </summary>
[Singleton]
public sealed class OutboxSender(
    IDatabase database,
    Outbox outbox,
    MailServerStore server,
    OutboxBatches batches,
    IMailTransport transport,
    IOptions<SmtpOptions> options,
    TimeProvider time,
    ILogger<OutboxSender> log
) : IDisposable
{
    private const int MaxWriteAttempts = 60;
    private const string InDoubtAnswer = "Máy chủ thư không trả lời: không rõ thư đã đến hay chưa";
    private const string WaitsForServerAnswer = "Chờ máy chủ thư nhận thư trở lại";

    private readonly SmtpOptions smtp = options.Value;
    private readonly SemaphoreSlim roundLock = new(1);

    private Instant Now => Instant.From(time.GetUtcNow());

    /// <summary>
    /// Sends until the queue has run empty, the server takes no more, or the limit of emails per minute is reached.
    /// </summary>
    public async Task<OutboxRun> SendDueAsync(CancellationToken cancel = default)
    {
        if (!transport.IsConfigured)
            return new(0, await outbox.MarkNotConfiguredAsync(cancel), 0, 0);
        if (!batches.CanWrite)
            return OutboxRun.Nothing;
        await roundLock.WaitAsync(cancel);
        try
        {
            return await SendRoundAsync(cancel);
        }
        finally
        {
            roundLock.Release();
        }
    }

    public void Dispose() => roundLock.Dispose();

    private async Task<OutboxRun> SendRoundAsync(CancellationToken cancel)
    {
        var before = await server.ReadAsync(cancel);
        var round = new SendingRound(before, smtp.PerMinute, time.GetUtcNow());
        var first = await ClaimAsync(round, cancel);
        var second = round.WantsSecondConnection(first.Length) ? await ClaimAsync(round, cancel) : [];
        var runs = await Task.WhenAll(SendBatchesAsync(first, round, cancel), SendBatchesAsync(second, round, cancel));
        if (round.HasOffered)
        {
            var after = round.End(time.GetUtcNow());
            await PersistAsync(() => server.SaveAsync(after));
            // the server's reply may contain an email address, so its text is not logged
            if (before.Fault is null && after.Fault is not null)
                log.LogWarning(
                    "The mail server is not accepting emails (reply {Code} at {Stage}). They remain queued.",
                    round.Refusal!.Code,
                    round.Refusal.Stage
                );
        }
        return runs[0] + runs[1];
    }

    private async Task<ImmutableArray<OutboxMail>> ClaimAsync(SendingRound round, CancellationToken cancel)
    {
        var size = cancel.IsCancellationRequested ? 0 : round.NextBatch;
        if (size == 0)
            return [];
        var mails = await outbox.ClaimAsync(size, shortMessages: false, CancellationToken.None);
        if (mails.Length < size)
            round.NoteEmptyQueue();
        return mails;
    }

    private async Task<OutboxRun> SendBatchesAsync(
        ImmutableArray<OutboxMail> first,
        SendingRound round,
        CancellationToken cancel
    )
    {
        var run = OutboxRun.Nothing;
        for (var mails = first; !mails.IsEmpty; mails = await ClaimAsync(round, cancel))
            run += await SendBatchAsync(mails, round, cancel);
        return run;
    }

    /// <summary>
    /// Sends one batch. If it is cancelled or the server accepts no more, it finishes the current email and releases
    /// the others.
    /// </summary>
    private async Task<OutboxRun> SendBatchAsync(
        ImmutableArray<OutboxMail> mails,
        SendingRound round,
        CancellationToken cancel
    )
    {
        await using var lease = outbox.Hold(mails);
        var (ready, run) = await batches.PrepareAsync(mails);
        if (ready.Count == 0 || !await lease.IsStillHeldAsync(ready[0].Mail.Id))
            return run;

        // Each result is stored at once, while the next email is sent. So a crash leaves only one email in doubt, not the batch.
        var outcomes = new List<Task<OutboxRun>>(ready.Count);
        var wasInterrupted = true;
        try
        {
            await foreach (var result in transport.SendAsync([.. ready.Select(mail => mail.Message)], cancel))
            {
                var mail = ready[outcomes.Count].Mail;
                var recipient = result.Recipients[0];
                round.RecordResult(recipient);
                outcomes.Add(
                    recipient.ConcernsServer
                        ? RequeueAsync(mail, result.MessageId, recipient, round)
                        : RecordResultAsync(mail, result.MessageId, recipient)
                );
                if (round.Refusal is not null)
                    break;
                if (outcomes.Count < ready.Count && !await lease.IsStillHeldAsync(ready[outcomes.Count].Mail.Id))
                    break;
            }
            wasInterrupted = false;
        }
        finally
        {
            foreach (var outcome in await Task.WhenAll(outcomes))
                run += outcome;
            // An email that was cut off while being sent may have arrived, so it keeps its lease. The others were not started.
            var unsent = ready
                .Skip(wasInterrupted ? outcomes.Count + 1 : outcomes.Count)
                .Select(mail => mail.Mail)
                .ToArray();
            if (unsent.Length > 0)
                await PersistAsync(() =>
                    outbox.ReleaseAsync(unsent, lease, round.Refusal is null ? null : WaitsForServerAnswer)
                );
            if (round.Refusal is not null)
                run += new OutboxRun(0, 0, Waiting: unsent.Length, 0);
        }
        return run;
    }

    /// <summary>
    /// Requeues the email that was being sent when the server stopped accepting. It is given up only if the email
    /// itself seems to be the cause.
    /// </summary>
    private async Task<OutboxRun> RequeueAsync(
        OutboxMail mail,
        string messageId,
        RecipientResult result,
        SendingRound round
    )
    {
        var mayBeTheCause = result.Stage > MailStage.Sender;
        var isRepeatedRefusal =
            result.Verdict == MailVerdict.Permanent
            && mail.LastAnswer?.StartsWith($"{result.Code} ", StringComparison.Ordinal) == true;
        var countsAsAttempt = mayBeTheCause && isRepeatedRefusal && round.HasAccepted;
        if (countsAsAttempt && mail.Attempts >= OutboxRetry.MaxRefusalsAmongAccepted)
        {
            await PersistAsync(() => outbox.GiveUpAsync(mail.Id, result.Answer));
            return new(0, 0, 0, Failed: 1);
        }
        var next = mayBeTheCause ? Now + OutboxRetry.PauseAfterServerFault(isRepeatedRefusal) : Now;
        var answer = mail.LastAnswer == InDoubtAnswer ? InDoubtAnswer : result.Answer;
        await PersistAsync(() => outbox.RetryAsync(mail.Id, messageId, answer, next, countsAsAttempt));
        return new(0, 0, Waiting: 1, 0);
    }

    private async Task<OutboxRun> RecordResultAsync(OutboxMail mail, string messageId, RecipientResult result)
    {
        var answer = result.Answer;
        if (result.Verdict == MailVerdict.Accepted)
        {
            await PersistAsync(() => outbox.MarkAcceptedAsync(mail.Id, messageId, answer));
            return new(Sent: 1, 0, 0, 0);
        }
        if (result.IsInDoubt)
        {
            // send it once more with the same Message-ID, but no third time: a server that never replies would fill somebody's mailbox
            if (mail.LastAnswer == InDoubtAnswer)
            {
                await PersistAsync(() => outbox.GiveUpAsync(mail.Id, InDoubtAnswer));
                return new(0, 0, 0, Failed: 1);
            }
            await PersistAsync(() =>
                outbox.RetryAsync(
                    mail.Id,
                    messageId,
                    InDoubtAnswer,
                    Now + OutboxRetry.PauseWhenInDoubt,
                    countsAsTry: true
                )
            );
            return new(0, 0, Waiting: 1, 0);
        }
        if (result.Verdict == MailVerdict.Temporary && OutboxRetry.PauseAfter(mail.Attempts) is { } pause)
        {
            await PersistAsync(() => outbox.RetryAsync(mail.Id, messageId, answer, Now + pause, countsAsTry: true));
            return new(0, 0, Waiting: 1, 0);
        }
        await PersistAsync(() =>
            result.Verdict == MailVerdict.Permanent
                ? outbox.MarkBouncedAsync(mail.Id, answer)
                : outbox.GiveUpAsync(mail.Id, answer)
        );
        return new(0, 0, 0, Failed: 1);
    }

    /// <summary>Retries the write, so that a short database outage does not cause a sent email to be sent again.</summary>
    private async Task PersistAsync(Func<Task> write)
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                await write();
                return;
            }
            catch (Exception exception) when (database.IsTransient(exception) && tries < MaxWriteAttempts)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), CancellationToken.None);
            }
        }
    }
}
