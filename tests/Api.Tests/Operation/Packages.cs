using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>What <c>./package</c> builds, once for all tests of a run.</summary>
internal static class Packages
{
    private static readonly Lazy<Task<string>> Built = new(() => Bash.RunAsync("./package"));

    public static async Task<string> ArchiveAsync() => Path.Combine(Repository.Root, (await Built.Value).Trim());

    public static async Task<string> DebianAsync() => (await ArchiveAsync()).Replace(".tar.gz", ".deb");

    /// <summary>The archive of an earlier release. It is built from the history of git, and kept for later runs.</summary>
    public static async Task<string> OfReleaseAsync(string commit) =>
        (await Bash.RunAsync($"tools/testing/build-release {commit}")).Trim();
}
