using System.Text.RegularExpressions;
using Procedures.Api.Storage.Schema;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>Installing, upgrading, going back and removing, with the real packages in a throw-away root.</summary>
[Trait("group", "server")]
public sealed partial class PackageTests : IAsyncLifetime
{
    private const string Release = "8f68985e";
    private const int FormatOfRelease = 13;
    private const string Settings = "/etc/procedures/appsettings.json";
    private const string InstallDebian = "apt-get install -y /mnt/new.deb";
    private const string InstallArchive = "tar -xzf /mnt/new.tar.gz -C /srv && /srv/procedures/install";

    private readonly TemporaryFolder shared = TemporaryFolder.OnDisk();
    private ThrowAwayRoot? root;

    private ThrowAwayRoot Server => root!;

    public async ValueTask InitializeAsync()
    {
        root = await ThrowAwayRoot.StartAsync(shared.Path);
        File.Copy(await Packages.OfReleaseAsync(Release), shared.File("old.tar.gz"));
        File.Copy(await Packages.ArchiveAsync(), shared.File("new.tar.gz"));
        File.Copy(await Packages.DebianAsync(), shared.File("new.deb"));
        var office = Path.Combine(Repository.Root, "tests", "Fixtures", $"format-{FormatOfRelease}", "sqlite.db.gz");
        File.Copy(office, shared.File("office.db.gz"));
    }

    public async ValueTask DisposeAsync()
    {
        if (root is not null)
            await root.DisposeAsync();
        shared.Dispose();
    }

    [Fact]
    public async Task The_Debian_package_is_installed_and_removed_and_the_data_stays()
    {
        var installed = await Server.RunAsync(InstallDebian);

        var key = await Server.RunAsync($"jq -j .Database.Key {Settings}");
        key.Length.ShouldBe(44);
        installed.ShouldNotContain(key);
        var version = await Server.RunAsync("dpkg-query --show --showformat '${Version}' procedures");
        (await Server.RunAsync("procedures --version")).ShouldStartWith($"Procedures {version}, ");
        (await Server.RunAsync("dpkg --listfiles procedures")).ShouldContain("/docs/operators/guide.md");
        await Server.RunAsync("systemd-analyze verify /etc/systemd/system/procedures*");
        await Server.RunAsync("systemctl.real --root / is-enabled procedures-backup.timer");
        var password = PasswordIn(
            await Server.RunAsync("procedures create-administrator --user-name quantri --name Bình")
        );
        (await SignsInAsync(password)).ShouldBeTrue();
        (await Server.FailAsync("procedures go-back")).ShouldContain("no previous program");

        await Server.RunAsync("apt-get purge -y procedures");

        await ShouldBeRemovedAsync();
        await Server.RunAsync(InstallDebian);
        (await SignsInAsync(password)).ShouldBeTrue();
    }

    [Fact]
    public async Task Without_a_running_systemd_the_Debian_package_is_installed_and_serves_in_the_foreground()
    {
        await Server.RunAsync("cp /usr/bin/systemctl.real /usr/bin/systemctl");

        (await Server.RunAsync(InstallDebian)).ShouldContain("sudo procedures serve");

        var log = await Server.RunAsync(
            """
            procedures serve &
            curl --fail --silent --retry 90 --retry-delay 1 --retry-all-errors http://localhost:5080/health/ready
            kill $!
            wait $!
            """
        );
        log.ShouldContain("Application is shutting down");
        (await Server.RunAsync("stat --format %U /var/lib/procedures/procedures.db")).Trim().ShouldBe("procedures");
    }

    [Fact]
    public async Task The_Debian_package_upgrades_a_stopped_release_only_with_a_backup_and_one_command_goes_back()
    {
        var before = await InstallReleaseAsync(
            "systemctl stop procedures; mv /var/lib/procedures/procedures.db* /var/tmp"
        );

        await Server.RunAsync("mount -t tmpfs -o size=4k full /var/backups/procedures");
        (await Server.FailAsync(InstallDebian)).ShouldContain("There is no backup, so nothing was upgraded");
        await ShouldRunTheReleaseAsync(before);

        await Server.RunAsync("umount /var/backups/procedures; systemctl stop procedures");
        var password = await UpgradeAndGoBackAsync(InstallDebian, before, "The database is now in the folder");

        // a setting that the release ignores, and that keeps today's program from starting
        await Server.RunAsync(
            $$"""
            jq '.Gateway = { Url: "http://localhost:1", Secret: "whsec_\(.Database.Key)", OldSecret: "wrong" }' {{Settings}} >/tmp/edited
            cat /tmp/edited >{{Settings}}
            """
        );
        (await Server.RunAsync("apt-get reinstall -y /mnt/new.deb")).ShouldContain("has not started");
        await Server.RunAsync("procedures go-back");
        await ShouldRunTheReleaseAsync(password);

        await Server.RunAsync("apt-get remove -y procedures");
        await ShouldBeRemovedAsync();
    }

