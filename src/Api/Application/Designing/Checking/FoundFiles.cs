namespace Procedures.Api.Application.Designing.Checking;

/// <summary>The procedure files and scenario files that a path selects.</summary>
internal sealed record FoundFiles(string[] Procedures, string[] Scenarios)
{
    private static readonly EnumerationOptions Recursive = new() { RecurseSubdirectories = true };

    /// <summary>
    /// A procedure's file also selects its scenarios. A scenario also selects the procedure in its parent folder.
    /// </summary>
    public static FoundFiles FromPath(string path)
    {
        var isFolder = Directory.Exists(path);
        var folder = isFolder ? path : Path.GetDirectoryName(path)!;
        string[] files = isFolder ? JsonFilesIn(path) : [path];
        if (IsScenarioFolder(folder))
        {
            var above = Path.Combine(Path.GetDirectoryName(folder)!, ProcedureFile.DefaultFileName);
            return new(File.Exists(above) ? [above] : [], files);
        }
        if (isFolder)
            return new([.. files.Where(IsProcedure)], [.. files.Where(IsInScenarioFolder)]);
        if (Path.GetFileName(path) == ProcedureFile.DefaultFileName)
            return new(files, JsonFilesIn(Path.Combine(folder, ScenarioFile.Folder)));
        return !IsProcedure(path) && Mentions(path, "cases") ? new([], files) : new(files, []);
    }

    public static string[] JsonFilesIn(string folder) =>
        Directory.Exists(folder)
            ? [.. Directory.GetFiles(folder, "*.json", Recursive).Order(StringComparer.Ordinal)]
            : [];

    private static bool IsScenarioFolder(string? folder) => Path.GetFileName(folder) == ScenarioFile.Folder;

    private static bool IsInScenarioFolder(string file) => IsScenarioFolder(Path.GetDirectoryName(file));

    /// <summary>Looks at the text, so that a file with a syntax error is found too.</summary>
    private static bool IsProcedure(string file)
    {
        if (IsInScenarioFolder(file) || file.EndsWith(".schema.json", StringComparison.Ordinal))
            return false;
        return Path.GetFileName(file) == ProcedureFile.DefaultFileName || Mentions(file, "activities");
    }

    private static bool Mentions(string file, string property) =>
        File.ReadAllText(file).Contains($"\"{property}\"", StringComparison.OrdinalIgnoreCase);
}
