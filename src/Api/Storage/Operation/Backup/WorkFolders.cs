using Microsoft.Data.Sqlite;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Finds room for the unencrypted copy from which a backup is made. It never goes into the folder of the backups, which may be on another
/// machine. A backup is needed most when the database's disk is full, so there is more than one place.
/// </summary>
internal static class WorkFolders
{
    private const string SharedMemoryFolder = "/dev/shm";

    /// <summary>A copy must leave this much free space, because a running host may need it.</summary>
    private const long SpareBytes = 16 * 1024 * 1024;

    private const int SqliteFull = 13;

    /// <summary>Runs the work with the name of a temporary file. If that file's disk runs full, it runs again in the next place.</summary>
    public static async Task WithFileAsync(IStore store, Func<string, Task> work)
    {
        var (folders, size) = store is SqliteStore sqlite
            ? PlacesFor(sqlite.File)
            : ([Path.GetTempPath(), SharedMemoryFolder], 0);
        foreach (var folder in folders.Where(folder => HasRoom(folder, size)))
        {
            var file = Path.Combine(folder, $"procedures-copy-{Path.GetRandomFileName()}");
            try
            {
                await work(file);
                return;
            }
            catch (SqliteException full) when (full.SqliteErrorCode == SqliteFull)
            {
                // the size of a copy of PostgreSQL is not known in advance, so try the next folder
            }
            finally
            {
                Backups.DeleteSqliteFiles(file);
            }
        }
        var tried = string.Join(", ", folders);
        throw new ConfigurationFaultException(
            $"Không đủ chỗ cho bản chép tạm, chưa mã hóa, của cơ sở dữ liệu ở {tried}. Đề nghị chỉ một thư mục còn chỗ: sudo TMPDIR=THƯ-MỤC procedures backup …",
            $"There is not enough space in {tried} for a temporary, unencrypted copy of the database. "
                + "Specify a folder with more space: sudo TMPDIR=FOLDER procedures backup …"
        );
    }

    private static (string[] Folders, long Size) PlacesFor(string database)
    {
        var databaseFolder = Path.GetDirectoryName(Path.GetFullPath(database))!;
        var size = Backups.FilesOf(database).Where(File.Exists).Sum(file => new FileInfo(file).Length);
        return ([databaseFolder, Path.GetTempPath(), SharedMemoryFolder], size);
    }

    private static bool HasRoom(string folder, long size) =>
        Directory.Exists(folder) && new DriveInfo(folder).AvailableFreeSpace > size + SpareBytes;
}
