namespace Procedures.Tests;

/// <summary>A new folder that is deleted on disposal. It is in memory if the machine has room.</summary>
public sealed class TemporaryFolder : IDisposable
{
    private const string Memory = "/dev/shm";
    private const long RoomNeeded = 2L << 30;

    private static readonly bool HasRoomInMemory =
        Directory.Exists(Memory) && new DriveInfo(Memory).AvailableFreeSpace >= RoomNeeded;

    public TemporaryFolder()
        : this(HasRoomInMemory ? Memory : System.IO.Path.GetTempPath()) { }

    private TemporaryFolder(string parent)
    {
        Path = System.IO.Path.Combine(parent, $"procedures-{Guid.NewGuid():N}");
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(Path);
        else
            Directory.CreateDirectory(Path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public string Path { get; }

    /// <summary>For tests of durability, for programs that are run from it, and for what is large.</summary>
    public static TemporaryFolder OnDisk() => new(System.IO.Path.GetTempPath());

    public string File(string name) => System.IO.Path.Combine(Path, name);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
