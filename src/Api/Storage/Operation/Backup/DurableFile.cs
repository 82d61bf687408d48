using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Flushes a file to the disk and then renames it, so that a power cut cannot leave an incomplete file under the final
/// name.
/// </summary>
internal static class DurableFile
{
    private const int ReadOnly = 0;

    public static void Move(string from, string to)
    {
        using (var file = File.OpenHandle(from, FileMode.Open, FileAccess.Write))
            RandomAccess.FlushToDisk(file);
        File.Move(from, to);
        FlushFolder(Path.GetDirectoryName(Path.GetFullPath(to))!);
    }

    /// <summary>Flushes the folder, which stores the new name. .NET cannot open a folder, so the C library is used.</summary>
    private static void FlushFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
            return;
        var descriptor = Open(Encoding.UTF8.GetBytes(folder + '\0'), ReadOnly);
        // a folder that may be written but not read is flushed by the system within seconds
        if (descriptor < 0)
            return;
        using var handle = new SafeFileHandle(descriptor, ownsHandle: true);
        RandomAccess.FlushToDisk(handle);
    }

    [DllImport("libc", EntryPoint = "open")]
    private static extern int Open(byte[] path, int flags);
}
