using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Papers;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Prints papers with the templates of their date: the office's own, or else the shipped ones. All merged values are escaped. A missing
/// value leaves a dotted line.
/// </summary>
public sealed class TemplateCatalogue
{
    /// <summary>The text that replaces a missing value.</summary>
    public const string Blank = "……";

    /// <summary>The most template sets to cache. Each takes a few hundred kilobytes once it has printed papers.</summary>
    private const int MaxCachedSets = 12;

    /// <summary>Compiling templates is slow, so all catalogues with the same shipped files share the result.</summary>
    private static readonly ConditionalWeakTable<Shipped, TemplateSet> CompiledShipped = [];

    private readonly Shipped shipped;
    private readonly TemplateSet shippedTemplates;
    private readonly ConcurrentDictionary<string, TemplateSet> officeTemplates = [];

    public TemplateCatalogue(Shipped shipped)
    {
        this.shipped = shipped;
        shippedTemplates = CompiledShipped.GetValue(shipped, _ =>
            new(TemplateTexts.On(shipped, OverrideSet.Empty, default), null)
        );
    }

    /// <summary>The citations of the shipped rules, without the legal texts that the office has put in force.</summary>
    public Citations Citations => new(shipped.Rules);

    /// <summary>Returns the templates that are valid on a day.</summary>
    public TemplateSet On(OverrideSet overrides, DateOnly day)
    {
        // the same overrides give the same templates on any day, so they are the cache key
        var cacheKey = string.Join(
            ' ',
            overrides
                .Keys(TemplateKind.Kind)
                .Select(key => overrides.Find(TemplateKind.Kind, key, day)?.Number)
                .OfType<int>()
        );
        if (cacheKey.Length == 0)
            return shippedTemplates;
        if (officeTemplates.Count > MaxCachedSets)
            officeTemplates.Clear();
        return officeTemplates.GetOrAdd(cacheKey, _ => new TemplateSet(
            TemplateTexts.On(shipped, overrides, day),
            shippedTemplates
        ));
    }
}

/// <summary>
/// The templates of one day, ready to print. If the office's own template fails, the shipped one is used, so a case always gets its paper.
/// </summary>
/// <param name="fallback">the fallback templates; null if there are none</param>
public sealed class TemplateSet(TemplateTexts texts, TemplateSet? fallback)
{
    private const int MaxCachedWordings = 20;
    private readonly ConcurrentDictionary<(string Name, string Text), TemplateSet> byWording = [];
    private readonly TemplateEngine engine = new(texts, isShipped: fallback is null);

    public TemplateTexts Texts => texts;

    /// <summary>
    /// Prints the paper as HTML. A case keeps the version that it began with, so its template may be gone. The plain template is used then.
    /// </summary>
    public string Print(string? template, object mergeFields) =>
        BlankMarks.RemoveFrom(PrintMarked(template, mergeFields));

    /// <summary>Prints the paper with its <see cref="BlankMarks"/>.</summary>
    internal string PrintMarked(string? template, object mergeFields) =>
        engine.PrintMarked(NameOf(template), mergeFields).Html ?? fallback?.PrintMarked(template, mergeFields) ?? "";

    /// <summary>Returns these templates plus one more that is built into the program.</summary>
    public TemplateSet With(string name, string text) => new(texts.With(name, text), fallback?.With(name, text));

    /// <summary>
    /// If the workflow contains the paper's wording, returns these templates with that wording in place of the paper's template.
    /// </summary>
    public TemplateSet For(PrintedPaper paper, Definition definition)
    {
        if (paper.InlineTemplateIn(definition) is not { } text)
            return this;
        if (byWording.Count > MaxCachedWordings)
            byWording.Clear();
        return byWording.GetOrAdd((NameOf(paper.Template), text), key =>
            paper.Wording is null ? WithUntrusted(key.Name, key.Text) : With(key.Name, key.Text)
        );
    }

    /// <summary>An office's text prints within a budget, and the template that it replaces is its fallback.</summary>
    private TemplateSet WithUntrusted(string name, string text) =>
        TemplateKind.IsPlainHtml(text) ? new(texts.With(name, text), fallback: this) : this;

    /// <summary>Returns the source of a template, or of the plain template if it does not exist.</summary>
    public string TextOf(string? template) => texts[NameOf(template)] ?? "";

    /// <summary>Whether the template, or its shipped fallback, contains a text.</summary>
    public bool Contains(string? template, string text) =>
        TextOf(template).Contains(text, StringComparison.Ordinal) || fallback?.Contains(template, text) == true;

    private string NameOf(string? template) =>
        template is not null && texts[template] is not null ? template : TemplateTexts.DefaultTemplate;
}
