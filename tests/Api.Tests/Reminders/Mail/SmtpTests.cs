using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Registration;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Mail;

/// <summary>The host's own transport, built from configuration, against a real server.</summary>
[Trait("group", "slow")]
public sealed class SmtpTests
{
    [Fact]
    public async Task A_Vietnamese_mail_arrives_over_StartTls_and_sign_in_as_it_was_written()
    {
        await using var server = await SmtpPeer.StartAsync();
        var sent = AMail.InFull();

        (await SendAsync(server, sent)).ShouldHaveSingleItem().IsAccepted.ShouldBeTrue();

        var mail = (await server.MailsAsync(1))[0];
        mail.Secure.ShouldBeTrue();
        mail.User.ShouldBe(SmtpPeer.UserName);
        mail.EnvelopeFrom.ShouldBe("quytrinh@tinhuy.example");
        mail.Subject.ShouldBe(AMail.Subject);
        mail.From.ShouldBe([new ReceivedAddress("quytrinh@tinhuy.example", "Hệ thống Quy trình")]);
        mail.To.ShouldBe([new ReceivedAddress("dangvien0123@tinhuy.example", "Đảng viên 0123")]);
        mail.Text.TrimEnd().ShouldBe(AMail.Text.TrimEnd());
        mail.Html.ShouldBe(sent.HtmlBody);
        mail.MessageId.ShouldBe($"<{sent.MessageId}>");
        mail.References.ShouldBe(["<case-17@procedures.example>", "<case-17.step-2@procedures.example>"]);
        mail.InReplyTo.ShouldBe("<case-17.step-2@procedures.example>");
        mail.AutoSubmitted.ShouldBe("auto-generated");
        mail.Date.ShouldBe(new DateTimeOffset(2026, 1, 5, 7, 0, 0, TimeSpan.FromHours(7)));
        mail.Parts.ShouldHaveSingleItem().Type.ShouldBe("text/calendar");
        mail.Parts[0].Content.ShouldContain("SUMMARY:Họp chi bộ");
    }

    [Theory]
    [InlineData("to1/thon3@tinhuy.example", "mailto:to1%2Fthon3@tinhuy.example")]
    [InlineData("a?b#c%d@tinhuy.example", "mailto:a%3Fb%23c%25d@tinhuy.example")]
    [InlineData("binh+hop@tinhuy.example", "mailto:binh+hop@tinhuy.example")]
    public async Task An_invitation_reaches_an_address_with_the_signs_of_a_URI(string address, string attendee)
    {
        await using var server = await SmtpPeer.StartAsync();
        var mail = AMail.To(address);
        var meeting = new CalendarMeeting("1@tinhuy.example", 0, mail.Date, mail.Date.Day, null, "Họp", null, null);
        await SendAsync(
            server.Settings(),
            mail with
            {
                Calendar = MeetingCalendar.Build(meeting, mail.From, mail.To[0]),
            }
        );

        var received = (await server.MailsAsync(1))[0];
        received.EnvelopeTo.ShouldBe([address]);
        received.Parts[0].Content.Replace("\r\n ", "").ShouldContain(attendee);
    }

    [Theory]
    [InlineData("implicit", "Tls")]
    [InlineData("plain-only", "StartTls")]
    [InlineData("login-only", "StartTls")]
    [InlineData("no-pipelining", "StartTls")]
    public async Task Other_kinds_of_servers_take_the_mail_too(string mode, string security)
    {
        await using var server = await SmtpPeer.StartAsync(mode);
        var results = await SendAsync(server.Settings(security), AMail.To());
        results.ShouldHaveSingleItem().Recipients.ShouldHaveSingleItem().Text.ShouldContain("queued");
        (await server.MailsAsync(1))[0].User.ShouldBe(SmtpPeer.UserName);
    }

    [Theory]
    [InlineData("starttls open", "StartTls")]
    [InlineData("implicit open", "Tls")]
    [InlineData("no-tls", "None")]
    public async Task A_server_that_asks_for_no_password_gets_none(string mode, string security)
    {
        await using var server = await SmtpPeer.StartAsync(mode);
        (await SendAsync(server.OpenSettings(security), AMail.To())).ShouldHaveSingleItem().IsAccepted.ShouldBeTrue();
        var mail = (await server.MailsAsync(1))[0];
        (mail.User, mail.Secure).ShouldBe((null, security != "None"));
    }

