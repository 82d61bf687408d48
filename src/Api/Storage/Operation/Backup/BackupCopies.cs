using System.Diagnostics;
using System.Security.Cryptography;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Health;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Copies backups to a place that survives the loss of this server's disk, and records the copy for the health checks.
/// </summary>
public sealed class BackupCopies(
    IDatabase database,
    HealthStore health,
    IConfiguration configuration,
    TimeProvider time
)
{
    private const string Setting = "Backup:CopyTo";

    /// <summary>Only files with the name of a nightly backup are ever deleted.</summary>
    private const string NightlyNames = "????-??-??-????*.db";

    private static readonly TimeSpan RetentionPeriod = TimeSpan.FromDays(30);

    /// <returns>the path of the copy</returns>
    public async Task<string> CopyAsync(string file)
    {
        var folder = await RequireCopyFolderAsync(file);
        var copy = Path.Combine(folder, Path.GetFileName(file));
        try
        {
            if (!File.Exists(copy))
            {
                await Backups.CopyFileAsync(file, copy + ".part", default);
                DurableFile.Move(copy + ".part", copy);
            }
            await ConfirmAsync(file, await HashOfAsync(copy));
            foreach (var old in new DirectoryInfo(folder).GetFiles(NightlyNames))
                if (time.GetUtcNow() - old.LastWriteTimeUtc > RetentionPeriod)
                    old.Delete();
            return copy;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationFaultException(
                $"{Setting}: không chép được vào {folder}: {failure.Message}",
                $"{Setting}: nothing can be copied to {folder}: {failure.Message}",
                failure
            );
        }
    }

    /// <summary>Records a copy, also one that another tool has made.</summary>
    /// <param name="sha256">the hash of the copy, in hexadecimal digits</param>
    public async Task ConfirmAsync(string file, string sha256)
    {
        RequireFile(file);
        if (!sha256.Equals(await HashOfAsync(file), StringComparison.OrdinalIgnoreCase))
            throw new ConfigurationFaultException(
                $"Bản chép khác với {file}. Đề nghị xóa bản chép rồi chép lại.",
                $"The copy differs from {file}. Delete the copy, and make it again."
            );
        await health.RecordAsync(HealthStore.Copy);
    }

    /// <summary>
    /// Returns the folder for copies, which must be on another disk. If a network share is not mounted, its path is an
    /// ordinary folder on the server's own disk.
    /// </summary>
    private async Task<string> RequireCopyFolderAsync(string file)
    {
        RequireFile(file);
        if (configuration[Setting] is not { Length: > 0 } folder || !Directory.Exists(folder))
            throw new ConfigurationFaultException(
                $"{Setting}: đề nghị ghi một thư mục có sẵn, nằm ở máy khác hoặc ổ đĩa khác.",
                $"{Setting}: name an existing folder on another machine or disk."
            );
        var disk = await DiskOfAsync(folder);
        var dataDisk = await DiskOfAsync(database is SqliteStore sqlite ? sqlite.File : file);
        if (disk == dataDisk || disk is "tmpfs" or "ramfs")
            throw new ConfigurationFaultException(
                $"{Setting}: {folder} không nằm ở ổ đĩa khác với dữ liệu. Đề nghị xem thư mục đó đã được gắn (mount) chưa.",
                $"{Setting}: {folder} is not on another disk than the data. Check that it is mounted."
            );
        return folder;
    }

    /// <summary>The device or share that holds a path. .NET does not provide this.</summary>
    private static async Task<string> DiskOfAsync(string path)
    {
        var start = new ProcessStartInfo("df", ["-P", Path.GetFullPath(path)]) { RedirectStandardOutput = true };
        using var df = Process.Start(start)!;
        var lines = await df.StandardOutput.ReadToEndAsync();
        await df.WaitForExitAsync();
        return lines.TrimEnd().Split('\n')[^1].Split(' ')[0];
    }

    private static void RequireFile(string file)
    {
        if (!File.Exists(file))
            throw new ConfigurationFaultException($"Không có tệp {file}.", $"The file {file} does not exist.");
    }

    private static async Task<string> HashOfAsync(string file)
    {
        await using var content = File.OpenRead(file);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(content));
    }
}
