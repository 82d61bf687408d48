using System.Collections.Immutable;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Mail.Smtp;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Timers;
using Procedures.Definitions;

namespace Procedures.Api.Application.Mail;

/// <summary>What came of sending.</summary>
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
/// Sends what waits in the outbox, in batches over one connection each, and writes down what became of each mail as soon as it is known. A mail costs
/// a few journeys to the server, not work: when a batch is full, several go beside each other.
/// </summary>
public sealed class OutboxSender
{
    private const int Batch = 200;
    private const int Lanes = 4;
    private const int MostTries = 60;
    private const string InDoubt = "Máy chủ thư không trả lời: không rõ thư đã đến hay chưa";
    private static readonly TimeSpan TheNextMorning = TimeSpan.FromHours(1);

    // a batch is given back long before another host may take it
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    // people without a known language read Vietnamese
    private const Language Spoken = Language.Vietnamese;

    private readonly IDatabase database;
    private readonly Outbox outbox;
    private readonly DueWorkStore cases;
    private readonly DigestStore digests;
    private readonly MorningStore mornings;
    private readonly CaseClock clock;
    private readonly ReferenceDataCache register;
    private readonly MailWriter writer;
    private readonly MailAddresses addresses;
    private readonly IMailTransport transport;
    private readonly SmtpOptions smtp;
    private readonly TimeProvider time;
    private readonly IServiceProvider services;
    private readonly ILoggerFactory loggers;
    private readonly ILogger<OutboxSender> log;

    public OutboxSender(
        IDatabase database,
        Outbox outbox,
        DueWorkStore cases,
        DigestStore digests,
        MorningStore mornings,
        CaseClock clock,
        ReferenceDataCache register,
        MailWriter writer,
        MailAddresses addresses,
        IMailTransport transport,
        IOptions<SmtpOptions> smtp,
        TimeProvider time,
        IServiceProvider services,
        ILoggerFactory loggers
    )
    {
        (
            this.database,
            this.outbox,
            this.cases,
            this.digests,
            this.mornings,
            this.clock,
            this.register,
            this.writer,
            this.addresses,
            this.transport
        ) = (database, outbox, cases, digests, mornings, clock, register, writer, addresses, transport);
        (this.smtp, this.time, this.services, this.loggers) = (smtp.Value, time, services, loggers);
        log = loggers.CreateLogger<OutboxSender>();
    }

    private Instant Now => Instant.From(time.GetUtcNow());

    /// <summary>Sends until nothing is due, or until the server does not let us in.</summary>
    public async Task<OutboxRun> SendDueAsync(CancellationToken cancel = default)
    {
        if (!transport.IsConfigured)
            return new(0, await outbox.KeepAllAsync(cancel), 0, 0);
        var first = await outbox.ClaimAsync(Batch, cancel);
        var door = new Door();
        IEnumerable<Task<OutboxRun>> others =
            first.Length < Batch
                ? []
                : Enumerable
                    .Range(1, Lanes - 1)
                    .Select(async _ => await SendAsync(await outbox.ClaimAsync(Batch, cancel), door, cancel));
        return (await Task.WhenAll([SendAsync(first, door, cancel), .. others])).Aggregate(
            OutboxRun.Nothing,
            (sum, run) => sum + run
        );
    }

    /// <summary>One batch after the other, until nothing is due or the server lets nobody in.</summary>
    private async Task<OutboxRun> SendAsync(ImmutableArray<OutboxMail> mails, Door door, CancellationToken cancel)
    {
        var run = OutboxRun.Nothing;
        while (!mails.IsEmpty)
        {
            var (sent, serverFault) = await SendAsync(mails, cancel);
            run += sent;
            if (serverFault)
                door.IsShut = true;
            mails = door.IsShut || cancel.IsCancellationRequested ? [] : await outbox.ClaimAsync(Batch, cancel);
        }
        return run;
    }

