namespace Procedures.Tests;

/// <summary>
/// The shipped procedures without the badge procedure, which opens cases automatically in the demo's first minutes. For
/// tests that count commands, kill a launch or compare two hosts.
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
