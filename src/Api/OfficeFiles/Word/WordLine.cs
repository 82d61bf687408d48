using System.Text;
using System.Xml;
using AngleSharp.Dom;
using DocumentFormat.OpenXml;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>The text of one paragraph. White space is handled as in a browser: it collapses to one space, and is removed at both ends.</summary>
internal sealed class WordLine
{
    /// <summary>The number of spaces that are left for a figure that is written by hand.</summary>
    private const int GapLength = 8;
    private const char NoBreakSpace = '\u00a0';

    private readonly List<OpenXmlElement> runs = [];
    private readonly StringBuilder pendingText = new();
    private TextFormat format,
        spaceFormat;
    private bool hasText,
        hasPendingSpace;
    private int pendingBreaks;

    public WordLine Add(INode node, TextFormat around)
    {
        if (node is IText text)
            Add(PastedSigns.Replace(text.Data), around);
        else if (node is IElement element)
        {
            var within = around.Within(element);
            if (element.LocalName == "br")
                Break();
            else if (element.ClassList.Contains("gap"))
                Add(new string(NoBreakSpace, GapLength), within);
            else if (element.ClassList.Contains("typed"))
                AddInputField(element.TextContent.Trim());
            else
                foreach (var child in element.ChildNodes)
                    Add(child, within);
        }
        return this;
    }

    /// <summary>The paragraph; null where a browser shows none.</summary>
    public W.Paragraph? ToParagraph(string style)
    {
        EndRun();
        if (runs.Count == 0)
            return null;
        var paragraph = new W.Paragraph(Styled(style));
        paragraph.Append(runs);
        return paragraph;
    }

    public static W.Paragraph Empty(string style) => new(Styled(style));

    private static W.ParagraphProperties Styled(string style) =>
        new() { ParagraphStyleId = style == WordStyles.Body ? null : new W.ParagraphStyleId { Val = style } };

    private void Add(string text, TextFormat within)
    {
        // half an emoji, and characters that XML does not allow, are left out
        foreach (var letter in text.EnumerateRunes())
            if (letter.Value == '\n' && within.KeepsLines)
                Break();
            else if (letter.Value is ' ' or '\t' or '\n' or '\r' or '\f')
            {
                if (hasText && !hasPendingSpace)
                    (hasPendingSpace, spaceFormat) = (true, within);
            }
            else if (!letter.IsBmp || letter != Rune.ReplacementChar && XmlConvert.IsXmlChar((char)letter.Value))
                Put(letter, within);
    }

    private void Break()
    {
        pendingBreaks++;
        (hasText, hasPendingSpace) = (false, false);
    }

    private void Put(Rune letter, TextFormat within)
    {
        WritePending();
        Write(letter, within);
    }

    /// <summary>Writes the pending line breaks and space. They wait until more text follows, so that a paragraph never ends with them.</summary>
    private void WritePending()
    {
        for (; pendingBreaks > 0; pendingBreaks--)
        {
            EndRun();
            runs.Add(new W.Run(new W.Break()));
        }
        if (hasPendingSpace)
            Write(new Rune(' '), spaceFormat);
        (hasText, hasPendingSpace) = (true, false);
    }

    private void Write(Rune letter, TextFormat within)
    {
        if (within != format)
        {
            EndRun();
            format = within;
        }
        Span<char> units = stackalloc char[2];
        pendingText.Append(units[..letter.EncodeToUtf16(units)]);
    }

    private void EndRun()
    {
        if (pendingText.Length == 0)
            return;
        var run = new W.Run { RunProperties = format.Properties };
        run.Append(new W.Text(pendingText.ToString()) { Space = SpaceProcessingModeValues.Preserve });
        runs.Add(run);
        pendingText.Clear();
    }

    /// <summary>Adds an input field. Its prompt disappears when the user starts typing.</summary>
    private void AddInputField(string prompt)
    {
        WritePending();
        EndRun();
        runs.Add(
            new W.SdtRun(
                new W.SdtProperties(
                    new W.SdtAlias { Val = prompt },
                    new W.ShowingPlaceholder(),
                    new W.SdtContentText { MultiLine = true }
                ),
                new W.SdtContentRun(
                    new W.Run(
                        new W.RunProperties { RunStyle = new W.RunStyle { Val = WordStyles.Placeholder } },
                        new W.Text(prompt) { Space = SpaceProcessingModeValues.Preserve }
                    )
                )
            )
        );
    }
}