    /// <summary>When told to stop it ends after the mail in hand, and gives the others back.</summary>
    private async Task<(OutboxRun Run, bool ServerFault)> SendAsync(
        ImmutableArray<OutboxMail> mails,
        CancellationToken cancel
    )
    {
        var (ready, run) = await PrepareAsync(mails);
        if (ready.Count == 0)
            return (run, false);

        // Each fate is written down at once, beside the next mail's journey: what a sudden end leaves in doubt is one mail, not the batch.
        var (settled, serverFault, begun, cutOff) = (
            new List<Task<OutboxRun>>(ready.Count),
            false,
            time.GetTimestamp(),
            true
        );
        try
        {
            await foreach (var result in transport.SendAsync([.. ready.Select(one => one.Message)], cancel))
            {
                var recipient = result.Recipients[0];
                serverFault |= recipient.ConcernsServer;
                settled.Add(SettleAsync(ready[settled.Count].Mail, result.MessageId, recipient));
                if (time.GetElapsedTime(begun) > Patience)
                    break;
            }
            cutOff = false;
        }
        finally
        {
            foreach (var one in await Task.WhenAll(settled))
                run += one;
            // What was cut off on its way may have arrived: it keeps its lease. The others were not begun.
            foreach (var (mail, message) in ready.Skip(cutOff ? settled.Count + 1 : settled.Count))
                await PersistAsync(() =>
                    outbox.RetryAsync(mail.Id, message.MessageId, mail.LastAnswer ?? "", Now, counts: false)
                );
        }
        return (run, serverFault);
    }

    /// <summary>Writes what is to be sent. It goes through even when the host is told to stop: mails in hand are given back only by who sends them.</summary>
    private async Task<(List<(OutboxMail Mail, MailMessage Message)> Ready, OutboxRun Run)> PrepareAsync(
        ImmutableArray<OutboxMail> mails
    )
    {
        await register.RefreshAsync();
        var run = OutboxRun.Nothing;
        var ready = new List<(OutboxMail, MailMessage)>(mails.Length);
        // a morning's mail is true on its day; the next one takes its place
        foreach (var late in mails.Where(IsPast))
            await outbox.RetryAsync(
                late.Id,
                addresses.MessageIdOf(late),
                "Chờ thư sáng hôm sau",
                Now + TheNextMorning,
                counts: false
            );
        await foreach (var (mail, message, fault) in WriteAsync([.. mails.Where(mail => !IsPast(mail))]))
        {
            if (message is not null)
                ready.Add((mail, message));
            else if (fault is null)
                await outbox.OutdatedAsync(mail.Id);
            else
            {
                await outbox.BouncedAsync(mail.Id, fault);
                run += new OutboxRun(0, 0, 0, 1);
            }
        }
        return (ready, run);
    }

    private bool IsPast(OutboxMail mail) =>
        mail.Kind is MailKinds.Morning or MailKinds.Restricted && mail.QueuedAt.Day < clock.Today;

    /// <summary>Without fault and message: nothing that it says is true any more.</summary>
    private async IAsyncEnumerable<(OutboxMail Mail, MailMessage? Message, string? Fault)> WriteAsync(
        ImmutableArray<OutboxMail> mails
    )
    {
        var sources = await cases.SourcesAsync(mails);
        var heads = await digests.HeadsAsync(MailWriter.CasesOf(mails));
        var open = await mornings.StillOpenAsync(MailWriter.TasksOf(mails));
        await using var renderer = new MailRenderer(services, loggers);
        foreach (var mail in mails)
        {
            MailMessage? message = null;
            string? fault = null;
            try
            {
                (message, fault) = await WriteAsync(mail, sources[mail.Id], heads, open, renderer);
            }
#pragma warning disable CA1031 // one mail that cannot be written must not hold up the others; the outbox page shows what is wrong with it
            catch (Exception e) when (e is not OperationCanceledException)
#pragma warning restore CA1031
            {
                log.LogError(e, "Mail {Key} could not be written.", mail.Key);
                fault = $"Không lập được thư: {e.Message}";
            }
            yield return (mail, message, fault);
        }
    }

