using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Secrecy;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>Reads a Word file as one line for each paragraph. Its pages are those that Word has noted when it saved the file.</summary>
internal static partial class WordText
{
    internal static readonly XNamespace W = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";

    private static readonly XNamespace Vml = "urn:schemas-microsoft-com:vml";

    private const int MaxPartBytes = 48 * 1024 * 1024;

    /// <summary>For a damaged file, the parser throws exceptions of many types.</summary>
    public static IEnumerable<TextPage> Read(byte[] file)
    {
        using var package = new ZipArchive(new MemoryStream(file));
        var numbering = new WordNumbering(
            ElementsOf(package, "word/numbering.xml", "abstractNum", "num"),
            ElementsOf(package, "word/styles.xml", "style")
        );
        var lines = new List<TextLine>();
        var page = 1;
        var isMarked = MarginsOf(package).Any(HasSecrecyMark);
        foreach (var paragraph in ElementsOf(package, "word/document.xml", "p"))
        {
            isMarked |= HasSecrecyMark(paragraph);
            var text = string.Concat(paragraph.Descendants(W + "r").Elements().Select(TextOf)).Replace('\t', ' ');
            var numbered = $"{numbering.Next(paragraph)} {text}";
            lines.AddRange(numbered.Split('\n').Select(line => new TextLine(line, BeginsParagraph: true)));
            foreach (var _ in paragraph.Descendants(W + "lastRenderedPageBreak"))
            {
                yield return new(page++, Total: null, lines) { IsMarkedSecret = isMarked };
                lines = [];
            }
        }
        yield return new(page, Total: null, lines) { IsMarkedSecret = isMarked };
    }

    /// <summary>The paragraphs of all headers and footers.</summary>
    private static IEnumerable<XElement> MarginsOf(ZipArchive package) =>
        package
            .Entries.Where(part => MarginPart().IsMatch(part.FullName))
            .SelectMany(part => ElementsOf(package, part.FullName, "p"));

    /// <summary>A text box has paragraphs of its own within a paragraph, and a watermark has its text in an attribute.</summary>
    private static bool HasSecrecyMark(XElement outermost)
    {
        var paragraphs = outermost
            .Descendants(W + "r")
            .GroupBy(run => run.Ancestors(W + "p").First())
            .Select(runs => string.Concat(runs.Elements().Select(TextOf)));
        var watermarks = outermost.Descendants(Vml + "textpath").Attributes("string").Select(text => text.Value);
        return paragraphs.Concat(watermarks).SelectMany(text => WideGap().Split(text)).Any(SecrecyMarks.IsMark);
    }

    private static string TextOf(XElement part) =>
        part.Name.LocalName switch
        {
            "t" => part.Value,
            "tab" or "ptab" => "\t",
            "br" or "cr" => "\n",
            "noBreakHyphen" => "-",
            _ => "",
        };

    private static IEnumerable<XElement> ElementsOf(ZipArchive package, string path, params string[] names)
    {
        if (package.GetEntry(path) is not { } part)
            yield break;
        if (part.Length > MaxPartBytes)
            throw new InvalidDataException("The file is too large when uncompressed.");
        using var reader = BoundedXml.Open(part);
        while (!reader.EOF)
            if (reader.NodeType == XmlNodeType.Element && reader.NamespaceURI == W && names.Contains(reader.LocalName))
                yield return (XElement)XNode.ReadFrom(reader);
            else
                reader.Read();
    }

    [GeneratedRegex(@"^word/(header|footer)[^/]*\.xml$")]
    private static partial Regex MarginPart();

    [GeneratedRegex(@"[\t\n]|\s{4,}")]
    private static partial Regex WideGap();
}
