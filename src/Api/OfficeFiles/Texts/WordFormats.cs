using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>Finds the format of a paragraph or a run in a Word file, which may come from its styles.</summary>
internal sealed class WordFormats
{
    /// <summary>In a damaged file, styles may be based on each other in a cycle.</summary>
    private const int MaxDepth = 20;

    private readonly Dictionary<string, Style> styles = [];
    private readonly string? defaultStyle;
    private readonly RunPropertiesBaseStyle? defaultFormat;

    public WordFormats(Styles? definitions)
    {
        foreach (var style in definitions?.Elements<Style>() ?? [])
        {
            styles[style.StyleId?.Value ?? ""] = style;
            if (style.Default?.Value == true && style.Type?.InnerText == "paragraph")
                defaultStyle = style.StyleId?.Value;
        }
        defaultFormat = definitions?.DocDefaults?.RunPropertiesDefault?.RunPropertiesBaseStyle;
    }

    /// <summary>A style, and then those on which it is based.</summary>
    public IEnumerable<Style> Chain(string? id)
    {
        for (var depth = 0; depth < MaxDepth && id is not null && styles.TryGetValue(id, out var style); depth++)
        {
            yield return style;
            id = style.BasedOn?.Val?.Value;
        }
    }

    public IEnumerable<Style> StylesOf(Paragraph? paragraph) =>
        Chain(paragraph?.ParagraphProperties?.ParagraphStyleId?.Val?.Value ?? defaultStyle);

    /// <summary>Whether it is a line of the table of contents, which repeats the numbers of the clauses.</summary>
    public bool IsInTableOfContents(Paragraph paragraph) =>
        StylesOf(paragraph).FirstOrDefault()?.StyleName?.Val?.Value is { } name
        && name.StartsWith("toc ", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether a run is neither hidden nor struck out.</summary>
    public bool IsVisible(Run run) => !IsOn<Vanish>(run) && !IsOn<Strike>(run) && !IsOn<DoubleStrike>(run);

    public string FontOf(Run run) =>
        Formats<RunFonts>(run)
            .Select(fonts => fonts.HighAnsi?.Value ?? fonts.Ascii?.Value)
            .OfType<string>()
            .FirstOrDefault()
        ?? "";

    private bool IsOn<TFormat>(Run run)
        where TFormat : OnOffType => Formats<TFormat>(run).FirstOrDefault() is { } format && format.Val?.Value != false;

    /// <summary>The run's own format comes first, and the document's default last.</summary>
    private IEnumerable<TFormat> Formats<TFormat>(Run run)
        where TFormat : OpenXmlElement
    {
        var inherited = Chain(run.RunProperties?.RunStyle?.Val?.Value)
            .Concat(StylesOf(run.Ancestors<Paragraph>().FirstOrDefault()))
            .Select(style => style.StyleRunProperties);
        OpenXmlElement?[] sources = [run.RunProperties, .. inherited, defaultFormat];
        return sources.Select(source => source?.GetFirstChild<TFormat>()).OfType<TFormat>();
    }
}
