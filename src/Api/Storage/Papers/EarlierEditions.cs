using System.Formats.Tar;
using ZstdSharp;

namespace Procedures.Api.Storage.Papers;

/// <summary>
/// The editions of the releases that did not store their own. They come with the program, in <c>earlier-editions.tar.zst</c>. This list is
/// closed, because every later release stores its edition in the database.
/// </summary>
internal static class EarlierEditions
{
    /// <param name="Name">the last commit that shipped these templates, and their folder in the archive</param>
    /// <param name="WorkflowVersions">versions of workflows that came with this edition and with no other in this list</param>
    public sealed record Edition(string Name, ImmutableArray<string> WorkflowVersions);

    /// <summary>Oldest first.</summary>
    public static readonly ImmutableArray<Edition> All =
    [
        new("df71c08", ["admission-4", "recognition-4"]),
        new("eaf2203", ["admission-6"]),
        new("cef9949", ["cell-merge-1", "proposal-2"]),
        // the release 63b3e9ef
        new("93c5717f", ["cell-merge-2", "proposal-3", "congress-campaign-2", "rating-campaign-2"]),
        new("4e2f94b2", ["congress-campaign-3", "rating-campaign-3"]),
        new("ede20119", ["cell-meeting-5"]),
        // the release 8f68985e
        new("07ec5ed2", ["cell-meeting-6", "appointment-1", "planning-1"]),
    ];

    /// <summary>Returns the texts by their paths, such as "templates/ballot.html".</summary>
    public static Dictionary<string, string> FilesOf(string name)
    {
        using var packed = typeof(EarlierEditions).Assembly.GetManifestResourceStream("earlier-editions")!;
        using var unpacked = new DecompressionStream(packed);
        using var archive = new TarReader(unpacked);
        var folder = $"{name}/";
        var files = new Dictionary<string, string>();
        while (archive.GetNextEntry() is { } entry)
        {
            if (entry.DataStream is null || !entry.Name.StartsWith(folder, StringComparison.Ordinal))
                continue;
            using var text = new StreamReader(entry.DataStream, leaveOpen: true);
            files[entry.Name[folder.Length..]] = text.ReadToEnd();
        }
        return files;
    }
}
