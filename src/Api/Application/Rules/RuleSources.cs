using System.Collections.Frozen;

namespace Procedures.Api.Application.Rules;

/// <summary>The notes, kinds of document and issuers of the shipped rules and calendars in English. What an office typed stays as it is.</summary>
public static class RuleSources
{
    private static readonly Lazy<FrozenDictionary<string, string>> English = new(Read);

    public static string Translate(Language language, string vietnamese) =>
        language == Language.English ? English.Value.GetValueOrDefault(vietnamese, vietnamese) : vietnamese;

    private static FrozenDictionary<string, string> Read()
    {
        using var file = typeof(RuleSources).Assembly.GetManifestResourceStream("rule-sources")!;
        return JsonSerializer.Deserialize<Dictionary<string, string>>(file)!.ToFrozenDictionary();
    }
}
