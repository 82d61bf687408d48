using System.Runtime.CompilerServices;

namespace Procedures.Api.Application.Mail.Smtp;

/// <summary>Mail over SMTP submission (RFC 6409): one connection for a batch, opened anew when the server has closed it.</summary>
internal sealed class SmtpTransport(SmtpOptions options, TimeProvider time) : IMailTransport, IDisposable
{
    /// <summary>A mail that is on its way when the host stops is brought to its end, if the server is quick: else it would be sent twice.</summary>
    private static readonly TimeSpan LastMail = TimeSpan.FromSeconds(10);

    private readonly MailTokens? tokens = options.OAuth is { } settings ? new(settings, time) : null;

    public bool IsConfigured => true;

    public async IAsyncEnumerable<MailResult> SendAsync(
        IReadOnlyList<MailMessage> batch,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        SmtpSession? session = null;
        SmtpFault? unreachable = null;
        using var end = new CancellationTokenSource();
        await using var stop = cancellation.Register(() => end.CancelAfter(LastMail));
        try
        {
            foreach (var message in batch)
            {
                if (cancellation.IsCancellationRequested)
                    yield break;
                if (unreachable is null && session is not { IsConnected: true })
                {
                    session?.Dispose();
                    session = new SmtpSession(options, tokens);
                    unreachable = await session.OpenAsync(end.Token);
                }
                // a server that let nobody in is not asked again for each mail of the batch
                if (unreachable is not null)
                    yield return new(message.MessageId, [.. message.To.Select(unreachable.For)]);
                else
                    yield return new(message.MessageId, await session!.SendAsync(message, end.Token));
            }
        }
        finally
        {
            if (session is not null)
            {
                await session.CloseAsync();
                session.Dispose();
            }
        }
    }

    public void Dispose() => tokens?.Dispose();
}
