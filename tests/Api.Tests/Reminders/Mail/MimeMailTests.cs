using System.Text;
using System.Text.Json;
using MimeKit;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Reminders.Mail.Smtp;

namespace Procedures.Api.Tests.Reminders.Mail;

public sealed class MimeMailTests
{
    [Fact]
    public void Every_line_is_ASCII_ends_in_CRLF_and_is_short()
    {
        var mime = Write(AMail.InFull());
        mime.ShouldAllBe(c => c < 128);
        mime.Replace("\r\n", "").ShouldNotContain('\r');
        mime.Replace("\r\n", "").ShouldNotContain('\n');
        mime.Split("\r\n").ShouldAllBe(line => line.Length <= 88); // a header's name and one encoded word
    }

    [Fact]
    public void Lines_end_in_CRLF_inside_base64_too()
    {
        var mail = AMail.InFull() with { HtmlBody = "<p>Kính gửi</p>\n<p>đồng chí</p>" };
        using var sent = MimeMessage.Load(new MemoryStream(Encoding.ASCII.GetBytes(Write(mail))));
        sent.BodyParts.Count().ShouldBe(3);
        foreach (var part in sent.BodyParts.Cast<MimePart>())
        {
            using var reader = new StreamReader(part.Content!.Open());
            var text = reader.ReadToEnd();
            text.ShouldContain("\r\n");
            text.Replace("\r\n", "").ShouldNotContain(letter => letter == '\r' || letter == '\n');
        }
    }

    [Theory]
    [InlineData("Nhắc việc\r\nBcc: nguoi.la@example.test")]
    [InlineData("Nhắc việc\nBcc: nguoi.la@example.test")]
    [InlineData("Reminder\r\nBcc: nguoi.la@example.test")]
    [InlineData("Reminder\rBcc: nguoi.la@example.test")]
    [InlineData("Reminder\u2028Bcc: nguoi.la@example.test")]
    [InlineData("Reminder\r\n\r\nBcc: nguoi.la@example.test")]
    [InlineData("Reminder\0\u0085Bcc: nguoi.la@example.test")]
    public void A_subject_or_a_name_cannot_inject_a_header(string text)
    {
        var mail = AMail.To() with { Subject = text, To = [new Mailbox("dangvien0123@tinhuy.example", text)] };
        var headers = Write(mail)[..Write(mail).IndexOf("\r\n\r\n", StringComparison.Ordinal)].Split("\r\n");
        headers.ShouldNotContain(line => line.StartsWith("Bcc", StringComparison.OrdinalIgnoreCase));
        headers.Count(line => line[0] is not (' ' or '\t')).ShouldBe(10); // Date From To Message-ID Subject Auto-Submitted X-… MIME-Version Content-…×2
    }

    [Theory]
    [InlineData("a@b\r\nRCPT TO:<c@d>")]
    [InlineData("a b@example.test")]
    [InlineData("<a@example.test>")]
    [InlineData("a@example.test>")]
    [InlineData("\"a\"@example.test")]
    [InlineData("a@[127.0.0.1]")]
    [InlineData("a@example..test")]
    [InlineData(".a@example.test")]
    [InlineData("a,b@example.test")]
    [InlineData("a@")]
    [InlineData("@example.test")]
    [InlineData("example.test")]
    [InlineData("")]
    public void An_invalid_address_is_rejected(string address)
    {
        Mailbox.IsAddress(address).ShouldBeFalse();
        Should.Throw<ArgumentException>(() => new Mailbox(address));
    }

    [Theory]
    [InlineData("a@b\r\nX: 1")]
    [InlineData("<a@b>")]
    [InlineData("a b@c")]
    [InlineData("a")]
    public void An_invalid_message_id_is_rejected(string id)
    {
        Should.Throw<ArgumentException>(() => AMail.To() with { MessageId = id });
        Should.Throw<ArgumentException>(() => AMail.To() with { References = [id] });
    }

    [Fact]
    public void An_international_domain_travels_in_its_ASCII_form()
    {
        var mailbox = new Mailbox("van.phong@tỉnh-ủy.example");
        mailbox.NeedsSmtpUtf8.ShouldBeFalse();
        mailbox.WireAddress.ShouldStartWith("van.phong@xn--");
    }

    [Fact]
    public void An_English_name_with_quotes_stays_one_quoted_name()
    {
        Write(AMail.To() with { From = new Mailbox("a@example.test", "Office \"One\" \\, <b@example.test>") })
            .ShouldContain("From: \"Office \\\"One\\\" \\\\, <b@example.test>\" <a@example.test>\r\n");
    }

    [Fact]
    public void A_mail_kept_as_JSON_is_the_same_mail_afterwards()
    {
        var mail = AMail.InFull();
        var restored = JsonSerializer.Deserialize<MailMessage>(JsonSerializer.Serialize(mail))!;
        Write(restored).ShouldBe(Write(mail));
    }

    private static string Write(MailMessage mail)
    {
        using var octets = new MemoryStream();
        var format = FormatOptions.Default.Clone();
        format.NewLineFormat = NewLineFormat.Dos;
        using var mime = MimeMail.Build(mail);
        mime.WriteTo(format, octets);
        return Encoding.UTF8.GetString(octets.ToArray());
    }
}
