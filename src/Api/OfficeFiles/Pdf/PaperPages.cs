using PdfSharp.Drawing;
using PdfSharp.Pdf;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>One paper, laid out on pages.</summary>
internal sealed class PaperPages
{
    private const int QrCodeSize = 709;
    private const int NumberBaseline = PaperLayout.PageNumberOffset + 250;

    private readonly Typeface typeface;
    private readonly byte[]? qrCode;
    private readonly string? paperFooter;
    private readonly int width;
    private readonly int height;
    private readonly List<List<Strip>> pages;

    public PaperPages(WordPaper paper, Typeface typeface)
    {
        var parsed = new ParsedPaper(paper);
        this.typeface = typeface;
        qrCode = paper.QrCode;
        paperFooter = paper.Footer;
        width = parsed.IsLandscape ? PaperLayout.Height : PaperLayout.Width;
        height = parsed.IsLandscape ? PaperLayout.Width : PaperLayout.Height;

        var room = height - PaperLayout.Top - PaperLayout.Bottom;
        var lists = new WordLists();
        var layout = new BlockLayout(new ParagraphLayout(typeface, lists), room);
        pages = PageBreaks.Break(
            [.. parsed.Blocks(lists).SelectMany(block => layout.LayOut(block, parsed.LineWidth))],
            room
        );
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
                Centred($"{at + 1}", typeface.Font(PaperLayout.BodyFontSize), NumberBaseline).Draw(graphics);
            else if (qrCode is not null)
                new CodeMark(PaperLayout.Left, PaperLayout.EdgeOffset, QrCodeSize, qrCode).Draw(graphics);
            foreach (var mark in Strip.Stack(strips).Marks)
                mark.Moved(PaperLayout.Left, PaperLayout.Top).Draw(graphics);
            if (paperFooter is { Length: > 0 })
                Centred(
                        paperFooter,
                        typeface.Font(PaperLayout.FooterFontSize, bold: true),
                        height - PaperLayout.FooterOffset
                    )
                    .Draw(graphics);
            if (footer is not null)
                Centred(
                        footer(file.PageCount),
                        typeface.Font(PaperLayout.FooterFontSize),
                        height - PaperLayout.PageNumberOffset
                    )
                    .Draw(graphics);
        }
    }

    private TextMark Centred(string text, XFont font, double baseline)
    {
        var left = (PaperLayout.Left + width - PaperLayout.Right - typeface.WidthOf(text, font)) / 2;
        return new(left, baseline, text, font);
    }
}
