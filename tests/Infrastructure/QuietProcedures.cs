namespace Procedures.Tests;

/// <summary>
/// The shipped procedures but the badges: these ask the cells by themselves, in the background of the demo's first minutes. Who counts commands, kills a launch
/// or compares two hosts leaves them out.
/// </summary>
internal static class QuietProcedures
{
    private static readonly Lazy<TemporaryFolder> Copy = new(() =>
    {
        var shipped = Repository.Workflows;
        var folder = new TemporaryFolder();
        AppDomain.CurrentDomain.ProcessExit += (_, _) => folder.Dispose();
        foreach (
            var file in Directory
                .EnumerateFiles(shipped, "*", SearchOption.AllDirectories)
                .Where(file =>
                    !file.StartsWith(
                        Path.Combine(shipped, "badge") + Path.DirectorySeparatorChar,
                        StringComparison.Ordinal
                    )
                )
        )
        {
            var copy = folder.File(Path.GetRelativePath(shipped, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
        return folder;
    });

    public static bool IsAt(string folder) => Copy.IsValueCreated && folder == Folder;

    /// <summary>For the setting "Workflows".</summary>
    public static string Folder => Copy.Value.Path;
}
