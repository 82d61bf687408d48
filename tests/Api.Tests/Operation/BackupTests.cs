using System.Security.Cryptography;
using Procedures.Api.Tests.Database.Formats;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

/// <summary>The backup, restore and verify commands: under load, after data loss, and without a database.</summary>
[Trait("group", "slow")]
public sealed class BackupTests(PostgresServer postgres) : IDisposable
{
    private const int People = 4;

    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();

    public static IEnumerable<TheoryDataRow<string>> Formats => StoredDatabases.Sample("stress");

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task A_SQLite_file_that_was_lost_is_restored_from_a_backup_made_while_people_worked() =>
        await LoseAndRestoreAsync(
            new Database("Database:Sqlite", folder.File("office/procedures.db")),
            new Database("Database:Sqlite", folder.File("again/procedures.db"))
        );

    [Fact, Trait("needs", "postgres"), Trait("group", "stress")]
    public async Task A_PostgreSQL_database_that_was_lost_comes_back_in_a_new_one_and_in_a_SQLite_file() =>
        await LoseAndRestoreAsync(
            await PostgresAsync(),
            await PostgresAsync(),
            new Database("Database:Sqlite", folder.File("again/procedures.db"))
        );

    /// <summary>The full disk is a small file system that only the backup's process sees. It holds the temporary folder too.</summary>
    [Fact, Trait("group", "server")]
    public async Task A_database_on_a_full_disk_is_backed_up_to_another_disk()
    {
        const string Key = "--Backup:Key=made-up-key-for-a-full-disk-0123456789";
        const string OnFullDisk = """
            mount -t tmpfs -o size=64m full disk && cp office/procedures.db disk/ || exit 9
            cat /dev/zero >disk/filler 2>/dev/null
            TMPDIR=$PWD/disk exec dotnet "$@"
            """;
        var backup = folder.File("other/today.db");
        (await RunAsync("restore", Unpack(Formats.Last().Data), "--data", folder.File("office"))).Code.ShouldBe(0);
        Directory.CreateDirectory(folder.File("disk"));
        string[] command = [AppProcess.Program, "backup", backup, "--data", folder.File("disk"), Key];

        await using var program = ChildProcess.StartGuarded(
            "unshare",
            ["--map-root-user", "--mount", "sh", "-c", OnFullDisk, "sh", .. command],
            folder.Path
        );
        await program.WaitForExitAsync();

        new Answer(program.ExitCode, string.Join('\n', program.Lines)).ShouldSay(0, "Backed up to");
        (await RunAsync("verify", backup, Key)).ShouldSay(0, "everything agrees");
    }

    [Theory, MemberData(nameof(Formats))]
    public async Task A_backup_of_an_earlier_version_is_verified_and_restored_and_stays_as_it_is(string format)
    {
        var backup = Unpack(format);
        var before = SHA256.HashData(await File.ReadAllBytesAsync(backup));
        (await RunAsync("verify", backup)).ShouldSay(0, "everything agrees");
        (await RunAsync("restore", backup, "--data", folder.File("new"))).ShouldSay(0, "everything agrees");
        (await RunAsync("verify", "--data", folder.File("new"))).ShouldSay(0, "everything agrees");
        SHA256.HashData(await File.ReadAllBytesAsync(backup)).ShouldBe(before);
        Directory.GetFiles(Path.GetDirectoryName(backup)!).ShouldBe([backup]);
    }

    [Theory, MemberData(nameof(Formats)), Trait("needs", "postgres")]
    public async Task A_SQLite_file_of_an_earlier_version_moves_to_PostgreSQL(string format)
    {
        var target = await PostgresAsync();
        (await RunAsync("restore", Unpack(format), target.Argument)).ShouldSay(0, "everything agrees");
        await ShouldAcceptWorkAsync(target);
    }

    [Fact]
    public async Task A_missing_or_invalid_database_is_reported_and_no_file_is_created()
    {
        var absent = folder.File("absent/procedures.db");
        var empty = folder.File("empty.db");
        var letter = folder.File("letter.txt");
        await File.WriteAllBytesAsync(empty, []);
        await File.WriteAllTextAsync(letter, new string('x', 5000));
        foreach (var database in (string[])[absent, empty])
        {
            (await RunAsync("verify", $"--Database:Sqlite={database}")).ShouldSay(
                1,
                "No Procedures database was found"
            );
            (await RunAsync("backup", folder.File("backup.db"), $"--Database:Sqlite={database}")).ShouldSay(
                1,
                "No Procedures database was found"
            );
            (await RunAsync("verify", database)).ShouldSay(
                1,
                database == absent ? $"The file {absent} does not exist" : "is not a Procedures backup"
            );
        }
        (await RunAsync("verify", letter)).ShouldSay(1, "is not a Procedures backup");
        Directory.GetFileSystemEntries(folder.Path).ShouldBe([empty, letter], ignoreOrder: true);
        new FileInfo(empty).Length.ShouldBe(0);
        (await RunAsync("restore", letter, "--data", folder.File("new"))).ShouldSay(1, "is not a Procedures backup");
        File.Exists(folder.File("new/procedures.db")).ShouldBeFalse();
    }

