using PdfSharp.Drawing;
using PdfSharp.Pdf;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>One paper, laid out on pages.</summary>
internal sealed class PaperPages
{
    private const int CodeSize = 709;
    private const int NumberBaseline = SheetLayout.NumberAt + 250;

    private readonly Typeface typeface;
    private readonly byte[]? code;
    private readonly string? ownFooter;
    private readonly int width;
    private readonly int height;
    private readonly List<List<Strip>> pages;

    public PaperPages(WordPaper paper, Typeface typeface)
    {
        var parsed = new ParsedPaper(paper);
        this.typeface = typeface;
        code = paper.Code;
        ownFooter = paper.Footer;
        width = parsed.IsAcross ? SheetLayout.Height : SheetLayout.Width;
        height = parsed.IsAcross ? SheetLayout.Width : SheetLayout.Height;

        var room = height - SheetLayout.Top - SheetLayout.Bottom;
        var lists = new WordLists();
        var layout = new BlockLayout(new ParagraphLayout(typeface, lists), room);
        pages = PageBreaks.Of([.. parsed.Blocks(lists).SelectMany(block => layout.Of(block, parsed.LineWidth))], room);
    }

    public int Count => pages.Count;

    /// <param name="footer">returns the footer of a page, given its number in the whole file</param>
    public void AddTo(PdfDocument file, Func<int, string>? footer = null)
    {
        foreach (var (at, strips) in pages.Index())
        {
            var page = file.AddPage();
            page.Width = XUnit.FromPoint(width / Mark.PerPoint);
            page.Height = XUnit.FromPoint(height / Mark.PerPoint);
            // PDFsharp writes a broken stream for a page on which nothing is drawn
            if (strips.Count == 0)
                continue;
            using var graphics = XGraphics.FromPdfPage(page);
            if (at > 0)
                Centred($"{at + 1}", typeface.Font(SheetLayout.Letters), NumberBaseline).Draw(graphics);
            else if (code is not null)
                new CodeMark(SheetLayout.Left, SheetLayout.Edge, CodeSize, code).Draw(graphics);
            foreach (var mark in Strip.Stack(strips).Marks)
                mark.Moved(SheetLayout.Left, SheetLayout.Top).Draw(graphics);
            if (ownFooter is { Length: > 0 })
                Centred(ownFooter, typeface.Font(SheetLayout.FooterLetters, bold: true), height - SheetLayout.FooterAt)
                    .Draw(graphics);
            if (footer is not null)
                Centred(footer(file.PageCount), typeface.Font(SheetLayout.FooterLetters), height - SheetLayout.NumberAt)
                    .Draw(graphics);
        }
    }

    private TextMark Centred(string text, XFont font, double baseline)
    {
        var left = (SheetLayout.Left + width - SheetLayout.Right - typeface.WidthOf(text, font)) / 2;
        return new(left, baseline, text, font);
    }
}
