using Procedures.Api.Tests.WholeSystem.Manual;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>The program away from its source, as people get it. Each is built first, which takes minutes.</summary>
[Trait("group", "server")]
public sealed class InstalledTests : IDisposable
{
    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task The_tutorial_installs_a_real_office()
    {
        var tutorial = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "tutorials", "install-for-an-office.md")
        );
        var blocks = tutorial.Split("```bash").Skip(1).Select(rest => rest.Split("```")[0]);
        var script = string.Concat(blocks)
            .Replace("5443", $"{Repository.FreePort()}")
            .Replace(
                "cp procedures/appsettings.json .",
                $"sed s/5080/{Repository.FreePort()}/ procedures/appsettings.json >appsettings.json"
            );
        File.Copy(await Packages.ArchiveAsync(), folder.File("procedures-linux-x64.tar.gz"));

        var output = await Bash.RunAsync("trap 'kill $(jobs -p)' EXIT\n" + script, folder.Path);

        output.ShouldContain("Backup:Key");
        output.ShouldMatch("(?s)ok +backup.*ok +verification");
        output.ShouldContain("quantri");
        File.Exists(folder.File("office/first.backup")).ShouldBeTrue();
    }

    /// <summary>Nothing of this machine is known to the program: no .NET, no home, no path.</summary>
    [Fact]
    public async Task The_package_runs_the_demo_in_an_empty_folder_as_another_user()
    {
        var archive = await Packages.ArchiveAsync();
        await Bash.RunAsync(
            $"""
            tar -xzf "$archive" -C "$folder"
            chmod 755 "$folder"
            mkdir "$folder/office"
            if [ "$(id -u)" = 0 ]; then chown nobody "$folder/office"; fi
            """,
            environment: new Dictionary<string, string?> { ["archive"] = archive, ["folder"] = folder.Path }
        );
        string[] asOtherUser =
            Environment.UserName == "root" ? ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"] : [];
        await RunDemoJourneyAsync(
            [.. asOtherUser, "env", "-i", folder.File("procedures/procedures"), "demo"],
            folder.File("office")
        );
        Directory.GetFileSystemEntries(folder.File("office")).ShouldBe([folder.File("office/data")]);

        var notices = await File.ReadAllTextAsync(folder.File("procedures/THIRD-PARTY-NOTICES.txt"));
        foreach (
            var part in new[]
            {
                "MailKit",
                "Quartz",
                "Microsoft.NETCore.App",
                "@xyflow/react",
                "Elsa Studio",
                "Apache License",
                "PDFsharp",
                "SIL OPEN FONT LICENSE",
            }
        )
            notices.ShouldContain(part);
    }

    [Fact]
    public async Task A_clone_of_a_git_address_runs_the_demo_from_any_folder()
    {
        Directory.CreateDirectory(folder.File("office"));
        // the first command builds the program
        (
            await Bash.RunAsync(
                """
                git clone -q "file://$PWD" "$folder/clone"
                cd "$folder/office"
                ../clone/run verify 2>&1 || true
                """,
                environment: new Dictionary<string, string?> { ["folder"] = folder.Path }
            )
        ).ShouldContain("No Procedures database was found");
        await RunDemoJourneyAsync([folder.File("clone/run")], folder.File("office"));
    }

    private static async Task RunDemoJourneyAsync(string[] program, string office)
    {
        var port = Repository.FreePort();
        await using var demo = ChildProcess.StartGuarded(
            program[0],
            [.. program[1..], "--empty", "--port", $"{port}"],
            office
        );
        await demo.LinesAsync(line => line.Contains("demo:", StringComparison.Ordinal));
        await AdmissionScriptTests.RunScriptAsync($"http://localhost:{port}");
    }
}
