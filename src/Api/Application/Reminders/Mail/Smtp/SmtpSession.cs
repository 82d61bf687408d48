using System.Net;
using System.Net.Sockets;
using System.Text;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>
/// One signed-in connection to the mail server, for one email after the other. It remembers what the server says of
/// each recipient.
/// </summary>
internal sealed class SmtpSession : SmtpClient, ITransferProgress
{
    /// <summary>
    /// RFC 5321 4.5.3.2.6: a server may take ten minutes to confirm a complete email. Hanging up earlier would send it
    /// twice.
    /// </summary>
    internal static readonly TimeSpan ContentTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan QuitTimeout = TimeSpan.FromSeconds(2);

    private readonly SmtpOptions options;
    private readonly MailTokens? tokens;
    private ImmutableArray<Mailbox> recipients = [];
    private RecipientResult?[] results = [];
    private MailStage stage = MailStage.Connect;

    public SmtpSession(SmtpOptions options, MailTokens? tokens)
    {
        this.options = options;
        this.tokens = tokens;
        SetTimeout(options.Timeout);
        // a closed network cannot reach the lists of revoked certificates
        CheckCertificateRevocation = false;
        ServerCertificateValidationCallback = ServerCertificate.CreateValidator(options.TrustedCertificate);
    }

    /// <returns>Null on success. Otherwise why the server is unreachable, is not trusted or refused the
    /// sign-in.</returns>
    public async Task<SmtpOutcome?> OpenAsync(CancellationToken cancellation)
    {
        try
        {
            await ConnectAsync(
                await OpenSocketAsync(cancellation),
                options.Host!,
                options.Port,
                options.Security switch
                {
                    SmtpSecurity.StartTls => SecureSocketOptions.StartTls,
                    SmtpSecurity.Tls => SecureSocketOptions.SslOnConnect,
                    SmtpSecurity.None => SecureSocketOptions.None,
                },
                cancellation
            );
            stage = MailStage.SignIn;
            if (tokens is not null)
                await AuthenticateAsync(
                    new SaslMechanismOAuth2(options.UserName!, await tokens.CurrentAsync(cancellation)),
                    cancellation
                );
            else if (options.UserName is { } userName)
                await AuthenticateAsync(Encoding.UTF8, new NetworkCredential(userName, options.Password), cancellation);
            return null;
        }
        catch (Exception e) when (FaultOf(e, cancellation) is { } fault)
        {
            // the server may have revoked the token before it expired
            if (fault.Stage == MailStage.SignIn)
                tokens?.Forget();
            return fault;
        }
    }

    /// <summary>Connects without Nagle's algorithm. An email ends with a small packet, which would otherwise wait 40 ms.</summary>
    private async Task<Socket> OpenSocketAsync(CancellationToken cancellation)
    {
        using var connectTimeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        connectTimeout.CancelAfter(options.Timeout);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(options.Host!, options.Port, connectTimeout.Token);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Sends one email. Server and network faults are returned as results. After a broken connection
    /// <see cref="MailService.IsConnected"/> is false.
    /// </summary>
    public async Task<ImmutableArray<RecipientResult>> SendAsync(MailMessage mail, CancellationToken cancellation)
    {
        if (
            (mail.From.NeedsSmtpUtf8 || mail.To.Any(mailbox => mailbox.NeedsSmtpUtf8))
            && !Capabilities.Contains(SmtpCapability.UTF8)
        )
        {
            const string reason = "The server does not accept international addresses (SMTPUTF8).";
            return [.. mail.To.Select(SmtpOutcome.Permanent(MailStage.Recipient, reason).For)];
        }
        recipients = mail.To;
        results = new RecipientResult?[mail.To.Length];
        stage = MailStage.Sender;
        SetTimeout(options.Timeout);
        try
        {
            using var message = MimeMail.Build(mail);
            var request = new Request(this, message, mail) { TransferProgress = this };
            var sent = await SendAsync(FormatOptions.Default, request, cancellation);
            RecordResult(new(MailVerdict.Accepted, MailStage.Content, (int)SmtpStatusCode.Ok, sent.ResponseText));
        }
        catch (Exception e) when (FaultOf(e, cancellation) is { } fault)
        {
            RecordResult(fault);
        }
        return [.. results.Select(result => result!)];
    }

    /// <summary>Sends QUIT, but waits only briefly for the server's reply.</summary>
    public async Task CloseAsync()
    {
        SetTimeout(QuitTimeout);
        await DisconnectAsync(quit: true, CancellationToken.None);
    }

    /// <summary>
    /// Announces no size. Measuring it would serialize the email twice, and a reminder is never too large for a server.
    /// </summary>
    protected override Task<long> GetSizeAsync(
        FormatOptions options,
        MimeMessage message,
        CancellationToken cancellationToken
    ) => Task.FromResult(-1L);

    void ITransferProgress.Report(long bytesTransferred) => MarkContentStarted();

    void ITransferProgress.Report(long bytesTransferred, long totalSize) => MarkContentStarted();

    /// <summary>Records that the content is being sent. From here on the server may have the email, whatever happens.</summary>
    private void MarkContentStarted()
    {
        if (stage == MailStage.Content)
            return;
        stage = MailStage.Content;
        SetTimeout(ContentTimeout);
    }

    private void SetTimeout(TimeSpan timeout) => Timeout = (int)timeout.TotalMilliseconds;

    private SmtpOutcome? FaultOf(Exception fault, CancellationToken cancellation) =>
        cancellation.IsCancellationRequested
            ? null
            : SmtpOutcome.From(fault, stage, TimeSpan.FromMilliseconds(Timeout));

    /// <summary>Records the result for a recipient. Only the first result counts.</summary>
    private void RecordResult(SmtpOutcome outcome, string? address = null)
    {
        for (var i = 0; i < recipients.Length; i++)
            if (address is null || recipients[i].WireAddress == address)
                results[i] ??= outcome.For(recipients[i]);
    }

    /// <summary>Tells the session what the server says of the sender and of each recipient.</summary>
    private sealed class Request(SmtpSession session, MimeMessage message, MailMessage mail)
        : SmtpSendRequest(message, MimeMail.ToMailboxAddress(mail.From), mail.To.Select(MimeMail.ToMailboxAddress))
    {
        public override void OnSenderAccepted(MailboxAddress sender, SmtpResponse response) =>
            session.stage = MailStage.Recipient;

        public override void OnSenderNotAccepted(MailboxAddress sender, SmtpResponse response)
        {
            // after the sender is refused, the replies about the recipients do not matter
            session.RecordResult(SmtpOutcome.From(MailStage.Sender, response));
            base.OnSenderNotAccepted(sender, response);
        }

        /// <summary>Records the refusal. The other recipients still get the email.</summary>
        public override void OnRecipientNotAccepted(MailboxAddress recipient, SmtpResponse response) =>
            session.RecordResult(SmtpOutcome.From(MailStage.Recipient, response), recipient.Address);
    }
}