    private async Task<(MailMessage? Message, string? Fault)> WriteAsync(
        OutboxMail mail,
        MailSource source,
        IReadOnlyDictionary<CaseId, CaseSummary> heads,
        HashSet<(PersonId, CaseId, int)> open,
        MailRenderer renderer
    )
    {
        if (!Mailbox.IsAddress(mail.Address))
            return (null, $"“{mail.Address}” không phải là địa chỉ thư điện tử.");
        if (writer.Write(mail, source, heads, Spoken, open) is not { } content)
            return (null, mail.Kind == MailKinds.Morning ? null : "Hồ sơ của thư này không còn.");
        return (
            new MailMessage
            {
                MessageId = addresses.MessageIdOf(mail),
                References = mail.Case is { } thread && !mail.Class.IsNeedToKnow() ? [addresses.ThreadOf(thread)] : [],
                Date = mail.QueuedAt,
                From = smtp.Sender,
                To = [new Mailbox(mail.Address!, mail.Name)],
                Subject = content.Subject,
                TextBody = content.ToPlainText(),
                HtmlBody = await renderer.HtmlAsync(content),
                Calendar = content.Calendar is { } meeting
                    ? MeetingCalendar.Of(meeting, smtp.Sender, new Mailbox(mail.Address!, mail.Name))
                    : null,
            },
            null
        );
    }

    private async Task<OutboxRun> SettleAsync(OutboxMail mail, string messageId, RecipientResult result)
    {
        var answer = result.Code == 0 ? result.Text : $"{result.Code} {result.Text}";
        if (result.Verdict == MailVerdict.Accepted)
        {
            await PersistAsync(() => outbox.AcceptedAsync(mail.Id, messageId, answer));
            return new(1, 0, 0, 0);
        }
        if (result.ConcernsServer || result.Verdict == MailVerdict.NotConfigured)
        {
            // kept until somebody has mended the settings, however long that takes
            await PersistAsync(() =>
                outbox.RetryAsync(
                    mail.Id,
                    messageId,
                    mail.LastAnswer == InDoubt ? InDoubt : answer,
                    Now + OutboxRetry.AfterServerFault,
                    counts: false
                )
            );
            return new(0, 0, 1, 0);
        }
        if (result.IsInDoubt)
        {
            // once more under the same Message-ID, and no third time: a server that never answers would fill somebody's mailbox
            if (mail.LastAnswer == InDoubt)
            {
                await PersistAsync(() => outbox.GivenUpAsync(mail.Id, InDoubt));
                return new(0, 0, 0, 1);
            }
            await PersistAsync(() =>
                outbox.RetryAsync(mail.Id, messageId, InDoubt, Now + OutboxRetry.AfterDoubt, counts: true)
            );
            return new(0, 0, 1, 0);
        }
        if (result.Verdict == MailVerdict.Temporary && OutboxRetry.After(mail.Attempts) is { } pause)
        {
            await PersistAsync(() => outbox.RetryAsync(mail.Id, messageId, answer, Now + pause, counts: true));
            return new(0, 0, 1, 0);
        }
        await PersistAsync(() =>
            result.Verdict == MailVerdict.Permanent
                ? outbox.BouncedAsync(mail.Id, answer)
                : outbox.GivenUpAsync(mail.Id, answer)
        );
        return new(0, 0, 0, 1);
    }

    /// <summary>A database that is away for a moment must not make a mail that has left be sent again.</summary>
    private async Task PersistAsync(Func<Task> write)
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                await write();
                return;
            }
            catch (Exception passing) when (database.IsPassing(passing) && tries < MostTries)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), CancellationToken.None);
            }
        }
    }

    /// <summary>Whether the server has turned somebody away: then nobody else knocks in this run.</summary>
    private sealed class Door
    {
        public volatile bool IsShut;
    }
}
