using System.Collections.Frozen;

namespace Procedures.Figures;

/// <summary>
/// The words that offices type for a detail, and the line of the forms that each stands for. They are in
/// detail-words.json. Case, diacritics and commas are ignored.
/// </summary>
internal sealed class DetailWords
{
    /// <summary>The suffix of an entry that a field of study may follow, as in "Đại học Luật".</summary>
    private const string AnySubject = " *";

    private static readonly JsonElement File = Load();

    /// <summary>Words that show that a course is not finished.</summary>
    private static readonly string[] UnfinishedWords = [.. KeysIn(File.GetProperty("unfinished"))];

    private readonly FrozenDictionary<string, string> lines;
    private readonly (string Words, string Line)[] prefixes;

    /// <summary>
    /// Caches the results, because a whole province is read at once and its members share a few spellings.
    /// </summary>
    private readonly Recent<string, string?> cache;

    public DetailWords(string detail)
    {
        cache = new(capacity: 1_024, Find);
        (string Words, string Line)[] all =
        [
            .. File.GetProperty(detail)
                .EnumerateObject()
                .SelectMany(line => KeysIn(line.Value).Select(words => (words, line.Name))),
        ];
        lines = all.ToFrozenDictionary(entry => entry.Words.TrimEnd('*', ' '), entry => entry.Line);
        prefixes =
        [
            .. all.Where(entry => entry.Words.EndsWith(AnySubject, StringComparison.Ordinal))
                .Select(entry => (entry.Words.TrimEnd('*'), entry.Line)),
        ];
    }

    /// <summary>Returns null for a value that is missing or not understood.</summary>
    public string? LineOf(string? typed) => cache.Get(typed ?? "");

    private string? Find(string typed)
    {
        var key = KeyOf(typed);
        if (lines.TryGetValue(key, out var line))
            return line;
        var lineByPrefix = prefixes.FirstOrDefault(entry => key.StartsWith(entry.Words, StringComparison.Ordinal)).Line;
        return lineByPrefix is null || key.Split(' ', '(', ')').Intersect(UnfinishedWords).Any() ? null : lineByPrefix;
    }

    private static string KeyOf(string? words) => TextFolding.Fold(words?.Replace(',', ' '));

    private static IEnumerable<string> KeysIn(JsonElement list) =>
        list.EnumerateArray().Select(words => KeyOf(words.GetString()));

    private static JsonElement Load()
    {
        using var file = typeof(DetailWords).Assembly.GetManifestResourceStream("detail-words.json")!;
        return JsonSerializer.Deserialize<JsonElement>(file);
    }
}
