using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>
/// What the package and its scripts do to the server, in a throw-away root. A small script stands in for the program, so nothing is compiled.
/// </summary>
[Trait("group", "server")]
public sealed class InstallerTests : IAsyncLifetime
{
    private const string Service = "procedures.service";
    private const string Timer = "procedures-backup.timer";
    private const string NotStarted = "The service is disabled, so it was not started";

    private const string StandIn = """
        #!/bin/sh
        case $1 in
            --help) echo --version ;;
            --version) echo "Procedures @VERSION@, commit unknown, data format 1" ;;
            backup) echo data >"$2" ;;
            changes) echo "@VERSION@ compares itself with $2" ;;
            set-aside | restore | carry-over | check-encryption | make-keys | set-address) ;;
            *) exec node -e 'http.createServer((request, answer) => answer.end()).listen(5080, "localhost")' "$0" ;;
        esac
        """;

    private readonly TemporaryFolder shared = TemporaryFolder.OnDisk();
    private ThrowAwayRoot? root;

    private ThrowAwayRoot Server => root!;

    public async ValueTask InitializeAsync()
    {
        root = await ThrowAwayRoot.StartAsync(shared.Path);
        await Bash.RunAsync(
            """
            for version in 1 2; do
                folder=$shared/$version
                mkdir -p "$folder"/{program,docs}
                cp tools/package/* CHANGELOG.md "$folder/"
                touch "$folder/THIRD-PARTY-NOTICES.txt"
                echo "${program//@VERSION@/$version}" >"$folder/program/Procedures.Api"
                chmod 755 "$folder/program/Procedures.Api"
                tools/debian/build "$folder" $version all "$shared/$version.deb"
            done
            """,
            environment: new Dictionary<string, string?> { ["shared"] = shared.Path, ["program"] = StandIn }
        );
        await Server.RunAsync("dpkg --install /mnt/1.deb");
    }

    public async ValueTask DisposeAsync()
    {
        if (root is not null)
            await root.DisposeAsync();
        shared.Dispose();
    }

    [Fact]
    public async Task A_new_installation_runs_has_trusted_authorities_and_backs_up_at_night_in_Vietnam()
    {
        (await StateAsync()).ShouldBe("running enabled enabled");
        (await Server.RunAsync("dpkg-query --show --showformat '${Depends}' procedures")).ShouldContain(
            "ca-certificates"
        );
        await Server.RunAsync("systemd-analyze verify /etc/systemd/system/procedures*");

        foreach (var zoneOfServer in new[] { "UTC", "Asia/Ho_Chi_Minh", "America/New_York" })
        {
            var hourInVietnam = await Server.RunAsync(
                $"""
                schedule=$(sed -n 's/^OnCalendar=//p' /etc/systemd/system/{Timer})
                next=$(TZ={zoneOfServer} systemd-analyze calendar "$schedule" | grep -o '[0-9-]* [0-9:]* UTC$' | tail -1)
                TZ=Asia/Ho_Chi_Minh date --date "$next" +%R
                """
            );
            hourInVietnam.Trim().ShouldBe("01:30", zoneOfServer);
        }
    }

    [Fact]
    public async Task An_unknown_argument_installs_nothing()
    {
        (await Server.RunAsync("sh /mnt/2/install --help 2>&1 || true")).ShouldContain("usage");

        (await Server.RunAsync("procedures --version")).ShouldContain("Procedures 1,");
    }

    [Fact]
    public async Task A_preview_runs_the_new_program_and_changes_nothing()
    {
        (await Server.RunAsync("sh /mnt/2/install --preview")).ShouldContain("2 compares itself with /opt/procedures");

        (await Server.RunAsync("ls -d /opt/procedures*")).Trim().ShouldBe("/opt/procedures");
        (await Server.RunAsync("procedures --version")).ShouldContain("Procedures 1,");
        (await StateAsync()).ShouldBe("running enabled enabled");
    }

