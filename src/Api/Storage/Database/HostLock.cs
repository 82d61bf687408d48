namespace Procedures.Api.Storage.Database;

/// <summary>
/// Ensures that only one host uses a SQLite file. Two hosts would each cache their own register and give out numbers twice. It locks a file
/// beside the database. The operating system releases the lock however the program ends, so a power cut needs no clean-up.
/// </summary>
internal static class HostLock
{
    // the error codes for "locked by another process" on Linux, macOS and Windows
    private static readonly int[] Held = [11, 35, unchecked((int)0x80070020)];

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long to wait for the lock. A process that was just killed may still hold it.</summary>
    private static readonly TimeSpan Leaving = TimeSpan.FromSeconds(3);

    public static async Task<FileStream> TakeAsync(string database, CancellationToken cancel)
    {
        var full = Path.GetFullPath(database);
        for (var waited = TimeSpan.Zero; ; waited += Pause)
        {
            try
            {
                return Take(full);
            }
            catch (ConfigurationFaultException refused)
                when (refused.InnerException is IOException held && Held.Contains(held.HResult) && waited < Leaving)
            {
                await Task.Delay(Pause, cancel);
            }
        }
    }

    private static FileStream Take(string full)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(full)!);
            return new FileStream(full + ".lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException held) when (Held.Contains(held.HResult))
        {
            throw new ConfigurationFaultException(
                $"Database:Sqlite: một máy chủ khác đang chạy trên {full}. Đề nghị dừng máy chủ đó trước, hoặc dùng PostgreSQL nếu cần nhiều máy chủ.",
                $"Database:Sqlite: another host works on {full}. Stop it first; several hosts need PostgreSQL.",
                held
            );
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationFaultException(
                $"Database:Sqlite: không ghi được vào thư mục của {full}. Đề nghị ghi tên tệp trong thư mục mà người dùng này ghi được. {refused.Message}",
                $"Database:Sqlite: the folder of {full} cannot be written to. Name a file in a folder that this user may write to. {refused.Message}",
                refused
            );
        }
    }
}
