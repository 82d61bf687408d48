using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Host.Http;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Operation.Health;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Running;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Runs the commands that an administrator types at the server, with the host's settings. The exit code says whether
/// the command succeeded.
/// </summary>
internal static class Commands
{
    /// <summary>A command reads or writes the whole database, which may take longer than any timeout.</summary>
    public static void RemoveDatabaseTimeout(this IConfiguration configuration)
    {
        const string setting = "Database:Postgres";
        if (configuration[setting] is { Length: > 0 } connection)
            configuration[setting] = PostgresSettings.WithoutTimeout(connection);
    }

    public static async Task<int> RunAsync(
        this IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        await using var progress = ProgressLines.Start(
            services.GetRequiredService<CommandProgress>(),
            errors,
            TimeProvider.System,
            interval: TimeSpan.FromSeconds(10)
        );
        switch (line.Command)
        {
            case CommandList.Backup or CommandList.TestCopy:
                return await BackUpAsync(services, line, output, errors);
            case CommandList.ReplaceKeys:
                return await ReplaceKeysAsync(services, output);
            case CommandList.Reindex:
                return await ReindexAsync(services, output);
            case CommandList.ChangeDatabaseKey:
                return await ChangeDatabaseKeyAsync(services, output);
            case CommandList.Restore:
                return await RestoreAsync(services, line, output);
            case CommandList.OpenSignIn:
                return await OpenSignInAsync(services, line, output, errors);
            case CommandList.CopyBackup:
                return await CopyBackupAsync(services, line, output);
            case CommandList.Verify:
                if (line.File is { } backup)
                    await services.GetRequiredService<Backups>().RestoreAsync(backup);
                await services.OpenExistingStorageAsync();
                var exitCode = await services.VerifyAsync(output);
                if (exitCode == 0)
                    await line.RecordVerifiedBackupAsync(errors);
                return exitCode;
            case CommandList.ApproveRequest:
                await services.OpenExistingStorageAsync();
                return await services.ApproveRequestAsync(line, output, errors);
            case CommandList.ConfirmAccount:
                await services.OpenExistingStorageAsync();
                return await services.ConfirmAccountAsync(line, output, errors);
            case CommandList.Doctor:
                await services.OpenExistingStorageAsync();
                return await services.PrintChecksAsync(output);
            case CommandList.CreateAdministrator:
                await services.PrepareStorageAsync();
                return await services.CreateAdministratorAsync(line, output, errors);
            default:
                await services.OpenExistingStorageAsync();
                return await services.ResetAdministratorAsync(line, output, errors);
        }
    }

    public static Task WriteBilingualAsync(this TextWriter output, string vi, string en) =>
        output.WriteLineAsync(StartFaults.Bilingual(vi, en));

    /// <summary>Prints the refusal, and returns the exit code of a failure.</summary>
    public static async Task<int> FailAsync(this TextWriter errors, Refusal refusal)
    {
        await errors.WriteLineAsync($"{refusal.Sentence.Vi} / {refusal.Sentence.En}");
        return 1;
    }

    private static async Task OpenExistingStorageAsync(this IServiceProvider services)
    {
        await services.RequireStorageAsync();
        await services.PrepareStorageAsync();
    }

    private static async Task<int> BackUpAsync(
        IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        var isTestCopy = line.Command == CommandList.TestCopy;
        var keyNote = await services.GetRequiredService<Backups>().WriteAsync(line.File!, forTests: isTestCopy);
        if (isTestCopy)
        {
            await output.WriteBilingualAsync(
                $"Đã ghi bản để chạy thử, không có hồ sơ hạn chế, vào {line.File}. {keyNote.Vi}",
                $"A test copy without restricted cases was saved to {line.File}. {keyNote.En}"
            );
            await output.WriteLineAsync(HowToSignIn(Path.GetFileName(line.File!)));
            return 0;
        }

        await services.RecordBackupAsync(errors);
        await output.WriteBilingualAsync(
            $"Đã sao lưu vào {line.File}. {keyNote.Vi}",
            $"Backed up to {line.File}. {keyNote.En}"
        );
        if (services.GetRequiredService<DatabaseKey>().IsSet)
            await output.WriteBilingualAsync(
                "Khi khôi phục cần cả Database:Key hiện nay.",
                "You will also need the current Database:Key to restore it."
            );
        return 0;
    }

    private static async Task<int> CopyBackupAsync(IServiceProvider services, CommandLine line, TextWriter output)
    {
        await services.RequireStorageAsync();
        var copies = services.GetRequiredService<BackupCopies>();
        if (line.ValueOf(CommandList.Sha256) is { } hash)
        {
            await copies.ConfirmAsync(line.File!, hash);
            await output.WriteBilingualAsync("Đã ghi nhận bản chép.", "The copy has been recorded.");
            return 0;
        }
        var copy = await copies.CopyAsync(line.File!);
        await output.WriteBilingualAsync($"Đã chép sang {copy}.", $"Copied to {copy}.");
        return 0;
    }

