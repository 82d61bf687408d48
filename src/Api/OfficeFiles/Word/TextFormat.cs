using AngleSharp.Dom;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>How words within a paragraph differ from its style.</summary>
internal readonly record struct TextFormat(
    bool Bold = false,
    bool Italic = false,
    bool Underlined = false,
    bool Small = false,
    int Raised = 0,
    string? Style = null
)
{
    /// <summary>True if line breaks in typed text are kept.</summary>
    public bool KeepsLines { get; init; }

    /// <summary>Returns the formatting that applies inside an element.</summary>
    public TextFormat Within(IElement element)
    {
        var format = element.LocalName switch
        {
            "strong" or "b" => this with { Bold = true },
            "em" or "i" => this with { Italic = true },
            "u" => this with { Underlined = true },
            "small" => this with { Small = true },
            "sup" => this with { Raised = 1 },
            "sub" => this with { Raised = -1 },
            _ => this,
        };
        if (element.ClassList.Contains("ruled"))
            format = format with { Style = WordStyles.PartyName };
        return element.ClassList.Contains("words") ? format with { KeepsLines = true } : format;
    }

    public W.RunProperties? Properties
    {
        get
        {
            if (this with { KeepsLines = false } == default)
                return null;
            var properties = new W.RunProperties();
            if (Style is { } style)
                properties.RunStyle = new W.RunStyle { Val = style };
            if (Bold)
                properties.Bold = new W.Bold();
            if (Italic)
                properties.Italic = new W.Italic();
            if (Small)
                properties.FontSize = new W.FontSize { Val = $"{PaperLayout.SmallFontSize}" };
            if (Underlined)
                properties.Underline = new W.Underline { Val = W.UnderlineValues.Single };
            if (Raised != 0)
                properties.VerticalTextAlignment = new W.VerticalTextAlignment
                {
                    Val = Raised > 0 ? W.VerticalPositionValues.Superscript : W.VerticalPositionValues.Subscript,
                };
            return properties;
        }
    }
}
