namespace Procedures.Api.Application.Designing.Checking;

/// <summary>The procedure files and scenario files that a path selects.</summary>
internal sealed record FoundFiles(string[] Procedures, string[] Scenarios)
{
    private static readonly EnumerationOptions AllBelow = new() { RecurseSubdirectories = true };

    /// <summary>
    /// A procedure's file also selects its scenarios. A scenario also selects the procedure in its parent folder.
    /// </summary>
    public static FoundFiles FromPath(string path)
    {
        var isFolder = Directory.Exists(path);
        var folder = isFolder ? path : Path.GetDirectoryName(path)!;
        string[] files = isFolder ? JsonFilesIn(path) : [path];
        if (IsForScenarios(folder))
        {
            var above = Path.Combine(Path.GetDirectoryName(folder)!, ProcedureFile.UsualName);
            return new(File.Exists(above) ? [above] : [], files);
        }
        if (isFolder)
            return new([.. files.Where(IsProcedure)], [.. files.Where(IsAmongScenarios)]);
        if (Path.GetFileName(path) == ProcedureFile.UsualName)
            return new(files, JsonFilesIn(Path.Combine(folder, ScenarioFile.Folder)));
        return !IsProcedure(path) && Mentions(path, "cases") ? new([], files) : new(files, []);
    }

    public static string[] JsonFilesIn(string folder) =>
        Directory.Exists(folder)
            ? [.. Directory.GetFiles(folder, "*.json", AllBelow).Order(StringComparer.Ordinal)]
            : [];

    private static bool IsForScenarios(string? folder) => Path.GetFileName(folder) == ScenarioFile.Folder;

    private static bool IsAmongScenarios(string file) => IsForScenarios(Path.GetDirectoryName(file));

    /// <summary>Looks at the text, so that a file with a syntax error is found too.</summary>
    private static bool IsProcedure(string file)
    {
        if (IsAmongScenarios(file) || file.EndsWith(".schema.json", StringComparison.Ordinal))
            return false;
        return Path.GetFileName(file) == ProcedureFile.UsualName || Mentions(file, "activities");
    }

    private static bool Mentions(string file, string property) =>
        File.ReadAllText(file).Contains($"\"{property}\"", StringComparison.OrdinalIgnoreCase);
}
