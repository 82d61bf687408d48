using System.Diagnostics;

namespace Procedures.Tests;

/// <summary>Runs a script to its end, however long it takes, and returns what it printed. It throws with everything when a command of it fails.</summary>
public static class Bash
{
    public static async Task<string> RunAsync(
        string script,
        string? folder = null,
        IReadOnlyDictionary<string, string?>? environment = null
    )
    {
        var start = new ProcessStartInfo("bash", ["-c", "set -euo pipefail\n" + script])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = folder ?? Repository.Root,
        };
        foreach (var (name, value) in environment ?? new Dictionary<string, string?>())
            start.Environment[name] = value;
        using var bash = Process.Start(start)!;
        var output = bash.StandardOutput.ReadToEndAsync();
        var errors = bash.StandardError.ReadToEndAsync();
        await bash.WaitForExitAsync();
        return bash.ExitCode == 0
            ? await output
            : throw new InvalidOperationException(
                $"The script ended with {bash.ExitCode}:\n{await output}{await errors}"
            );
    }
}
