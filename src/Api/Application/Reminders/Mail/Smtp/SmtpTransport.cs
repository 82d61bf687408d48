using System.Runtime.CompilerServices;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>Mail over SMTP submission (RFC 6409): one connection for a batch, opened anew when the server has closed it.</summary>
internal sealed class SmtpTransport(SmtpOptions options, TimeProvider time) : IMailTransport, IDisposable
{
    /// <summary>Microsoft 365 allows no more concurrent connections for one mailbox.</summary>
    public const int MaxConnections = 3;

    /// <summary>When the host stops, the current email gets this long to finish. Otherwise it would be sent twice.</summary>
    private static readonly TimeSpan ShutdownGrace = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim connections = new(MaxConnections);
    private readonly MailTokens? tokens = options.OAuth is { } settings ? new(settings, time) : null;

    public bool IsConfigured => true;

    public async IAsyncEnumerable<MailResult> SendAsync(
        IReadOnlyList<MailMessage> batch,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        SmtpSession? session = null;
        SmtpOutcome? serverFault = null;
        using var abort = new CancellationTokenSource();
        await using var abortAfterGrace = cancellation.Register(() => abort.CancelAfter(ShutdownGrace));
        await connections.WaitAsync(abort.Token);
        try
        {
            foreach (var message in batch)
            {
                if (cancellation.IsCancellationRequested)
                    yield break;
                if (serverFault is null && session is not { IsConnected: true })
                {
                    session?.Dispose();
                    session = new SmtpSession(options, tokens);
                    serverFault = await session.OpenAsync(abort.Token);
                }
                // a server that takes no email is not asked again for each email of the batch
                if (serverFault is not null)
                {
                    yield return new(message.MessageId, [.. message.To.Select(serverFault.For)]);
                    continue;
                }
                var results = await session!.SendAsync(message, abort.Token);
                if (results.FirstOrDefault(result => result.ConcernsServer) is { } refused)
                    serverFault = new(refused.Verdict, refused.Stage, refused.Code, refused.Text);
                yield return new(message.MessageId, results);
            }
        }
        finally
        {
            await CloseAsync(session);
        }
    }

    private async Task CloseAsync(SmtpSession? session)
    {
        try
        {
            if (session is not null)
                await session.CloseAsync();
        }
        finally
        {
            session?.Dispose();
            connections.Release();
        }
    }

    public void Dispose()
    {
        tokens?.Dispose();
        connections.Dispose();
    }
}
