using Procedures.Api.Application.Registration;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>The host's own transport against the mail server of Debian.</summary>
[Trait("group", "server")]
public sealed class EximTests
{
    [Theory]
    [InlineData("None", false, "esmtp")]
    [InlineData("StartTls", false, "esmtps")]
    [InlineData("StartTls", true, "esmtpsa")]
    [InlineData("Tls", false, "esmtps")]
    [InlineData("Tls", true, "esmtpsa")]
    public async Task Exim_accepts_the_email_in_every_security_mode(string security, bool password, string protocol)
    {
        await using var server = await EximPeer.StartAsync();
        var sent = AMail.InFull() with
        {
            To = [new("unknown@tinhuy.example"), new("dangvien0123@tinhuy.example"), new("busy@tinhuy.example")],
        };

        // more than the ten after which Exim, left to itself, asks for a new connection
        var results = await SendAsync(server.SettingsFor(security, password), [.. Enumerable.Repeat(sent, 12)]);

        foreach (var result in results)
            result
                .Recipients.Select(recipient => (recipient.Verdict, recipient.Code))
                .ShouldBe([(MailVerdict.Permanent, 550), (MailVerdict.Accepted, 250), (MailVerdict.Temporary, 451)]);
        var head = server.HeadOf(results[^1].Recipients[1].Text);
        head.ShouldContain($"-received_protocol {protocol}\n");
        head.ShouldContain($"Message-Id: <{sent.MessageId}>\n");
        head.ShouldContain("\n1\ndangvien0123@tinhuy.example\n"); // one recipient: the others are not in the envelope
    }

    private static async Task<List<MailResult>> SendAsync(Dictionary<string, string?> settings, MailMessage[] mails)
    {
        var transport = new ServiceCollection()
            .AddProceduresMail(new ConfigurationBuilder().AddInMemoryCollection(settings).Build())
            .BuildServiceProvider()
            .GetRequiredService<IMailTransport>();
        var results = new List<MailResult>();
        await foreach (var result in transport.SendAsync(mails, TestContext.Current.CancellationToken))
            results.Add(result);
        return results;
    }
}
