using AngleSharp.Dom;
using DocumentFormat.OpenXml;
using A = DocumentFormat.OpenXml.Drawing;
using W = DocumentFormat.OpenXml.Wordprocessing;
using WP = DocumentFormat.OpenXml.Drawing.Wordprocessing;
using WS = DocumentFormat.OpenXml.Office2010.Word.DrawingShape;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>Converts a sparkline (<c>svg.spark</c>) to a Word shape on a line of its own.</summary>
internal static class WordCurve
{
    /// <summary>In twentieths of a point. The curve fits into a line of a table.</summary>
    private const int Width = 1100,
        Height = 220;

    /// <summary>English Metric Units (EMU) in a twentieth of a point.</summary>
    private const long EmuPerTwip = 635;

    /// <summary>The ids of curves start high, because the pictures in the margins are numbered from 1.</summary>
    private const uint FirstId = 1_000;

    /// <summary>Converts a sparkline to a paragraph. Returns null for any other picture.</summary>
    public static W.Paragraph? Read(IElement svg, string style)
    {
        var points = NumbersOf(svg.QuerySelector("polyline")?.GetAttribute("points")).Chunk(2).ToArray();
        if (
            !svg.ClassList.Contains("spark")
            || NumbersOf(svg.GetAttribute("viewBox")) is not [_, _, > 0 and var width, > 0 and var height]
            || points is not [_, .., [_, _]]
        )
            return null;
        var path = new A.Path { Width = Width, Height = Height };
        foreach (var point in points)
        {
            var scaled = new A.Point { X = $"{point[0] * Width / width}", Y = $"{point[1] * Height / height}" };
            path.Append(path.HasChildren ? new A.LineTo(scaled) : (OpenXmlElement)new A.MoveTo(scaled));
        }
        var id = FirstId + (uint)svg.Owner!.QuerySelectorAll("svg").Index(svg);
        var paragraph = WordLine.Empty(style);
        paragraph.Append(new W.Run(new W.Drawing(Shape(path, id))));
        return paragraph;
    }

    /// <summary>The points of a paragraph's curve, from its upper left corner in twentieths of a point. Empty if it has none.</summary>
    public static (int X, int Y)[] PointsIn(W.Paragraph paragraph) =>
        [.. paragraph.Descendants<A.Point>().Select(point => (NumbersOf(point.X)[0], NumbersOf(point.Y)[0]))];

    private static int[] NumbersOf(string? text) =>
        [
            .. (text ?? "")
                .Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
                .Select(part => int.TryParse(part, CultureInfo.InvariantCulture, out var number) ? number : 0),
        ];

    private static WP.Inline Shape(A.Path path, uint id)
    {
        const long WidthInEmu = Width * EmuPerTwip;
        const long HeightInEmu = Height * EmuPerTwip;
        const int OnePoint = 12_700;
        var shape = new WS.WordprocessingShape(
            new WS.NonVisualDrawingShapeProperties(),
            new WS.ShapeProperties(
                new A.Transform2D(new A.Offset { X = 0, Y = 0 }, new A.Extents { Cx = WidthInEmu, Cy = HeightInEmu }),
                new A.CustomGeometry(new A.PathList(path)),
                new A.NoFill(),
                new A.Outline(new A.SolidFill(new A.RgbColorModelHex { Val = "000000" })) { Width = OnePoint }
            ),
            new WS.TextBodyProperties()
        );
        return new WP.Inline(
            new WP.Extent { Cx = WidthInEmu, Cy = HeightInEmu },
            new WP.DocProperties { Id = id, Name = $"Curve {id}" },
            new A.Graphic(new A.GraphicData(shape) { Uri = shape.NamespaceUri })
        );
    }
}