    [Fact, Trait("needs", "postgres")]
    public async Task The_archive_upgrades_a_running_release_on_PostgreSQL_and_one_command_goes_back()
    {
        // its user may create no database
        var before = await InstallReleaseAsync(
            $$"""
            systemctl stop procedures
            pg_createcluster --start --port 5999 --locale C.UTF-8 "$(ls /usr/lib/postgresql | tail -1)" office
            runuser -u postgres -- psql -p 5999 -c 'create user procedures' -c 'create database procedures owner procedures'
            sed -i 's|"Sqlite": "[^"]*"|"Postgres": "Host=/run/postgresql;Port=5999;Username=procedures"|' {{Settings}}
            """
        );

        await UpgradeAndGoBackAsync(InstallArchive, before, "The tables are now in the schema");

        await Server.RunAsync("procedures uninstall");
        await ShouldBeRemovedAsync();
    }

    /// <summary>Installs the release with its own installer, and gives it an office in the middle of its work.</summary>
    /// <param name="makeRoom">stops the service, and leaves it without a database</param>
    /// <returns>the administrator's password</returns>
    private async Task<string> InstallReleaseAsync(string makeRoom)
    {
        await Server.RunAsync(
            $"""
            tar -xzf /mnt/old.tar.gz -C /tmp
            /tmp/procedures/install
            {makeRoom}
            zcat /mnt/office.db.gz >/tmp/office.db
            procedures restore /tmp/office.db
            systemctl start procedures
            """
        );
        return await NewPasswordAsync();
    }

    /// <returns>the password that the administrator got meanwhile, which stays</returns>
    private async Task<string> UpgradeAndGoBackAsync(string upgrade, string passwordBefore, string setAside)
    {
        var settingsBefore = await Server.RunAsync($"cat {Settings}");

        var upgraded = await Server.RunAsync(upgrade);

        upgraded.ShouldContain("Backed up to /var/backups/procedures/before-upgrade-");
        upgraded.ShouldContain($"data format: {FormatOfRelease} → {DataFormat.Current}");
        upgraded.ShouldMatch(@"changed \(\d+\): admission, ");
        upgraded.ShouldMatch(@"rules:\n  mới / new \(\d+\): ");
        upgraded.ShouldContain("must be submitted again");
        (await Server.RunAsync("procedures --version")).ShouldContain($"data format {DataFormat.Current}");
        (await SignsInAsync(passwordBefore)).ShouldBeTrue();
        // the installer runs once more, and must keep the way back
        await Server.RunAsync(
            "for folder in /usr/lib /srv; do if [ -e $folder/procedures ]; then $folder/procedures/install; fi; done"
        );
        var passwordAfter = await NewPasswordAsync();
        await Server.RunAsync($"jq '.Backup.Key += \" changed\"' {Settings} >/tmp/edited; cat /tmp/edited >{Settings}");

        var wentBack = await Server.RunAsync("procedures go-back");

        wentBack.ShouldContain("Backed up to /var/backups/procedures/before-going-back-");
        wentBack.ShouldContain(setAside);
        await ShouldRunTheReleaseAsync(passwordAfter);
        (await SignsInAsync(passwordBefore)).ShouldBeFalse();
        (await Server.RunAsync($"cat {Settings}")).ShouldBe(settingsBefore);
        // what was kept is enough to read the work that was undone
        await Server.RunAsync(
            $"""
            key=$(jq -j .Backup.Key {Settings}.2*)
            database_key=$(jq -j .Database.Key {Settings}.2*)
            /opt/procedures.undone/Procedures.Api verify /var/backups/procedures/before-going-back-*.db \
                --contentRoot /etc/procedures "--Backup:Key=$key" "--Database:Key=$database_key"
            """
        );
        return passwordAfter;
    }

    private async Task ShouldRunTheReleaseAsync(string password)
    {
        (await Server.RunAsync("procedures --version")).ShouldContain($"commit {Release}");
        (await SignsInAsync(password)).ShouldBeTrue();
    }

    private async Task ShouldBeRemovedAsync()
    {
        await Server.FailAsync("curl -s http://localhost:5080/health/live");
        (
            await Server.RunAsync(
                "find /opt /usr/local/bin /usr/local/lib /etc/systemd -maxdepth 3 -name 'procedures*'"
            )
        ).ShouldBeEmpty();
        await Server.RunAsync(
            $"ls {Settings} /var/lib/procedures/procedures.db /var/backups/procedures/before-removal-*"
        );
    }

    private async Task<string> NewPasswordAsync() =>
        PasswordIn(await Server.RunAsync("procedures reset-administrator --user-name quantri"));

    private async Task<bool> SignsInAsync(string password)
    {
        var status = await Server.RunAsync(
            $$"""
            curl -s -o /dev/null -w '%{http_code}' http://localhost:5080/api/sign-in \
                -H 'Content-Type: application/json' -d '{"userName":"quantri","password":"{{password}}"}'
            """
        );
        status.ShouldBeOneOf("200", "401");
        return status == "200";
    }

    private static string PasswordIn(string output) => OneTimePassword().Match(output).Groups[1].Value;

    [GeneratedRegex(@"one-time password: (\S+)")]
    private static partial Regex OneTimePassword();
}
