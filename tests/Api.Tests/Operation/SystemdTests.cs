using Procedures.Api.Tests.Operation.Failover;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>The real package and its units, in a minimal Debian that boots with systemd.</summary>
[Trait("group", "server")]
public sealed class SystemdTests : IAsyncLifetime
{
    private const string Settings = "/etc/procedures/appsettings.json";
    private const string Backups = "/var/backups/procedures";
    private const string NightlyBackups = $"{Backups}/2*.db";
    private const string IsReady = "curl --fail --silent http://localhost:5080/health/ready";

    // the timer keeps its last run as the time of this file
    private const string MissTwoNights = """
        systemctl stop procedures-backup.timer
        touch --date '2 days ago' /var/lib/systemd/timers/stamp-procedures-backup.timer
        """;

    private readonly TemporaryFolder shared = TemporaryFolder.OnDisk();
    private ThrowAwayRoot? root;

    private ThrowAwayRoot Server => root!;

    public async ValueTask InitializeAsync() => root = await ThrowAwayRoot.BootAsync(shared.Path);

    public async ValueTask DisposeAsync()
    {
        if (root is not null)
            await root.DisposeAsync();
        shared.Dispose();
    }

    [Fact]
    public async Task The_service_survives_a_reboot_and_a_kill_and_the_timer_backs_it_up()
    {
        await InstallAsync();

        // the installer has waited for the host's own notice
        await Server.RunAsync(IsReady);
        await Server.RunAsync("procedures create-administrator --user-name quantri --name Bình");
        (await Server.RunAsync("journalctl --unit procedures")).ShouldContain("Now listening on");
        var inSandbox = $"nsenter --target {await PropertyAsync("procedures", "MainPID")} --mount";
        (await Server.FailAsync($"{inSandbox} touch {Backups}/written")).ShouldContain("Read-only file system");

        await Server.RebootAsync();

        await Server.RunAsync(IsReady);
        (await Server.RunAsync($"ls {Backups}")).ShouldBeEmpty();

        await Server.RunAsync("systemctl kill --signal KILL procedures");

        await Server.UntilAsync("[ $(systemctl show --value --property NRestarts procedures) = 1 ]");
        await Server.UntilAsync(IsReady);

        await Server.RunAsync(
            $"""
            cd {Backups}
            touch --date '40 days ago' old.db before-upgrade-old.db
            touch --date '20 days ago' recent.db
            """
        );
        await OverrideAsync(
            "procedures-backup.timer",
            $"[Timer]\nAccuracySec=1s\nOnCalendar=$(date -u -d '5 seconds' '+%F %T UTC')"
        );
        await Server.RunAsync("systemctl restart procedures-backup.timer");

        await UntilBackedUpAsync();
        await Server.RunAsync($"cd {Backups}; test ! -e old.db; ls before-upgrade-old.db recent.db");
        (await Server.RunAsync("procedures doctor || true")).ShouldMatch("(?s)ok +backup:.*ok +verification");

        await Server.RunAsync("systemctl stop procedures");
        (await PropertyAsync("procedures", "Result")).ShouldBe("success");

        await Server.RunAsync("systemctl start procedures; apt-get purge -y procedures");
        await Server.FailAsync(IsReady);
        (await Server.RunAsync("systemctl list-units --all --no-legend 'procedures*'")).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_missed_backup_waits_for_PostgreSQL_at_boot_and_a_failed_one_is_repeated()
    {
        await InstallAsync();
        await Server.RunAsync(
            $$"""
            cd /
            runuser -u postgres -- psql -c "create user procedures createdb password 'secret'"
            sed -i 's|"Sqlite": "[^"]*"|"Postgres": "Host=127.0.0.1;Username=procedures;Password=secret"|' {{Settings}}
            systemctl restart procedures
            {{MissTwoNights}}
            """
        );
        // as after a power cut, when PostgreSQL first replays its log
        await OverrideAsync("postgresql@.service", "[Service]\nExecStartPre=/bin/sleep 10");

        await Server.RebootAsync();

        await UntilBackedUpAsync();
        (await Server.RunAsync("journalctl --boot --unit procedures-backup")).ShouldNotContain("Failed");
        (
            await Server.RunAsync("grep gssapi /proc/$(systemctl show --value -p MainPID procedures)/maps || true")
        ).ShouldBeEmpty("the host does not load Kerberos");

        await OverrideAsync("procedures-backup.service", "[Service]\nRestartSec=5");
        await Server.RunAsync($"rm {NightlyBackups}; systemctl stop postgresql postgresql@15-main");
        await Server.RunAsync("systemctl start --no-block procedures-backup");
        await Server.UntilAsync("[ $(systemctl show --value --property SubState procedures-backup) = auto-restart ]");
        await Server.RunAsync("systemctl start postgresql");

        await UntilBackedUpAsync();
    }

    [Fact]
    public async Task The_etcd_of_the_failover_recipe_starts_although_its_address_comes_late()
    {
        await File.WriteAllTextAsync(shared.File("etcd"), Recipe.EtcdAlone);
        await File.WriteAllTextAsync(shared.File("procedures.conf"), Recipe.UnitOverride);
        await Server.RunAsync(
            """
            cp /mnt/etcd /etc/default/etcd
            install -D -t /etc/systemd/system/etcd.service.d /mnt/procedures.conf
            """
        );

        await Server.RebootAsync();
        await Server.UntilAsync("journalctl --boot --unit etcd --grep 'cannot assign requested address'");
        await Server.RunAsync("ip address add 10.0.0.1/32 dev lo");

        await Server.UntilAsync("curl --fail --silent http://10.0.0.1:2379/v2/keys");
    }

    private async Task InstallAsync()
    {
        File.Copy(await Packages.DebianAsync(), shared.File("procedures.deb"));
        await Server.RunAsync("apt-get install -y /mnt/procedures.deb");
    }

    /// <param name="lines">the shell expands them</param>
    private Task<string> OverrideAsync(string unit, string lines) =>
        Server.RunAsync(
            $"""
            mkdir -p /etc/systemd/system/{unit}.d
            echo "{lines}" >/etc/systemd/system/{unit}.d/test.conf
            systemctl daemon-reload
            """
        );

    private async Task UntilBackedUpAsync()
    {
        await Server.UntilAsync($"ls {NightlyBackups}");
        await Server.UntilAsync("[ $(systemctl show --value --property ActiveState procedures-backup) = inactive ]");
        await Server.RunAsync($"procedures verify {NightlyBackups}");
    }

    private async Task<string> PropertyAsync(string unit, string name) =>
        (await Server.RunAsync($"systemctl show --value --property {name} {unit}")).Trim();
}