    private static async Task<int> RestoreAsync(IServiceProvider services, CommandLine line, TextWriter output)
    {
        var outcome = await services
            .GetRequiredService<Restoration>()
            .RestoreAsync(line.File!, line.Has(CommandList.Move));
        await output.WriteBilingualAsync("Đã khôi phục; đang kiểm tra từng hồ sơ …", "Restored; verifying all cases …");
        await services.PrepareStorageAsync();
        if (services.GetRequiredService<DatabaseEncryption>() is { IsPending: true } encryption)
            await encryption.ChangeKeyAsync();
        await services.GetRequiredService<RestoreCommands>().FinishAsync(line.File!, outcome);
        var exitCode = await services.VerifyAsync(output);
        var report = RestoreReport.Describe(outcome);
        await output.WriteBilingualAsync(report.Vi, report.En);
        return exitCode;
    }

    private static async Task<int> OpenSignInAsync(
        IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        await services.OpenExistingStorageAsync();
        var accountsToLock = (line.ValueOf(CommandList.Lock) ?? "").Split(
            [',', ' '],
            StringSplitOptions.RemoveEmptyEntries
        );
        if (await services.GetRequiredService<RestoreCommands>().OpenSignInAsync(accountsToLock) is { } refusal)
            return await errors.FailAsync(refusal);
        await output.WriteBilingualAsync("Mọi người đã đăng nhập lại được.", "People can sign in again.");
        return 0;
    }

    private static string HowToSignIn(string copy) =>
        $"""
            Bản này không có mật khẩu và khóa của hệ thống thật.
            Để đăng nhập, trên máy chạy thử đề nghị chạy hai lệnh dưới đây; lệnh sau in mật khẩu dùng một lần của người quản trị.
            The copy has no passwords and no keys of the real installation.
            To sign in, run these on the test machine; the second prints an administrator's one-time password.
              procedures {CommandList.Restore} {copy}
              procedures {CommandList.ResetAdministrator}
            """;

    private static async Task<int> ChangeDatabaseKeyAsync(IServiceProvider services, TextWriter output)
    {
        await services.RequireStorageAsync();
        await services.ClaimStorageAsync();
        services.GetRequiredService<CommandProgress>().Begin("Đang mã hóa", "Encrypting");
        await services.GetRequiredService<DatabaseEncryption>().ChangeKeyAsync();
        await output.WriteBilingualAsync(
            "Đã mã hóa bằng Database:Key. Mất khóa là mất mọi hồ sơ: đề nghị cất khóa ở nơi khác máy chủ này. Bản sao lưu cũ vẫn cần khóa của ngày sao lưu.",
            "The database is encrypted with Database:Key. If you lose the key, you lose every case, "
                + "so keep a copy on another machine. Earlier backups still need the key they were made with."
        );
        return 0;
    }

    private static async Task<int> ReindexAsync(IServiceProvider services, TextWriter output)
    {
        await services.OpenExistingStorageAsync();
        await services.GetRequiredService<SearchIndexer>().ClearAsync();
        await services.GetRequiredService<ReportIndexer>().RestartAsync();
        await output.WriteBilingualAsync(
            "Máy chủ sẽ tự lập lại chỉ mục tìm kiếm và số liệu của các báo cáo.",
            "The host will rebuild the search index and the data of reports automatically."
        );
        return 0;
    }

    private static async Task<int> ReplaceKeysAsync(IServiceProvider services, TextWriter output)
    {
        await services.RequireStorageAsync();
        // a running host would keep using the keys that it has already read
        await services.ClaimStorageAsync();
        await services.PrepareStorageAsync();
        await SignInKeys.ReplaceAsync(services.GetRequiredService<IDatabase>());
        await output.WriteBilingualAsync(
            "Đã thay khóa; mọi người phải đăng nhập lại. Đề nghị khởi động lại mọi máy chủ. Nếu cấu hình có Access:TokenKey, đề nghị đổi cả khóa đó.",
            "The keys have been replaced, and everyone must sign in again. Restart every host. If Access:TokenKey is set, change that too."
        );
        return 0;
    }

    /// <summary>Records the time of the backup. The backup is valid even if this fails.</summary>
    private static async Task RecordBackupAsync(this IServiceProvider services, TextWriter errors)
    {
        try
        {
            await services.GetRequiredService<HealthStore>().RecordAsync(HealthStore.Backup);
        }
        catch (Exception fault) when (DatabaseFaults.IsUnavailable(fault))
        {
            await errors.WriteBilingualAsync(
                $"Bản sao lưu đã xong, nhưng không ghi được giờ sao lưu vào cơ sở dữ liệu. Đề nghị xem đĩa có đầy không. {fault.Message}",
                $"The backup is complete, but its time could not be recorded in the database. Check whether the disk is full. {fault.Message}"
            );
        }
    }
}
