using DocumentFormat.OpenXml.Packaging;
using A = DocumentFormat.OpenXml.Drawing;
using P = DocumentFormat.OpenXml.Drawing.Pictures;
using W = DocumentFormat.OpenXml.Wordprocessing;
using WP = DocumentFormat.OpenXml.Drawing.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>
/// The content of the margins. The top has the QR code that leads to the paper's step on the first page, and the page number on the others.
/// The bottom has the paper's footer. None of them moves the text.
/// </summary>
internal sealed class WordMargins(MainDocumentPart document)
{
    private readonly string pageNumberHeader = AddHeader(
        document,
        new W.Paragraph(
            new W.ParagraphProperties { ParagraphStyleId = new W.ParagraphStyleId { Val = WordStyles.PageNumber } },
            new W.SimpleField(new W.Run(new W.Text("2"))) { Instruction = "PAGE" }
        )
    );

    private readonly string emptyHeader = AddHeader(document, WordLine.Empty(WordStyles.PageNumber));

    public W.SectionProperties Build(WordPaper paper) =>
        new([
            new W.HeaderReference { Type = W.HeaderFooterValues.Default, Id = pageNumberHeader },
            new W.HeaderReference
            {
                Type = W.HeaderFooterValues.First,
                Id = paper.QrCode is { } code ? AddQrCodeHeader(code) : emptyHeader,
            },
            .. FootersOf(paper),
            paper.IsLandscape
                ? new W.PageSize
                {
                    Width = PaperLayout.Height,
                    Height = PaperLayout.Width,
                    Orient = W.PageOrientationValues.Landscape,
                }
                : new W.PageSize { Width = PaperLayout.Width, Height = PaperLayout.Height },
            new W.PageMargin
            {
                Top = PaperLayout.Top,
                Bottom = PaperLayout.Bottom,
                Left = PaperLayout.Left,
                Right = PaperLayout.Right,
                Header = PaperLayout.EdgeOffset,
                Footer = PaperLayout.EdgeOffset,
                Gutter = 0,
            },
            new W.PageNumberType { Start = 1 },
            new W.TitlePage(),
        ]);

    /// <summary>A section inherits the footer of the one before. So after a paper with a footer, each paper gets its own.</summary>
    private W.FooterReference[] FootersOf(WordPaper paper)
    {
        var count = document.FooterParts.Count();
        if (string.IsNullOrEmpty(paper.Footer) && count == 0)
            return [];
        var line = WordLine.Empty(WordStyles.Footer);
        line.Append(new W.Run(new W.Text(paper.Footer ?? "")));
        var id = $"footer{count + 1}";
        document.AddNewPart<FooterPart>(id).Footer = new W.Footer(line);
        return
        [
            new() { Type = W.HeaderFooterValues.Default, Id = id },
            new() { Type = W.HeaderFooterValues.First, Id = id },
        ];
    }

    private static string AddHeader(MainDocumentPart document, W.Paragraph paragraph)
    {
        var part = NewHeader(document);
        part.Header = new W.Header(paragraph);
        return document.GetIdOfPart(part);
    }

    /// <summary>Adds a header with a sequential id, so that the same paper always gives the same file.</summary>
    private static HeaderPart NewHeader(MainDocumentPart document) =>
        document.AddNewPart<HeaderPart>($"header{document.HeaderParts.Count() + 1}");

    private string AddQrCodeHeader(byte[] code)
    {
        var part = NewHeader(document);
        var picture = part.AddImagePart(ImagePartType.Png, "code");
        using (var png = new MemoryStream(code))
            picture.FeedData(png);
        part.Header = new W.Header(
            new W.Paragraph(
                new W.ParagraphProperties(
                    new W.ParagraphStyleId { Val = WordStyles.PageNumber },
                    new W.SpacingBetweenLines { Before = "0" },
                    new W.Justification { Val = W.JustificationValues.Left },
                    new W.ParagraphMarkRunProperties(new W.FontSize { Val = "2" })
                ),
                new W.Run(
                    new W.RunProperties(new W.FontSize { Val = "2" }),
                    new W.Drawing(Picture(part.GetIdOfPart(picture), (uint)document.HeaderParts.Count()))
                )
            )
        );
        return document.GetIdOfPart(part);
    }

    private static WP.Inline Picture(string id, uint number)
    {
        const string Name = "Mã mở bước của văn bản";
        const long Size = PaperLayout.QrCodeSize;
        return new WP.Inline(
            new WP.Extent { Cx = Size, Cy = Size },
            new WP.DocProperties
            {
                Id = number,
                Name = "Code",
                Description = Name,
            },
            new A.Graphic(
                new A.GraphicData(
                    new P.Picture(
                        new P.NonVisualPictureProperties(
                            new P.NonVisualDrawingProperties
                            {
                                Id = number,
                                Name = "Code",
                                Description = Name,
                            },
                            new P.NonVisualPictureDrawingProperties()
                        ),
                        new P.BlipFill(new A.Blip { Embed = id }, new A.Stretch(new A.FillRectangle())),
                        new P.ShapeProperties(
                            new A.Transform2D(new A.Offset { X = 0, Y = 0 }, new A.Extents { Cx = Size, Cy = Size }),
                            new A.PresetGeometry(new A.AdjustValueList()) { Preset = A.ShapeTypeValues.Rectangle }
                        )
                    )
                )
                {
                    Uri = "http://schemas.openxmlformats.org/drawingml/2006/picture",
                }
            )
        )
        {
            DistanceFromTop = 0,
            DistanceFromBottom = 0,
            DistanceFromLeft = 0,
            DistanceFromRight = 0,
        };
    }
}