    /// <summary>The host was killed: its last steps stand in the log beside the file.</summary>
    [Fact, Trait("group", "stress")]
    public async Task A_SQLite_file_that_was_put_aside_after_a_power_cut_is_restored_with_its_last_steps()
    {
        var office = new Database("Database:Sqlite", folder.File("procedures.db"));
        string user,
            @case;
        await using (var app = await StartAsync(office))
        {
            using var http = app.Client();
            var officials = new Officials(http);
            var account = (await officials.AccountsAsync())[0];
            user = account.Text("userName");
            @case = (
                await (
                    await officials.SendAsync(
                        Officials.Opening(
                            user,
                            "admission",
                            account.GetProperty("organisation").GetProperty("id").GetInt32(),
                            "Người xin vào Đảng 100"
                        )
                    )
                ).JsonAsync()
            ).Text("id");
            await app.KillAsync();
        }
        new FileInfo(office.Value + "-wal").Length.ShouldBeGreaterThan(0);
        var target = new Database("Database:Sqlite", folder.File("again/procedures.db"));
        (await RunAsync("restore", office.Value, target.Argument)).ShouldSay(0, "everything agrees");
        await using var again = await RestartAsync(target);
        await ShouldAcceptWorkAsync(new Officials(again.Http), user, @case);
    }

    [Fact]
    public async Task Backup_and_restore_never_overwrite_existing_files()
    {
        var office = folder.File("office");
        (
            await RunAsync(
                "create-administrator",
                "--user-name",
                "quantri",
                "--name",
                "Trần Thị Bình",
                "--data",
                office
            )
        ).ShouldSay(0, "quantri");
        (await RunAsync("backup", folder.File("one.db"), "--data", office)).ShouldSay(0, "Backed up");
        (await RunAsync("backup", folder.File("one.db"), "--data", office)).ShouldSay(1, "one.db already exists");
        (await RunAsync("restore", folder.File("one.db"), "--data", office)).ShouldSay(1, "A database already exists");
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(folder.File("one.db")).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        Directory.GetFiles(folder.Path).ShouldBe([folder.File("one.db")]);
    }

    [Fact]
    public async Task An_encrypted_backup_needs_its_key_and_the_command_warns_about_losing_or_changing_it()
    {
        const string key = "--Backup:Key=khoa-cua-nam-2026-0123456789",
            next = "--Backup:Key=khoa-cua-nam-2027-0123456789";
        var office = folder.File("office");
        var backup = folder.File("kept/one.db");
        var later = folder.File("kept/two.db");
        (
            await RunAsync(
                "create-administrator",
                "--user-name",
                "quantri",
                "--name",
                "Trần Thị Bình",
                "--data",
                office
            )
        ).ShouldSay(0, "quantri");
        (await RunAsync("backup", folder.File("plain.db"), "--data", office)).ShouldSay(0, "It is not encrypted");
        (await RunAsync("backup", backup, "--data", office, key)).ShouldSay(0, "cannot be restored without the key");
        (await File.ReadAllBytesAsync(folder.File("plain.db"))).AsSpan().IndexOf("quantri"u8).ShouldBeGreaterThan(0);
        (await File.ReadAllBytesAsync(backup)).AsSpan().IndexOf("quantri"u8).ShouldBe(-1);
        (await RunAsync("backup", later, "--data", office, next)).ShouldSay(
            0,
            "1 other file in this folder needs an earlier key"
        );

        (await RunAsync("verify", backup)).ShouldSay(1, "is encrypted");
        (await RunAsync("restore", backup, "--data", folder.File("new"), next)).ShouldSay(
            1,
            "cannot be read with the current Backup:Key"
        );
        File.Exists(folder.File("new/procedures.db")).ShouldBeFalse();
        (await RunAsync("verify", backup, key)).ShouldSay(0, "everything agrees");
        (await RunAsync("restore", backup, "--data", folder.File("new"), key)).ShouldSay(0, "everything agrees");
        (await RunAsync("backup", folder.File("short.db"), "--data", office, "--Backup:Key=ngắn")).ShouldSay(
            1,
            "Backup:Key"
        );
        Directory.GetFiles(folder.File("kept")).ShouldBe([backup, later], ignoreOrder: true);
    }

