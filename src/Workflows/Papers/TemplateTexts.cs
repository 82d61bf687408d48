using System.Runtime.CompilerServices;
using Procedures.Overrides;

namespace Procedures.Papers;

/// <summary>The templates of printed papers that are valid on one day: the shipped ones with the office's overrides. Immutable.</summary>
public sealed class TemplateTexts(
    IReadOnlyDictionary<string, string> shipped,
    ImmutableDictionary<string, string> overridden
)
{
    /// <summary>The template of a paper that has none of its own.</summary>
    public const string DefaultTemplate = "paper";

    /// <summary>Caches the parsed form of a text for as long as the text is in memory.</summary>
    private static readonly ConditionalWeakTable<string, PaperTemplate> ParseCache = [];

    public static TemplateTexts On(Shipped shipped, OverrideSet overrides, DateOnly day) =>
        new(
            shipped.Templates,
            overrides
                .Keys(TemplateKind.Kind)
                .Select(key => (Key: key, overrides.Find(TemplateKind.Kind, key, day)?.Content))
                .Where(entry => entry.Content is not null)
                .ToImmutableDictionary(entry => entry.Key, entry => TemplateKind.TextOf(entry.Content!.Value))
        );

    public IEnumerable<string> Names => shipped.Keys.Union(overridden.Keys);

    /// <summary>The text of a template; null if there is no such template.</summary>
    public string? this[string name] => overridden.GetValueOrDefault(name) ?? shipped.GetValueOrDefault(name);

    public PaperTemplate? Read(string name) =>
        this[name] is { } text ? ParseCache.GetValue(text, PaperTemplate.Read) : null;

    /// <summary>Parses all templates, for the checks of a workflow.</summary>
    public IReadOnlyDictionary<string, PaperTemplate> ReadAll() =>
        Names.ToDictionary(name => name, name => Read(name)!);

    /// <summary>Returns a copy in which one template's text is replaced.</summary>
    public TemplateTexts With(string name, string text) => new(shipped, overridden.SetItem(name, text));

    /// <summary>
    /// Returns why a template cannot be printed, or null.
    /// The reasons are an exceeded limit, unreadable marks in it or in its parts, a missing part, and a part that includes itself.
    /// </summary>
    public TemplateFault? FindFault(string name) => TemplateLimits.FindFault(this, name) ?? FindFault(name, []);

    private TemplateFault? FindFault(string name, ImmutableHashSet<string> ancestors)
    {
        if (Read(name) is not { } template)
            return new(1, $"không có mẫu “{name}”.", $"there is no template “{name}”.");
        if (template.Faults is [var first, ..])
            return first;
        if (TemplateBraces.FindFault(this[name]!) is { } braces)
            return braces;
        foreach (var part in template.Parts)
        {
            if (this[part.Name] is null)
                return new(
                    part.Line,
                    $"không có phần chung “{part.Name}”. Chọn phần khác trong danh sách.",
                    $"there is no part “{part.Name}”. Choose another from the list."
                );
            if (part.Name == name || ancestors.Contains(part.Name))
                return new(
                    part.Line,
                    $"phần chung “{part.Name}” nằm trong chính nó. Bỏ {{{{> {part.Name}}}}}.",
                    $"the part “{part.Name}” includes itself. Remove {{{{> {part.Name}}}}}."
                );
            if (FindFault(part.Name, ancestors.Add(name)) is { } inside)
                return new(
                    part.Line,
                    $"phần chung “{part.Name}” có lỗi ({inside.Sentence.Vi.TrimEnd('.')}).",
                    $"the part “{part.Name}” contains an error ({inside.Sentence.En.TrimEnd('.')})."
                );
        }
        return null;
    }
}
