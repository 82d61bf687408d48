using System.Diagnostics;
using System.Text.RegularExpressions;
using Procedures.Tests;

namespace Procedures.Benchmarks.Everything;

/// <summary>Times the commands that the program's help lists. A command without a line here fails the benchmark.</summary>
internal static partial class OperatorCommands
{
    private const string UserName = "operator";

    /// <summary>Commands that are not timed, each with the reason.</summary>
    private static readonly Dictionary<string, string> LeftOut = new()
    {
        ["demo"] = "it is the start of the server",
        ["make-keys"] = "it writes the machine's settings",
        ["set-address"] = "it writes the machine's settings",
        ["copy-backup"] = "it needs another disk",
        ["change-database-key"] = "the demo has no key",
        ["carry-over"] = "it needs an earlier version's restore",
        ["create-administrator"] = "the demo has one",
        ["approve-request"] = "no request waits",
        ["confirm-account"] = "no account waits",
        ["verify"] = "copied cases do not pass it, so the measure \"verify\" times it",
        ["restore"] = "it is an import and \"verify\"",
        ["open-sign-in"] = "it follows a restore",
    };

    /// <returns>what went wrong</returns>
    public static async Task<List<string>> RunAsync(Sides sides, Regex only)
    {
        using var folder = TemporaryFolder.OnDisk();
        var (_, help) = await RunAsync(sides.Measured, ["--help"]);
        var listed = Command().Matches(help.Split("Commands:")[1]).Select(line => line.Groups[1].Value);
        string[] timed = [.. CommandLines(sides.Measured, folder).Select(line => line[0])];
        List<string> faults =
        [
            .. listed.Except([.. timed, .. LeftOut.Keys]).Select(name => $"\"{name}\" is not timed."),
        ];
        foreach (var name in timed.Where(name => only.IsMatch($"command {name}")))
        foreach (var side in sides.Both)
        {
            var line = CommandLines(side, folder).Single(line => line[0] == name);
            var (exitCode, output) = await side.TimeAsync($"command {name}", UserName, () => RunAsync(side, line));
            // "doctor" finds fault with a demo, which has no backup
            if (exitCode == 0 || name == "doctor")
                continue;
            side.Times.Remove(($"command {name}", UserName));
            // an earlier build may lack a command
            if (side.Folder == sides.Measured.Folder)
                faults.Add($"\"{name}\" fails on the {side.Name}: {output}");
        }
        foreach (var (name, reason) in LeftOut.Where(command => only.IsMatch($"command {command.Key}")))
            Console.Error.WriteLine($"\"{name}\" is left out: {reason}.");
        return faults;
    }

    /// <summary>In an order in which each can run.</summary>
    private static string[][] CommandLines(Side side, TemporaryFolder folder)
    {
        var data = $"--{side.Database.Setting}={side.Database.Connection}";
        var key = $"--Backup:Key={Convert.ToBase64String(new byte[32])}";
        var backup = folder.File($"{side.Name}.backup");
        return
        [
            ["check", Path.Combine(side.Folder, "workflows", "admission")],
            ["doctor", data],
            ["check-encryption", data],
            ["changes", side.Folder, data],
            ["backup", backup, data, key],
            ["test-copy", folder.File($"{side.Name}.test"), data],
            ["reset-administrator", "--user-name", "quantri", data],
            ["replace-keys", data],
            ["reindex", data],
            ["set-aside", data],
        ];
    }

    private static async Task<(int ExitCode, string Output)> RunAsync(Side side, string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", ["Procedures.Api.dll", .. arguments])
        {
            WorkingDirectory = side.Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var output = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(),
            process.StandardError.ReadToEndAsync()
        );
        await process.WaitForExitAsync();
        return (process.ExitCode, string.Concat(output));
    }

    [GeneratedRegex("^  ([a-z-]+)", RegexOptions.Multiline)]
    private static partial Regex Command();
}
