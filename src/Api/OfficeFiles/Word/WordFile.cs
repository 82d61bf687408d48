using AngleSharp.Html.Parser;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>One paper of a file.</summary>
/// <param name="Html">as its template printed it</param>
/// <param name="QrCode">the picture of the QR code that leads to its step; null if it has none</param>
/// <param name="IsLandscape">true for landscape; a paper with a wide table is always landscape</param>
public readonly record struct WordPaper(string Html, byte[]? QrCode = null, bool IsLandscape = false)
{
    /// <summary>One line at the foot of each of its pages; null or empty if it has none.</summary>
    public string? Footer { get; init; }

    /// <summary>Returns the papers of a page. Each is an article of the class <c>paper</c>. A <c>register</c> is landscape.</summary>
    public static IReadOnlyList<WordPaper> FindInPage(string page) =>
        [.. new HtmlParser().ParseDocument(page).QuerySelectorAll("article.paper").Select(Read)];

    private static WordPaper Read(AngleSharp.Dom.IElement paper)
    {
        var picture = paper.QuerySelector("img.code");
        picture?.Remove();
        var code = picture?.GetAttribute("src")?.Split(',') is [_, var data] ? Convert.FromBase64String(data) : null;
        return new(paper.InnerHtml, code, IsLandscape: paper.ClassList.Contains("register"));
    }
}

/// <summary>
/// Writes papers as an editable Word file in the Party's layout. The text comes from the same template as the printed page.
/// The file names no author.
/// </summary>
public static class WordFile
{
    /// <param name="to">a stream that can read, write and seek</param>
    public static void Write(Stream to, string html, string title) => Write(to, [new WordPaper(html)], title);

    /// <summary>Each paper begins on a page of its own and counts its pages from 1.</summary>
    public static void Write(Stream to, IReadOnlyList<WordPaper> papers, string title)
    {
        using var file = WordprocessingDocument.Create(to, WordprocessingDocumentType.Document);
        file.PackageProperties.Title = title;
        var document = file.AddMainDocumentPart();
        document.AddNewPart<StyleDefinitionsPart>("styles").Styles = WordStyles.BuildAll();
        document.AddNewPart<DocumentSettingsPart>("settings").Settings = Settings();
        var margins = new WordMargins(document);
        var lists = new WordLists();
        using (var body = OpenXmlWriter.Create(document))
        {
            body.WriteStartElement(new W.Document());
            body.WriteStartElement(new W.Body());
            foreach (var (at, paper) in papers.Index())
            {
                var parsed = new ParsedPaper(paper);
                foreach (var block in parsed.Blocks(lists))
                    block.WriteTo(body);
                var section = margins.Build(paper with { IsLandscape = parsed.IsLandscape });
                // every paper but the last ends with a paragraph that holds its section's page settings
                if (at == papers.Count - 1)
                    body.WriteElement(section);
                else
                    body.WriteElement(SectionBreak(section));
            }
            body.WriteEndElement();
            body.WriteEndElement();
        }
        lists.WriteTo(document);
    }

    private static W.Paragraph SectionBreak(W.SectionProperties section)
    {
        var last = WordLine.Empty(WordStyles.Spacer);
        last.ParagraphProperties!.SectionProperties = section;
        return last;
    }

    /// <summary>Turns off the stretching of lines that end with a line break, and sets the compatibility mode of current Word.</summary>
    private static W.Settings Settings() =>
        new(
            new W.Compatibility(
                new W.DoNotExpandShiftReturn(),
                new W.CompatibilitySetting
                {
                    Name = W.CompatSettingNameValues.CompatibilityMode,
                    Uri = "http://schemas.microsoft.com/office/word",
                    Val = "15",
                }
            )
        );
}
