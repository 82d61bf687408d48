using System.Text.RegularExpressions;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.OfficeFiles.Secrecy;
using WordArt = DocumentFormat.OpenXml.Vml.TextPath;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>
/// Reads a Word file as one line for each paragraph: with its tracked changes accepted, and without hidden or
/// struck-out text. It uses the page breaks that Word recorded when it saved the file.
/// </summary>
internal sealed partial class WordText
{
    private const int MaxPartBytes = 48 * 1024 * 1024;

    private readonly WordFormats formats;
    private readonly WordNumbering numbering;

    private WordText(MainDocumentPart main)
    {
        formats = new(main.StyleDefinitionsPart?.Styles);
        numbering = new(main.NumberingDefinitionsPart?.Numbering, formats);
    }

    /// <summary>For a damaged file, the parser throws exceptions of many types.</summary>
    public static IEnumerable<TextPage> Read(byte[] file)
    {
        var settings = new OpenSettings { AutoSave = false, MaxCharactersInPart = MaxPartBytes };
        using var package = WordprocessingDocument.Open(new MemoryStream(file), isEditable: false, settings);
        var main = package.MainDocumentPart ?? throw new InvalidDataException("The file has no document.");
        using (var content = main.GetStream(FileMode.Open, FileAccess.Read))
            if (content.Length > MaxPartBytes)
                throw new TextFaultException(TextFault.TooLong);

        var body = main.Document?.Body ?? throw new InvalidDataException("The document has no body.");
        var text = new WordText(main);
        OpenXmlPart[] margins = [.. main.HeaderParts, .. main.FooterParts];
        if (margins.Select(part => part.RootElement).OfType<OpenXmlElement>().Append(body).Any(text.HasSecrecyMark))
            throw new TextFaultException(TextFault.MarkedSecret);
        if (body.Descendants<AltChunk>().Any())
            throw new TextFaultException(TextFault.HoldsOtherFile);
        return [.. text.PagesOf(body)];
    }

    private IEnumerable<TextPage> PagesOf(Body body)
    {
        var lines = new List<TextLine>();
        var page = 1;
        var text = "";
        foreach (var paragraph in body.Descendants<Paragraph>().Where(IsInFinalText))
        {
            var runs = paragraph.Descendants<Run>().Where(run => ParagraphOf(run) == paragraph).ToArray();
            text += string.Concat(runs.Where(run => IsInFinalText(run) && formats.IsVisible(run)).Select(TextOf));
            // a paragraph whose end is deleted continues in the next one, and has no number of its own
            var continues =
                IsEndDeleted(paragraph) && (text.Length == 0 || paragraph.NextSibling<Paragraph>() is not null);
            if (!continues)
            {
                var numbered = numbering.NumberParagraph(paragraph, text);
                var isRemoved = string.IsNullOrWhiteSpace(text) && runs.Any(run => run.InnerText.Trim().Length > 0);
                if (!isRemoved && !formats.IsInTableOfContents(paragraph))
                    lines.AddRange(numbered.Replace('\t', ' ').Split('\n').Select(ParagraphLine));
                text = "";
            }
            foreach (var _ in runs.SelectMany(run => run.Elements<LastRenderedPageBreak>()))
            {
                yield return new(page++, Total: null, lines);
                lines = [];
            }
        }
        yield return new(page, Total: null, lines);

        static TextLine ParagraphLine(string line) => new(line, BeginsParagraph: true);
    }

    /// <summary>
    /// False for text that a tracked change has deleted or moved away, and for the second copy of a text box, which
    /// Word stores for older programs.
    /// </summary>
    private static bool IsInFinalText(OpenXmlElement element) =>
        !element
            .Ancestors()
            .Any(above =>
                above is DeletedRun or MoveFromRun or AlternateContentFallback
                || (above is TableRow row && row.TableRowProperties?.GetFirstChild<Deleted>() is not null)
            );

    private static bool IsEndDeleted(Paragraph paragraph) =>
        paragraph.ParagraphProperties?.ParagraphMarkRunProperties?.Any(format => format is Deleted or MoveFrom) == true;

    /// <summary>A text box has paragraphs of its own within a paragraph.</summary>
    private static Paragraph? ParagraphOf(Run run) => run.Ancestors<Paragraph>().FirstOrDefault();

    /// <summary>A mark counts even if it is hidden or struck out. A watermark has its text in an attribute.</summary>
    private bool HasSecrecyMark(OpenXmlElement part)
    {
        var paragraphs = part.Descendants<Run>()
            .GroupBy(ParagraphOf)
            .Select(runs => string.Concat(runs.Select(TextOf)));
        var watermarks = part.Descendants<WordArt>().Select(art => art.String?.Value ?? "");
        return paragraphs.Concat(watermarks).SelectMany(text => WideGap().Split(text)).Any(SecrecyMarks.IsMark);
    }

    /// <summary>The fonts from before Unicode draw Vietnamese letters in place of other characters.</summary>
    private string TextOf(Run run)
    {
        var font = formats.FontOf(run);
        if (font.StartsWith("VNI", StringComparison.OrdinalIgnoreCase))
            return OldFonts.Decode(Typed(softHyphen: ""), FontEncoding.Vni);
        if (!font.StartsWith(".Vn", StringComparison.OrdinalIgnoreCase))
            return Typed(softHyphen: "");
        var text = OldFonts.Decode(Typed(softHyphen: "\u00AD"), FontEncoding.Tcvn3);
        var hasOnlyCapitals = font.EndsWith('H');
        return hasOnlyCapitals ? text.ToUpperInvariant() : text;

        string Typed(string softHyphen) =>
            string.Concat(
                run.Select(part =>
                    part switch
                    {
                        DocumentFormat.OpenXml.Wordprocessing.Text letters => letters.Text,
                        TabChar or PositionalTab => "\t",
                        Break or CarriageReturn => "\n",
                        NoBreakHyphen => "-",
                        SoftHyphen => softHyphen,
                        _ => "",
                    }
                )
            );
    }

    [GeneratedRegex(@"[\t\n]|\s{4,}")]
    private static partial Regex WideGap();
}