    [Fact]
    public async Task A_mailbox_without_a_password_is_opened_by_an_access_token()
    {
        await using var server = await SmtpPeer.StartAsync("tokens");
        (await SendAsync(server.TokenSettings(), AMail.To(), AMail.To())).ShouldAllBe(result => result.IsAccepted);
        (await server.MailsAsync(2)).ShouldAllBe(mail => mail.User == SmtpPeer.UserName);
    }

    [Fact]
    public async Task A_token_that_is_refused_concerns_the_server_and_says_who_refused()
    {
        await using var server = await SmtpPeer.StartAsync("tokens");
        var settings = server.TokenSettings();
        settings["Smtp:OAuth:ClientSecret"] = "sai";
        var result = (await SendAsync(settings, AMail.To()))[0].Recipients[0];
        (result.Verdict, result.Stage, result.ConcernsServer).ShouldBe((MailVerdict.Permanent, MailStage.SignIn, true));
        result.Text.ShouldContain("invalid_client");
        server.Mails.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_password_that_the_settings_lack_concerns_the_server_not_the_mail()
    {
        await using var server = await SmtpPeer.StartAsync();
        var result = (await SendAsync(server.OpenSettings("StartTls"), AMail.To()))[0].Recipients[0];
        (result.Verdict, result.Stage, result.Code, result.ConcernsServer).ShouldBe(
            (MailVerdict.Permanent, MailStage.SignIn, 530, true)
        );
    }

    [Fact]
    public async Task A_wrong_password_is_permanent_and_concerns_the_server_not_the_mail()
    {
        await using var server = await SmtpPeer.StartAsync();
        var settings = server.Settings();
        settings["Smtp:Password"] = "sai";
        var result = (await SendAsync(settings, AMail.To()))[0].Recipients.ShouldHaveSingleItem();
        (result.Verdict, result.Stage, result.Code).ShouldBe((MailVerdict.Permanent, MailStage.SignIn, 535));
        result.ConcernsServer.ShouldBeTrue();
        server.Mails.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_server_without_StartTls_gets_neither_password_nor_mail()
    {
        await using var server = await SmtpPeer.StartAsync("no-tls");
        var result = (await SendAsync(server, AMail.To()))[0].Recipients[0];
        (result.Verdict, result.Stage, result.Text).ShouldBe(
            (MailVerdict.Permanent, MailStage.Secure, "The server does not support STARTTLS.")
        );
        server.Mails.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("starttls", "StartTls")]
    [InlineData("implicit", "Tls")]
    public async Task A_certificate_of_an_unknown_authority_is_refused(string mode, string security)
    {
        await using var server = await SmtpPeer.StartAsync(mode);
        var settings = server.Settings(security);
        settings.Remove("Smtp:TrustedCertificate");
        var result = (await SendAsync(settings, AMail.To()))[0].Recipients[0];
        (result.Verdict, result.Stage).ShouldBe((MailVerdict.Permanent, MailStage.Secure));
        server.Mails.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_certificate_for_another_name_is_refused_even_from_the_trusted_authority()
    {
        await using var server = await SmtpPeer.StartAsync();
        var settings = server.Settings();
        settings["Smtp:Host"] = "127.0.0.2";
        settings["Smtp:Timeout"] = "00:00:05";
        var result = (await SendAsync(settings, AMail.To()))[0].Recipients[0];
        result.Verdict.ShouldNotBe(MailVerdict.Accepted);
        server.Mails.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("starttls")]
    [InlineData("no-pipelining")]
    public async Task Each_recipient_has_their_own_result_and_the_others_get_the_mail(string mode)
    {
        await using var server = await SmtpPeer.StartAsync(mode);
        var results = await SendAsync(
            server,
            AMail.To("unknown@tinhuy.example", "dangvien0123@tinhuy.example", "busy@tinhuy.example")
        );
        results[0]
            .Recipients.Select(result => (result.Address, result.Verdict, result.Stage, result.Code))
            .ShouldBe([
                ("unknown@tinhuy.example", MailVerdict.Permanent, MailStage.Recipient, 550),
                ("dangvien0123@tinhuy.example", MailVerdict.Accepted, MailStage.Content, 250),
                ("busy@tinhuy.example", MailVerdict.Temporary, MailStage.Recipient, 451),
            ]);
        results[0].ToTryAgain.ShouldHaveSingleItem().Address.ShouldBe("busy@tinhuy.example");
        (await server.MailsAsync(1))[0].EnvelopeTo.ShouldBe(["dangvien0123@tinhuy.example"]);
    }

    [Theory]
    [InlineData("starttls")]
    [InlineData("no-pipelining")]
    public async Task The_connection_is_reused_after_all_recipients_of_an_email_are_refused(string mode)
    {
        await using var server = await SmtpPeer.StartAsync(mode);
        var results = await SendAsync(
            server,
            AMail.To("unknown@tinhuy.example"),
            AMail.To("busy@tinhuy.example"),
            AMail.To()
        );
        results
            .Select(result => result.Recipients[0].Verdict)
            .ShouldBe([MailVerdict.Permanent, MailVerdict.Temporary, MailVerdict.Accepted]);
        server.Connections.ShouldBe(1);
    }

    [Fact]
    public async Task A_deferred_email_is_a_temporary_failure()
    {
        await using var server = await SmtpPeer.StartAsync();
        var result = (await SendAsync(server, AMail.To() with { Subject = "greylisted" }))[0].Recipients[0];
        (result.Verdict, result.Stage, result.Code).ShouldBe((MailVerdict.Temporary, MailStage.Content, 450));
        result.ConcernsServer.ShouldBeFalse();
    }

    [Fact]
    public async Task A_hundred_mails_share_one_connection()
    {
        await using var server = await SmtpPeer.StartAsync();
        var results = await SendAsync(server, [.. Enumerable.Range(0, 100).Select(_ => AMail.To())]);
        results.ShouldAllBe(result => result.IsAccepted);
        (await server.MailsAsync(100)).Select(mail => mail.MessageId).Distinct().Count().ShouldBe(100);
        server.Connections.ShouldBe(1);
    }

    [Fact]
    public async Task An_international_address_travels_where_the_server_takes_it_and_is_refused_where_not()
    {
        await using (var server = await SmtpPeer.StartAsync())
        {
            (await SendAsync(server, AMail.To("đảng.viên@tỉnh-ủy.example")))[0].IsAccepted.ShouldBeTrue();
            (await server.MailsAsync(1))[0].SmtpUtf8.ShouldBeTrue();
        }
        await using (var server = await SmtpPeer.StartAsync("no-utf8"))
        {
            var result = (await SendAsync(server, AMail.To("đảng.viên@tỉnh-ủy.example")))[0].Recipients[0];
            (result.Verdict, result.Stage).ShouldBe((MailVerdict.Permanent, MailStage.Recipient));
        }
    }

    [Fact]
    public async Task An_address_that_mixes_scripts_is_refused_for_good()
    {
        await using var server = await SmtpPeer.StartAsync();

        var result = (await SendAsync(server, AMail.To("d\u0430ng@tỉnh-ủy.example")))[0].Recipients[0];

        (result.Verdict, result.Stage).ShouldBe((MailVerdict.Permanent, MailStage.Recipient));
    }

    [Fact]
    public async Task A_closed_port_is_a_temporary_failure_for_every_email()
    {
        var settings = new Dictionary<string, string?>
        {
            ["Smtp:Host"] = "localhost",
            ["Smtp:Port"] = $"{Repository.FreePort()}",
            ["Smtp:From"] = "quytrinh@tinhuy.example",
        };
        var results = await SendAsync(settings, AMail.To(), AMail.To());
        results
            .Select(result => (result.Recipients[0].Verdict, result.Recipients[0].Stage))
            .ShouldBe([(MailVerdict.Temporary, MailStage.Connect), (MailVerdict.Temporary, MailStage.Connect)]);
    }

    [Fact]
    public async Task Without_a_mail_server_an_email_is_left_for_a_retry()
    {
        var transport = Transport([]);
        transport.IsConfigured.ShouldBeFalse();
        var result = (await SendAsync([], AMail.To()))[0];
        result.Recipients[0].Verdict.ShouldBe(MailVerdict.NotConfigured);
        result.ToTryAgain.Count().ShouldBe(1);
    }

    private static Task<List<MailResult>> SendAsync(SmtpPeer server, params MailMessage[] mails) =>
        SendAsync(server.Settings(), mails);

    private static async Task<List<MailResult>> SendAsync(
        Dictionary<string, string?> settings,
        params MailMessage[] mails
    )
    {
        var results = new List<MailResult>();
        await foreach (var result in Transport(settings).SendAsync(mails, TestContext.Current.CancellationToken))
            results.Add(result);
        return results;
    }

    private static IMailTransport Transport(Dictionary<string, string?> settings) =>
        new ServiceCollection()
            .AddProceduresMail(new ConfigurationBuilder().AddInMemoryCollection(settings).Build())
            .BuildServiceProvider()
            .GetRequiredService<IMailTransport>();
}
