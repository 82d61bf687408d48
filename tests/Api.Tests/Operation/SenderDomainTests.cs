using System.Net;
using System.Net.Sockets;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>What "doctor" says of the sender's domain. It asks a dnsmasq that knows only the records below.</summary>
[Trait("group", "server")]
public sealed class SenderDomainTests(SenderDomainTests.Office office) : IClassFixture<SenderDomainTests.Office>
{
    // a comma parts the pieces of one record
    private static readonly string[] Records =
    [
        "good.example,site-verification=1",
        "good.example,v=spf1 ip4:192.0.2.1 inc,lude:relay.example ~all",
        "mail._domainkey.good.example,v=DKIM1; k=rsa; ,p=MIIBIjAN",
        "_dmarc.good.example,v=DMARC1; p=quarantine",
        "twice.example,v=spf1 mx -all",
        "twice.example,v=spf1 include:relay.example -all",
        "_dmarc.twice.example,v=DMARC1; p=none",
        "_dmarc.twice.example,v=DMARC1; p=reject",
        "careless.example,v=spf1 mx +all",
        "mail._domainkey.careless.example,v=DKIM1; p=",
        "_dmarc.careless.example,v=DMARC1; sp=none",
        "parked.example,v=spf1 -all",
    ];

    [Theory]
    [InlineData("good.example", "ok +spf", "ok +dkim: .* has a DKIM key", "ok +dmarc")]
    [InlineData("bare.example", "SOON +spf: .* no SPF", "SOON +dkim: .* no DKIM", "SOON +dmarc: .* no DMARC")]
    [InlineData("office.good.example", "SOON +spf: .* no SPF", "ok +dmarc: .* / good.example has")]
    [InlineData("twice.example", "SOON +spf: .* several", "SOON +dmarc: .* not valid")]
    [InlineData("careless.example", "SOON +spf: .* every server", "SOON +dkim", "SOON +dmarc: .* not valid")]
    [InlineData("parked.example", "SOON +spf: .* allows no server")]
    [InlineData("refused.test", "SOON +spf: .* was not checked", "SOON +dmarc: .* was not checked")]
    public async Task Each_record_is_found_or_its_fault_is_named(string domain, params string[] lines)
    {
        var said = await office.DoctorAsync(domain, office.NameServer, "--Smtp:DkimSelector=mail");

        foreach (var line in lines)
            said.ShouldMatch(line);
    }

    [Fact]
    public async Task Without_a_selector_it_says_that_DKIM_is_not_checked() =>
        (await office.DoctorAsync("good.example", office.NameServer)).ShouldContain("DKIM is not checked");

    [Fact]
    public async Task A_silent_name_server_is_not_taken_for_a_missing_record()
    {
        using var silent = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));

        var said = await office.DoctorAsync("good.example", $"{silent.Client.LocalEndPoint}");

        said.ShouldMatch("SOON +spf: .* the name server did not answer");
        said.ShouldContain("timers:");
    }

    [Theory]
    [InlineData("--Smtp:NameServer=dns.example", "Smtp:NameServer must be an IP address")]
    [InlineData("--Smtp:DkimSelector=two words", "Smtp:DkimSelector must be the name of the key")]
    public async Task A_wrong_setting_is_refused_in_a_sentence(string setting, string sentence) =>
        (await office.DoctorAsync("good.example", office.NameServer, setting)).ShouldContain(sentence);

    public sealed class Office : IAsyncLifetime
    {
        private readonly TemporaryFolder folder = new();
        private readonly int port = Repository.FreePort();
        private ChildProcess dnsmasq = null!;

        public string NameServer => $"127.0.0.1:{port}";

        public async ValueTask InitializeAsync()
        {
            string[] alone = ["--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/example/"];
            string[] listening = ["--bind-interfaces", "--listen-address=127.0.0.1", $"--port={port}"];
            var records = Records.Select(record => $"--txt-record={record}");
            dnsmasq = ChildProcess.StartGuarded("/usr/sbin/dnsmasq", [.. alone, .. listening, .. records]);
            await dnsmasq.LinesAsync(line => line.Contains("started", StringComparison.Ordinal));
            await InProcess.RunAsync(
                "create-administrator",
                "--user-name",
                "quantri",
                "--name",
                "Bình",
                "--data",
                folder.Path
            );
        }

        public async Task<string> DoctorAsync(string domain, string nameServer, params string[] settings)
        {
            string[] mail =
            [
                "--Smtp:Host=localhost",
                $"--Smtp:From=quytrinh@{domain}",
                $"--Smtp:NameServer={nameServer}",
            ];
            var (_, said) = await InProcess.RunAsync(["doctor", "--data", folder.Path, .. mail, .. settings]);
            return said;
        }

        public async ValueTask DisposeAsync()
        {
            await dnsmasq.DisposeAsync();
            folder.Dispose();
        }
    }
}
