using System.Text.RegularExpressions;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>One round of sending, over all its connections: how many emails it may still offer, and why it has stopped.</summary>
internal sealed partial class SendingRound
{
    /// <summary>Servers count their limits by the minute, so a pause lasts that long.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private const int FullBatchSize = 200;

    /// <summary>
    /// Small, because composing an email takes time, and a server that has just refused will probably accept only a
    /// few.
    /// </summary>
    private const int BatchSizeAfterPause = 20;

    private readonly MailServerState before;
    private readonly int? perMinute;
    private readonly bool isPaused;
    private readonly int offeredBefore;
    private int offered;
    private int accepted;
    private volatile bool hasEmptiedQueue;
    private volatile RecipientResult? refusal;

    public SendingRound(MailServerState before, int? perMinute, DateTimeOffset now)
    {
        this.before = before;
        this.perMinute = perMinute;
        // a clock that was set back does not make the pause longer
        var isRecent = (now - before.At).Duration() < Pause;
        isPaused = isRecent && before.Paused;
        offeredBefore = isRecent ? before.Offered : 0;
    }

    /// <summary>How many emails to claim next; 0 ends the round.</summary>
    public int NextBatch
    {
        get
        {
            if (isPaused || hasEmptiedQueue || refusal is not null)
                return 0;
            var batch = before.Paused && !HasAccepted ? BatchSizeAfterPause : FullBatchSize;
            return perMinute is { } limit ? Math.Clamp(limit - offeredBefore - offered, 0, batch) : batch;
        }
    }

    public bool HasOffered => offered > 0;
    public bool HasAccepted => accepted > 0;

    /// <summary>The answer with which the server has stopped this round.</summary>
    public RecipientResult? Refusal => refusal;

    public bool WantsSecondConnection(int firstBatch) => perMinute is null && firstBatch == FullBatchSize;

    /// <summary>
    /// Emails that fall due from now on wait for the next round. Otherwise a steady trickle would take a connection for
    /// each email.
    /// </summary>
    public void NoteEmptyQueue() => hasEmptiedQueue = true;

    public void RecordResult(RecipientResult result)
    {
        Interlocked.Increment(ref offered);
        if (result.Verdict == MailVerdict.Accepted)
            Interlocked.Increment(ref accepted);
        // administrators read the answer, and must not learn who gets a restricted email
        if (result.ConcernsServer)
            refusal = result with { Text = EmailAddressPattern().Replace(result.Text, "…") };
    }

    public MailServerState End(DateTimeOffset now)
    {
        // a server that takes some emails and then asks for a pause works as it should
        var isOnlyThrottled = HasAccepted && refusal?.Verdict == MailVerdict.Temporary;
        return new(
            now,
            offeredBefore + offered,
            Paused: refusal is not null,
            Fault: isOnlyThrottled ? null : refusal?.Answer
        );
    }

    [GeneratedRegex(@"[^\s<>@]+@[^\s<>]+")]
    private static partial Regex EmailAddressPattern();
}