    private async Task LoseAndRestoreAsync(Database office, params Database[] targets)
    {
        var backup = folder.File("backup.db");
        string @case,
            user;
        string before;
        await using (var app = await StartAsync(office))
        {
            using var http = app.Client();
            var officials = new Officials(http);
            var accounts = await officials.AccountsAsync();
            (user, var cell) = (
                accounts[0].Text("userName"),
                accounts[0].GetProperty("organisation").GetProperty("id").GetInt32()
            );
            @case = (
                await (
                    await officials.SendAsync(Officials.Opening(user, "admission", cell, "Người xin vào Đảng 100"))
                ).JsonAsync()
            ).Text("id");
            await (await officials.SendAsync((await officials.NextAsync(user, @case))!)).JsonAsync();
            before = await HistoryAsync(officials, user, @case);

            using var stop = new CancellationTokenSource();
            var steps = 0;
            var work = Enumerable
                .Range(1, People)
                .Select(async person =>
                {
                    for (var number = 0; !stop.IsCancellationRequested; number++)
                    {
                        var opened = (
                            await (
                                await officials.SendAsync(
                                    Officials.Opening(
                                        user,
                                        "admission",
                                        cell,
                                        $"Người xin vào Đảng {person}{number:000}"
                                    )
                                )
                            ).JsonAsync()
                        ).Text("id");
                        await (await officials.SendAsync((await officials.NextAsync(user, opened))!)).JsonAsync();
                        Interlocked.Increment(ref steps);
                    }
                })
                .ToArray();
            (await RunBesideAsync("backup", backup, office.Argument)).ShouldSay(0, "Backed up");
            await stop.CancelAsync();
            await Task.WhenAll(work);
            steps.ShouldBeGreaterThan(People);
            (await RunAsync("verify", backup)).ShouldSay(0, "everything agrees");
            await app.KillAsync();
        }
        foreach (var target in targets)
        {
            (await RunAsync("restore", backup, target.Argument)).ShouldSay(0, "everything agrees");
            await using var restored = await RestartAsync(target);
            var officials = new Officials(restored.Http);
            (await HistoryAsync(officials, user, @case)).ShouldBe(before);
            await ShouldAcceptWorkAsync(officials, user, @case);
        }
    }

    private static async Task ShouldAcceptWorkAsync(Database database)
    {
        await using var host = await RestartAsync(database);
        var officials = new Officials(host.Http);
        var account = (await officials.AccountsAsync())[0];
        var opened = await (
            await officials.SendAsync(
                Officials.Opening(
                    account.Text("userName"),
                    "admission",
                    account.GetProperty("organisation").GetProperty("id").GetInt32(),
                    "Người xin vào Đảng 999"
                )
            )
        ).JsonAsync();
        await ShouldAcceptWorkAsync(officials, account.Text("userName"), opened.Text("id"));
    }

    private static async Task ShouldAcceptWorkAsync(Officials officials, string user, string @case) =>
        await (await officials.SendAsync((await officials.NextAsync(user, @case))!)).JsonAsync();

    private static async Task<string> HistoryAsync(Officials officials, string user, string @case) =>
        (await officials.GetAsync(user, $"/api/cases/{@case}/history")).GetRawText();

    private static async Task<AppProcess> StartAsync(Database database)
    {
        var settings = new Dictionary<string, string?>
        {
            [database.Setting] = database.Value,
            ["Demo:Enabled"] = "true",
            ["Clock:Start"] = "2026-01-05T08:00",
        };
        await PreparedDatabases.FillAsync(settings);
        return await AppProcess.StartAsync(settings);
    }

    /// <summary>A host that nobody kills needs no process of its own.</summary>
    private static Task<FaultHost> RestartAsync(Database database) =>
        FaultHost.StartAsync(
            new Dictionary<string, string?>
            {
                [database.Setting] = database.Value,
                ["Workflows"] = Repository.Workflows,
            }
        );

    private async Task<Database> PostgresAsync() => new("Database:Postgres", await postgres.NewDatabaseAsync());

    private string Unpack(string format)
    {
        Directory.CreateDirectory(folder.File("kept"));
        StoredDatabases.Unpack(format, StoredDatabases.Sqlite, folder.File("kept/backup.db"));
        return folder.File("kept/backup.db");
    }

    private static async Task<Answer> RunAsync(params string[] line)
    {
        var (code, output) = await InProcess.RunAsync(line);
        return new(code, output);
    }

    /// <summary>In a process of its own, beside a host that works.</summary>
    private async Task<Answer> RunBesideAsync(params string[] line)
    {
        await using var program = ChildProcess.StartGuarded("dotnet", [AppProcess.Program, .. line], folder.Path);
        await program.WaitForExitAsync();
        return new(program.ExitCode, string.Join('\n', program.Lines));
    }

    private sealed record Database(string Setting, string Value)
    {
        public string Argument => $"--{Setting}={Value}";
    }

    private sealed record Answer(int Code, string Output)
    {
        public void ShouldSay(int code, string words)
        {
            Code.ShouldBe(code, Output);
            Output.ShouldContain(words);
            Output.ShouldNotContain("   at ");
        }
    }
}
