using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

[Trait("group", "server")]
public sealed class FlushedBackupTests
{
    [Fact]
    public async Task A_backup_is_on_the_disk_before_it_gets_its_name_and_the_name_before_the_command_ends()
    {
        using var folder = TemporaryFolder.OnDisk();
        await PreparedDatabases.FillAsync(
            new Dictionary<string, string?> { ["Database:Sqlite"] = folder.File("procedures.db") }
        );
        string[] tracing =
        [
            "-f",
            "-y",
            "--seccomp-bpf",
            "-e",
            "trace=/^(fsync|rename|link)",
            "-o",
            folder.File("calls"),
        ];
        string[] backup =
        [
            "backup",
            folder.File("backups/today.db"),
            "--data",
            folder.Path,
            "--Backup:Key=a key of this test, long enough",
        ];

        await using var program = ChildProcess.Start("strace", [.. tracing, "dotnet", AppProcess.Program, .. backup]);
        await program.WaitForExitAsync();

        program.ExitCode.ShouldBe(0, string.Join('\n', program.Lines));
        var calls = File.ReadLines(folder.File("calls")).Where(call => call.Contains("/backups")).ToArray();
        calls.Length.ShouldBe(3);
        calls[0].ShouldMatch(@"fsync\(.*today\.db\.part>");
        calls[1].ShouldMatch(@"(rename|link).*today\.db\.part");
        calls[2].ShouldMatch(@"fsync\(.*/backups>");
    }
}
