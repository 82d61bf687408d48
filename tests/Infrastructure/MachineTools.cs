namespace Procedures.Tests;

/// <summary>The small programs that only root can install. ./test installs them where it may, and CI has them all.</summary>
public static class MachineTools
{
    public static void SkipWithout(params string[] tools)
    {
        var folders = Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [];
        foreach (var tool in tools)
        {
            var isInstalled = folders.Any(folder => File.Exists(Path.Combine(folder, tool)));
            Assert.SkipUnless(isInstalled, $"{tool} is not installed.");
        }
    }
}
