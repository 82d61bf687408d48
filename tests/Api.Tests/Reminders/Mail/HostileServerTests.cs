using System.Net;
using System.Net.Sockets;
using System.Text;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Smtp;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>
/// Misbehaving servers on a real socket. In a script, '>' sends a line, '&lt;' reads one, '.' reads an email, and '…'
/// waits beyond the timeout.
/// </summary>
[Trait("group", "slow")]
public sealed class HostileServerTests
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);
    private static readonly string[] Plain = ["> 220 mail.example ESMTP", "<", "> 250 mail.example"];

    [Fact]
    public async Task Replies_injected_before_the_TLS_handshake_are_not_trusted()
    {
        var result = await SendAsync(
            SmtpSecurity.StartTls,
            "> 220 mail.example ESMTP",
            "<",
            "> 250-mail.example\r\n250 STARTTLS",
            "<",
            "> 220 go ahead\r\n250 injected"
        );
        (result.Verdict, result.Stage).ShouldBe((MailVerdict.Temporary, MailStage.Secure)); // CVE-2011-0411: they are thrown away, and the handshake that was promised does not come
    }

    [Fact]
    public async Task A_silent_server_times_out()
    {
        var result = await SendAsync(SmtpSecurity.None, "<", "<");
        (result.Verdict, result.Stage).ShouldBe((MailVerdict.Temporary, MailStage.Connect));
        result.Text.ShouldStartWith("The server did not respond within");
    }

    [Fact]
    public async Task A_server_that_hangs_up_after_the_content_leaves_the_mail_to_be_sent_again()
    {
        var result = await SendAsync(
            SmtpSecurity.None,
            [.. Plain, "<", "> 250 ok", "<", "> 250 ok", "<", "> 354 go ahead", "<"]
        );
        (result.Verdict, result.Stage, result.Code, result.IsInDoubt).ShouldBe(
            (MailVerdict.Temporary, MailStage.Content, 0, true)
        );
    }

    [Fact]
    public async Task A_server_may_take_longer_to_confirm_the_content()
    {
        var result = await SendAsync(
            SmtpSecurity.None,
            [.. Plain, "<", "> 250 ok", "<", "> 250 ok", "<", "> 354 go ahead", ".", "…", "> 250 queued at last"]
        );
        (result.Verdict, result.Code, result.Text).ShouldBe((MailVerdict.Accepted, 250, "queued at last"));
        SmtpSession.ContentTimeout.ShouldBe(TimeSpan.FromMinutes(10), "RFC 5321 4.5.3.2.6");
    }

    [Fact]
    public async Task A_refused_sender_is_a_permanent_failure()
    {
        var result = await SendAsync(SmtpSecurity.None, [.. Plain, "<", "> 550 not from here", "<", "> 250 ok"]);
        (result.Verdict, result.Stage, result.Code, result.Text).ShouldBe(
            (MailVerdict.Permanent, MailStage.Sender, 550, "not from here")
        );
    }

    [Fact]
    public async Task A_server_shutdown_is_a_temporary_failure()
    {
        var result = await SendAsync(SmtpSecurity.None, [.. Plain, "<", "> 421 closing down"]);
        (result.Verdict, result.Stage, result.Code).ShouldBe((MailVerdict.Temporary, MailStage.Sender, 421));
    }

    [Fact]
    public async Task Something_that_is_not_a_mail_server_is_recognised()
    {
        var result = await SendAsync(SmtpSecurity.None, "> HTTP/1.1 400 Bad Request");
        (result.Verdict, result.Stage, result.Text).ShouldBe(
            (MailVerdict.Temporary, MailStage.Connect, "Unable to parse status code returned by the server.")
        );
    }

    private static async Task<RecipientResult> SendAsync(SmtpSecurity security, params string[] script)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var server = PlayAsync(listener, script);
        var options = new SmtpOptions
        {
            Host = "127.0.0.1",
            Port = ((IPEndPoint)listener.LocalEndpoint).Port,
            Security = security,
            From = "quytrinh@tinhuy.example",
            Timeout = ReplyTimeout,
        };
        options.Problems().ShouldBeEmpty();
        RecipientResult? result = null;
        using var transport = new SmtpTransport(options, TimeProvider.System);
        await foreach (var mail in transport.SendAsync([AMail.To()], TestContext.Current.CancellationToken))
            result = mail.Recipients[0];
        await server;
        return result!;
    }

    private static async Task PlayAsync(TcpListener listener, string[] script)
    {
        using var client = await listener.AcceptTcpClientAsync();
        await using var stream = client.GetStream();
        using var reader = new StreamReader(stream);
        try
        {
            foreach (var line in script)
            {
                if (line == "…")
                    await Task.Delay(ReplyTimeout * 1.5);
                else if (line == ".")
                {
                    while (await reader.ReadLineAsync() is not (null or ".")) { }
                }
                else if (line == "<")
                {
                    if (await reader.ReadLineAsync() is null)
                        return;
                }
                else
                    await stream.WriteAsync(Encoding.ASCII.GetBytes(line[2..] + "\r\n"));
            }
        }
        catch (IOException)
        {
            // the client has hung up first, which is what it should do
        }
    }
}
