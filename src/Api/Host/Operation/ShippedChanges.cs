using Procedures.Overrides;

namespace Procedures.Api.Host.Operation;

/// <summary>The names of the items that differ between two releases, in alphabetical order.</summary>
internal sealed record Difference(string[] Added, string[] Changed, string[] Removed)
{
    public static Difference Between(ILookup<string, string> earlier, ILookup<string, string> later)
    {
        var names = earlier.Concat(later).Select(item => item.Key).Distinct().Order(StringComparer.Ordinal).ToArray();
        var common = names.Where(name => earlier.Contains(name) && later.Contains(name));
        return new(
            Added: [.. names.Where(name => !earlier.Contains(name))],
            Changed: [.. common.Where(name => !earlier[name].SequenceEqual(later[name]))],
            Removed: [.. names.Where(name => !later.Contains(name))]
        );
    }
}

/// <summary>Compares the folders "workflows" of two releases. It reads them as plain JSON, so the earlier one may be of any age.</summary>
/// <remarks>A change to English text alone is ignored in JSON files, except in a procedure, where it makes a new
/// version.</remarks>
internal sealed class ShippedChanges(string earlier, string later)
{
    public Difference Procedures => Compare(ProceduresIn);

    public Difference Rules =>
        Compare(folder => FilesIn(folder, "rules", "regulations").Where(IsJson).SelectMany(RulesIn));

    public Difference Calendars => Compare(folder => FilesIn(folder, "calendars").Select(WholeFile));

    public Difference Templates => Compare(folder => FilesIn(folder, "templates", "mails").Select(WholeFile));

    private Difference Compare(Func<string, IEnumerable<Item>> read)
    {
        return Difference.Between(ByName(earlier), ByName(later));

        // a rule has one entry for each period and province
        ILookup<string, string> ByName(string folder) => read(folder).ToLookup(item => item.Name, item => item.Content);
    }

    private static IEnumerable<Item> ProceduresIn(string workflows) =>
        from folder in Directory.EnumerateDirectories(workflows)
        let file = Path.Combine(folder, "workflow.json")
        where File.Exists(file)
        select new Item(Path.GetFileName(folder), File.ReadAllText(file));

    /// <summary>A file without a list of rules, such as the table of competence, counts as one rule.</summary>
    private static IEnumerable<Item> RulesIn(string file)
    {
        if (!ReadJson(file).TryGetProperty("rules", out var rules))
            return [WholeFile(file)];
        return rules.EnumerateArray().Select(rule => new Item($"{rule.GetProperty("id")}", WithoutEnglish(rule)));
    }

    private static bool IsJson(string file) => Path.GetExtension(file) == ".json";

    private static Item WholeFile(string file)
    {
        var content = IsJson(file) ? WithoutEnglish(ReadJson(file)) : File.ReadAllText(file);
        return new(Path.GetFileNameWithoutExtension(file), content);
    }

    private static string WithoutEnglish(JsonElement content) =>
        JsonSerializer.Serialize(Translations.WithoutEnglish(content));

    private static JsonElement ReadJson(string file)
    {
        var options = new JsonDocumentOptions
        {
            AllowTrailingCommas = true,
            CommentHandling = JsonCommentHandling.Skip,
        };
        return JsonElement.Parse(File.ReadAllText(file), options);
    }

    private static IEnumerable<string> FilesIn(string workflows, params string[] folders) =>
        folders
            .Select(name => Path.Combine(workflows, name))
            .Where(Directory.Exists)
            .SelectMany(Directory.EnumerateFiles)
            .Order(StringComparer.Ordinal);

    private sealed record Item(string Name, string Content);
}
