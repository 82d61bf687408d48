using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>A copy of this machine, in which a test may install as root. A script stands in for systemd.</summary>
internal sealed class ThrowAwayRoot(ChildProcess keeper, string firstProcess) : IAsyncDisposable
{
    /// <param name="shared">a folder that the copy sees as /mnt</param>
    public static async Task<ThrowAwayRoot> StartAsync(string shared)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "Only root can make a throw-away root.");
        var keeper = ChildProcess.Start(Path.Combine(Repository.Root, "tools", "testing", "throw-away-root"), [shared]);
        var ready = await keeper.LinesAsync(line => line.StartsWith("ready ", StringComparison.Ordinal));
        return new(keeper, ready[0].Split(' ')[1]);
    }

    /// <summary>Returns both outputs, and throws when a command fails. The first line keeps the script off the real machine.</summary>
    public Task<string> RunAsync(string script) =>
        Bash.RunAsync(
            """
            nsenter --target "$first" --mount --pid --net --root --wd \
                env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
                bash -euo pipefail -c "$script" </dev/null 2>&1
            """,
            environment: new Dictionary<string, string?>
            {
                ["first"] = firstProcess,
                ["script"] = $"test -e /.throw-away\n{script}",
            }
        );

    /// <summary>Runs one command that must fail, and returns what it has said.</summary>
    public Task<string> FailAsync(string command) => RunAsync($"if {command}; then exit 1; fi");

    public async ValueTask DisposeAsync()
    {
        await keeper.StopAsync();
        await keeper.DisposeAsync();
    }
}
