using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>The commands with which the installer and the operator make a server safe.</summary>
[Trait("group", "slow")]
public sealed class SafeInstallationTests : IDisposable
{
    private const string Site = "quytrinh.example";

    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();
    private readonly int port = Repository.FreePort();

    public SafeInstallationTests() =>
        File.WriteAllText(
            folder.File("appsettings.json"),
            $$"""
            {
              // written by hand
              "urls": "http://localhost:5080",
              "Public:Url": "",
              "database": { "sqlite": "{{folder.File("data/procedures.db")}}", "key": "" },
            }
            """
        );

    private IConfiguration Settings => new ConfigurationBuilder().AddJsonFile(folder.File("appsettings.json")).Build();

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Missing_keys_are_made_once_and_comments_are_not_lost()
    {
        var printed = await RunAsync("make-keys");

        printed.ShouldContain($"Database:Key {Settings["Database:Key"]}");
        printed.ShouldContain($"Backup:Key {Settings["Backup:Key"]}");
        Settings["Database:Key"].ShouldNotBe(Settings["Backup:Key"]);
        (await File.ReadAllTextAsync(folder.File("appsettings.json.with-comments"))).ShouldContain("written by hand");
        (await RunAsync("make-keys")).ShouldBeEmpty();
    }

    [Fact]
    public async Task An_address_on_this_machine_is_not_served_to_others()
    {
        await RunAsync("set-address", $"localhost:{port}");

        Settings["urls"].ShouldBe($"https://localhost:{port};http://localhost:5080");
    }

    [Theory, InlineData(Site), InlineData("192.0.2.7")]
    public async Task An_address_alone_gives_HTTPS_with_a_certificate_that_its_authority_vouches_for(string host)
    {
        (await TryAsync("set-address")).Code.ShouldBe(1);

        (await RunAsync("set-address", $"{host}:{port}")).ShouldContain("authority.crt");

        Settings["Public:Url"].ShouldBe($"https://{host}:{port}");
        Settings["urls"].ShouldBe($"https://*:{port};http://localhost:5080");
        using var certificate = X509Certificate2.CreateFromPemFile(
            Settings["Https:Certificate"]!,
            Settings["Https:Key"]
        );
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.ImportFromPemFile(folder.File("authority.crt"));
        (chain.Build(certificate), certificate.MatchesHostname(host)).ShouldBe((true, true));
        (await RunAsync("set-address", $"{host}:{port}")).ShouldNotContain("A certificate was made");
    }

    [Fact]
    public async Task An_own_certificate_is_taken_only_for_its_name()
    {
        using var own = new TestCertificates(Site);
        string[] files = ["--certificate", own.CertificateFile, "--key", own.KeyFile];

        (await TryAsync(["set-address", "other.example", .. files])).Said.ShouldContain("is not for other.example");
        (await TryAsync("set-address", $"http://{Site}")).Said.ShouldContain("is not an HTTPS address");
        Settings["Public:Url"].ShouldBeEmpty();

        await RunAsync(["set-address", Site, .. files]);

        File.ReadAllText(Settings["Https:Certificate"]!).ShouldBe(File.ReadAllText(own.CertificateFile));
    }

    [Fact]
    public async Task A_proxy_that_has_the_port_keeps_it()
    {
        using var proxy = new TcpListener(IPAddress.Loopback, port);
        proxy.Start();

        (await RunAsync("set-address", $"https://{Site}:{port}")).ShouldContain("A proxy serves this address");

        (Settings["urls"], Settings["Https:Certificate"]).ShouldBe(("http://localhost:5080", null));
    }

    [Fact]
    public async Task The_doctor_accepts_keys_and_address_but_no_copy_on_the_same_disk()
    {
        var backup = await InstallAndBackUpAsync();
        await RunAsync("set-address", $"{Site}:{port}");
        Directory.CreateDirectory(folder.File("unmounted"));

        var refused = await TryAsync("copy-backup", backup, $"--Backup:CopyTo={folder.File("unmounted")}");

        refused.Said.ShouldContain("is not on another disk");
        (await TryAsync("copy-backup", backup, "--sha256", "00")).Said.ShouldContain("The copy differs");
        (await TryAsync("doctor")).Said.ShouldMatch("(?s)NOW +backup-copy.*ok +keys.*ok +address.*ok +certificate");

        await RunAsync(
            "copy-backup",
            backup,
            "--sha256",
            Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(backup)))
        );

        (await TryAsync("doctor")).Said.ShouldMatch("ok +backup-copy");
    }

    [Fact]
    public async Task After_a_lost_disk_nobody_gets_in_until_the_operator_has_named_who_stays_out()
    {
        var backup = await InstallAndBackUpAsync();
        Directory.Delete(folder.File("data"), recursive: true);
        await RunAsync("restore", backup);
        await using var host = new ProgramFactory(
            Settings.AsEnumerable().Where(setting => setting.Value is not null).ToDictionary(),
            TestServices.RemoveTickingWork
        );
        using var browser = host.NewClient();

        (await browser.GetAsync("/sign-in")).StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        (await TryAsync("open-sign-in", "--lock", "misspelt")).Code.ShouldBe(1);
        (await TryAsync("doctor")).Said.ShouldMatch("NOW +restore");

        await RunAsync("open-sign-in", "--lock", "quantri");

        (await browser.GetAsync("/sign-in")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await TryAsync("reset-administrator")).Said.ShouldContain("There is no administrator");
    }

    [Fact]
    public async Task A_move_to_another_server_asks_nothing()
    {
        var backup = await InstallAndBackUpAsync();

        await RunAsync("restore", backup, "--move", "--data", folder.File("new"));

        (await TryAsync("doctor", "--data", folder.File("new"))).Said.ShouldMatch("ok +restore");
    }

    private async Task<string> InstallAndBackUpAsync()
    {
        await RunAsync("make-keys");
        await RunAsync("create-administrator", "--user-name", "quantri", "--name", "Người Mẫu");
        await RunAsync("backup", folder.File("backup.db"));
        return folder.File("backup.db");
    }

    private Task<(int Code, string Said)> TryAsync(params string[] command) =>
        InProcess.RunAsync([.. command, "--contentRoot", folder.Path]);

    private async Task<string> RunAsync(params string[] command)
    {
        var (code, said) = await TryAsync(command);
        code.ShouldBe(0, said);
        return said;
    }
}
