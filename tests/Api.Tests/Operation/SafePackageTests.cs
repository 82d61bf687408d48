using System.Text.Json;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>The real package is safe with its defaults: newly installed, upgraded, restored and gone back.</summary>
[Trait("group", "server")]
public sealed class SafePackageTests : IAsyncLifetime
{
    private const string Release = "d6e1fcc0";
    private const string Settings = "/etc/procedures/appsettings.json";
    private const string Install = "apt-get install -y /mnt/new.deb";
    private const string Secretary = "bithu.thon1";

    /// <summary>The throw-away root gives itself this address, in its own network.</summary>
    private const string Machine = "192.0.2.1";
    private const string Site = "quytrinh.example";
    private const string Browser = $"curl -sS --cacert /etc/procedures/authority.crt --resolve {Site}:443:{Machine}";

    private readonly TemporaryFolder shared = TemporaryFolder.OnDisk();
    private ThrowAwayRoot? root;

    private ThrowAwayRoot Server => root!;

    public async ValueTask InitializeAsync()
    {
        root = await ThrowAwayRoot.StartAsync(shared.Path);
        File.Copy(await Packages.OfReleaseAsync(Release), shared.File("old.tar.gz"));
        File.Copy(await Packages.DebianAsync(), shared.File("new.deb"));
        File.Copy(
            Path.Combine(Repository.Root, "tests", "Fixtures", "format-26", "sqlite.db.gz"),
            shared.File("office.db.gz")
        );
        await Server.RunAsync($"ip address add {Machine}/32 dev lo");
    }

    public async ValueTask DisposeAsync()
    {
        if (root is not null)
            await root.DisposeAsync();
        shared.Dispose();
    }

    [Fact]
    public async Task One_command_installs_keys_and_HTTPS_and_the_doctor_fails_until_a_copy_is_elsewhere()
    {
        var installed = await Server.RunAsync($"PROCEDURES_ADDRESS={Site} {Install}");

        installed.ShouldMatch("(?s)authority.crt.*create-administrator.*Backup:CopyTo.*procedures doctor");
        await ShouldServeHttpsAsync();
        await Server.FailAsync("runuser -u nobody -- cat /etc/procedures/https.key");
        await Server.RunAsync("procedures create-administrator --user-name quantri --name Bình");
        (await Server.FailAsync("procedures nightly-backup")).ShouldContain("everything agrees");
        (await ServerChecksAsync()).ShouldBe("NOW backup-copy");

        await Server.RunAsync(
            $"""
            mkdir /srv/share
            mount -t tmpfs -o uid=procedures other-machine /srv/share
            jq '.Backup.CopyTo = "/srv/share"' {Settings} >/tmp/edited
            cat /tmp/edited >{Settings}
            procedures nightly-backup
            procedures verify /srv/share/*.db
            """
        );

        (await ServerChecksAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task An_unsafe_office_is_upgraded_and_neither_a_restore_nor_going_back_repeats_a_number_or_revives_an_access()
    {
        await InstallUnsafeReleaseAsync();

        (await Server.RunAsync(Install)).ShouldContain("sudo procedures set-address");

        await Server.RunAsync($"jq -e '.Database.Key != \"\" and .Backup.Key != \"\"' {Settings}");
        (await Server.FailAsync("procedures verify --Database:Key=")).ShouldContain("this database is encrypted");
        (await Server.RunAsync($"curl -s http://{Machine}:5080/sign-in")).ShouldContain("procedures set-address");
        await Server.RunAsync($"procedures set-address https://{Site}");
        await ShouldServeHttpsAsync();

        var lostPhone = await TokenAsync("demo");
        await Server.RunAsync("procedures backup /var/backups/procedures/today.db");
        List<string> numbers = [await TakeNumberAsync(lostPhone)];
        const string NewPassword = "Mưa rào tháng bảy";
        await CallAsync(lostPhone, "/api/account/password", new { old = "demo", @new = NewPassword });

        await Server.RunAsync(
            """
            systemctl stop procedures
            procedures set-aside
            procedures restore /var/backups/procedures/today.db
            systemctl start procedures
            """
        );
        await ShouldStayOutAndGoOnAsync();

        await Server.RunAsync("procedures go-back");
        (await Server.RunAsync("procedures --version")).ShouldContain($"commit {Release}");
        await ShouldStayOutAndGoOnAsync();

        async Task ShouldStayOutAndGoOnAsync()
        {
            (await CallAsync(lostPhone, "/api/me")).GetProperty("status").GetInt32().ShouldBe(401);
            (await SignInAsync("demo")).GetProperty("status").GetInt32().ShouldBe(401);
            numbers.Add(await TakeNumberAsync(await TokenAsync(NewPassword)));
            numbers.ShouldBeUnique();
        }
    }

    /// <summary>An office in the middle of its work, without keys or an address, on plain HTTP.</summary>
    private Task<string> InstallUnsafeReleaseAsync() =>
        Server.RunAsync(
            $$"""
            tar -xzf /mnt/old.tar.gz -C /tmp
            /tmp/procedures/install
            systemctl stop procedures
            rm /var/lib/procedures/procedures.db*
            jq '.urls = "http://*:5080" | .Database.Key = ""' {{Settings}} >/tmp/edited
            cat /tmp/edited >{{Settings}}
            zcat /mnt/office.db.gz >/tmp/office.db
            procedures restore /tmp/office.db
            systemctl start procedures
            curl --fail --silent http://{{Machine}}:5080/sign-in
            """
        );

    private async Task ShouldServeHttpsAsync() =>
        (
            await Server.RunAsync($"{Browser} --fail --dump-header - --output /dev/null https://{Site}/sign-in")
        ).ShouldMatch("(?i)set-cookie: form=.*; secure");

    /// <summary>The failing checks that are about the server itself.</summary>
    private async Task<string> ServerChecksAsync()
    {
        var failing = await Server.RunAsync(
            "procedures doctor | grep -oE '^(NOW|SOON) +(backup|verification|backup-copy|keys|address|certificate|restore|settings):' | xargs || true"
        );
        return failing.Trim().TrimEnd(':');
    }

    private async Task<string> TakeNumberAsync(string token)
    {
        var book = await CallAsync(token, "/api/papers");
        var hold = new
        {
            organisation = book.GetProperty("issuer").GetProperty("id").GetInt32(),
            series = book.GetProperty("book").GetProperty("series").GetString(),
            reason = "Sắp ban hành",
        };
        return (await CallAsync(token, "/api/papers/hold", hold)).GetProperty("numbers")[0].GetString()!;
    }

    private Task<JsonElement> SignInAsync(string password) =>
        CallAsync(null, "/api/sign-in", new { userName = Secretary, password });

    private async Task<string> TokenAsync(string password) =>
        (await SignInAsync(password)).GetProperty("accessToken").GetString()!;

    private async Task<JsonElement> CallAsync(string? token, string path, object? body = null)
    {
        var authorization = token is null ? "" : $"-H 'Authorization: Bearer {token}'";
        var content = body is null ? "" : $"-H 'Content-Type: application/json' -d '{JsonSerializer.Serialize(body)}'";
        return JsonElement.Parse(
            await Server.RunAsync($"curl -sS {authorization} {content} http://localhost:5080{path}")
        );
    }
}
