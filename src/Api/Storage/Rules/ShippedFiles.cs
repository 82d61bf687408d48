using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.Database;
using Procedures.Deadlines;
using Procedures.Overrides;
using Procedures.Publishing;

namespace Procedures.Api.Storage.Rules;

/// <summary>The rules, competence, templates and calendars that come with the program. The office's entries override them.</summary>
/// <param name="Folder">the folder "workflows" beside the program</param>
/// <param name="Province">the province whose rule values override the country's</param>
public sealed record ShippedFiles(string Folder, string? Province)
{
    private static readonly string[] Folders = ["rules", "regulations", "templates", "posts", "mails"];

    /// <summary>What an office may override, and the regulations that papers cite.</summary>
    public Shipped Shipped { get; } =
        new(
            Folders
                .Select(name => Path.Combine(Folder, name))
                .Where(Directory.Exists)
                .SelectMany(Directory.EnumerateFiles)
                .ToDictionary(
                    file => $"{Path.GetFileName(Path.GetDirectoryName(file))}/{Path.GetFileName(file)}",
                    File.ReadAllText
                )
        );

    /// <summary>Why releases have changed each procedure, by its folder.</summary>
    public ILookup<string, ReleaseNote> Notes { get; } =
        (
            from file in Directory.EnumerateFiles(Folder, ReleaseNote.FileName, SearchOption.AllDirectories)
            from note in ReadNotes(file)
            select (Procedure: Path.GetFileName(Path.GetDirectoryName(file)), Note: note)
        ).ToLookup(found => found.Procedure, found => found.Note);

    public WorkingCalendar Calendar { get; } = WorkingCalendar.Load(CalendarsIn(Folder));

    /// <summary>Changes whenever a calendar file does.</summary>
    public string CalendarDigest { get; } =
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(CalendarsIn(Folder)))));

    private static IEnumerable<string> CalendarsIn(string folder) =>
        Directory
            .EnumerateFiles(Path.Combine(folder, "calendars"), "*.json")
            .Order(StringComparer.Ordinal)
            .Select(File.ReadAllText);

    private static ImmutableArray<ReleaseNote> ReadNotes(string file)
    {
        try
        {
            return ReleaseNote.ReadAll(File.ReadAllText(file));
        }
        catch (JsonException exception)
        {
            throw new ConfigurationFaultException($"{file}: {exception.Message}");
        }
    }
}
