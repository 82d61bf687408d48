using Procedures.Overrides;

namespace Procedures.Rules;

/// <summary>
/// An edition that the office has put in force. It is stored as an <see cref="OverrideEntry"/>, so that a paper uses
/// only the editions that were entered before it. The key names the uploaded text. A later entry corrects it, or
/// withdraws it.
/// </summary>
public sealed record UploadedEdition(Generation Edition, Generation? Replaces)
{
    public const string Kind = "regulation";

    /// <summary>The editions that count, oldest first. A withdrawn one counts if it has a successor.</summary>
    public static IReadOnlyList<UploadedEditionHistory> List(OverrideSet overrides)
    {
        var all = overrides
            .Entries.Where(entry => entry.Kind == Kind)
            .GroupBy(entry => entry.Key)
            .Select(entries => new UploadedEditionHistory(entries.Key, Read(entries), entries.Last().Content is null))
            .Where(history => history.Versions.Length > 0)
            .OrderBy(history => history.Latest.Edition.Date);
        var effective = new List<UploadedEditionHistory>();
        foreach (var history in all.Reverse())
            if (
                !history.IsWithdrawn
                || effective.Exists(later => history.HasOrHadNumberAndDateOf(later.Latest.Replaces))
            )
                effective.Insert(0, history);
        return effective;
    }

    public JsonElement ToJson() => JsonSerializer.SerializeToElement(this, JsonSerializerOptions.Web);

    private static ImmutableArray<UploadedEdition> Read(IEnumerable<OverrideEntry> entries) =>
        [
            .. entries
                .Select(entry => entry.Content?.Deserialize<UploadedEdition>(JsonSerializerOptions.Web))
                .OfType<UploadedEdition>(),
        ];
}

/// <summary>All that the office has entered about one uploaded text, including corrections.</summary>
/// <param name="Versions">in the order of entry</param>
public sealed record UploadedEditionHistory(string Key, ImmutableArray<UploadedEdition> Versions, bool IsWithdrawn)
{
    public UploadedEdition Latest => Versions[^1];

    /// <summary>Whether the text has this number and date, or had them before a correction.</summary>
    public bool HasOrHadNumberAndDateOf(Generation? edition) =>
        Versions.Any(version => version.Edition.IsSameAs(edition));
}