    [Theory]
    [InlineData("true", "running enabled enabled")]
    [InlineData("systemctl stop procedures", "running enabled enabled")]
    [InlineData($"systemctl.real --root / disable {Timer}", "running enabled disabled")]
    [InlineData($"systemctl.real --root / disable {Service}", "running disabled enabled")]
    [InlineData($"systemctl disable --now {Service} {Timer}", "stopped disabled disabled")]
    [InlineData($"systemctl stop procedures; ln -sf /dev/null /etc/systemd/system/{Service}", "stopped masked enabled")]
    public async Task Upgrading_and_going_back_leave_alone_what_the_operator_has_disabled(string choice, string state)
    {
        await Server.RunAsync(choice);

        var upgraded = await Server.RunAsync("dpkg --install /mnt/2.deb");

        (await Server.RunAsync("procedures --version")).ShouldStartWith("Procedures 2,");
        (await StateAsync()).ShouldBe(state);
        upgraded.Contains(NotStarted).ShouldBe(state.StartsWith("stopped", StringComparison.Ordinal));

        await Server.RunAsync("procedures go-back");

        (await Server.RunAsync("procedures --version")).ShouldStartWith("Procedures 1,");
        (await StateAsync()).ShouldBe(state);
    }

    [Fact]
    public async Task An_installation_after_a_removal_is_enabled_again()
    {
        await Server.RunAsync("dpkg --remove procedures; dpkg --install /mnt/2.deb");

        (await StateAsync()).ShouldBe("running enabled enabled");
    }

    [Theory]
    [InlineData("cp /usr/bin/systemctl.real /usr/bin/systemctl", "enabled enabled")]
    [InlineData("rm /usr/bin/systemctl", "disabled disabled")]
    public async Task Without_a_running_systemd_it_installs_and_says_how_to_start(string endSystemd, string units)
    {
        const string answers = "curl --silent http://localhost:5080";
        await Server.RunAsync($"dpkg --purge procedures; {endSystemd}");

        var installed = await Server.RunAsync("dpkg --install /mnt/1.deb");

        installed.ShouldContain("makes no nightly backups. To start it: sudo procedures serve");
        var enabled = await Server.RunAsync($"systemctl.real --root / is-enabled {Service} {Timer} | xargs || true");
        enabled.Trim().ShouldBe(units);

        var host = (await Server.RunAsync("procedures serve &>/dev/null & echo $!")).Trim();
        await Server.UntilAsync(answers);
        (await Server.RunAsync($"stat --format %U /proc/{host}")).Trim().ShouldBe("procedures");
        (await Server.FailAsync("sh /mnt/2/install")).ShouldContain("The program is running");
        (await Server.FailAsync("procedures uninstall")).ShouldContain("The program is running");
        (await Server.RunAsync("ls -d /opt/procedures*")).Trim().ShouldBe("/opt/procedures");
        await Server.RunAsync($"kill {host}");
        await Server.UntilAsync($"! {answers}");

        await Server.RunAsync("dpkg --install /mnt/2.deb");
        (await Server.RunAsync("procedures --version")).ShouldStartWith("Procedures 2,");
        await Server.RunAsync("procedures go-back");
        (await Server.RunAsync("procedures --version")).ShouldStartWith("Procedures 1,");
        await Server.RunAsync("dpkg --remove procedures");
        (await Server.RunAsync("find /opt /etc/systemd -maxdepth 3 -name 'procedures*'")).ShouldBeEmpty();
    }

    /// <summary>Whether the service runs, whether it is enabled, and whether the backup's timer is.</summary>
    private async Task<string> StateAsync()
    {
        var lines = await Server.RunAsync(
            $"""
            if systemctl is-active --quiet procedures; then echo running; else echo stopped; fi
            systemctl.real --root / is-enabled {Service} {Timer} || true
            """
        );
        return lines.Trim().Replace('\n', ' ');
    }
}
