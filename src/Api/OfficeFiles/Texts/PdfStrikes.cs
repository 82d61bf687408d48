using UglyToad.PdfPig.Annotations;
using UglyToad.PdfPig.Content;

namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>
/// Finds the struck-out letters of a page. A PDF has no such format: the writer draws a thin line through the letters,
/// or a reviewer adds an annotation.
/// </summary>
internal sealed class PdfStrikes(Page page)
{
    /// <summary>In points. A thicker shape is a background.</summary>
    private const double MaxThickness = 2;

    /// <summary>Heights above the baseline, as shares of the letter's size. An underline is lower.</summary>
    private const double MinHeight = 0.15,
        MaxHeight = 0.55;

    private readonly ILookup<int, Strike> byHeight = DrawnStrikes(page)
        .Concat(AnnotatedStrikes(page))
        .ToLookup(strike => (int)strike.Y);

    private sealed record Strike(double Left, double Right, double Y);

    public bool IsStruckOut(Letter letter)
    {
        var middle = (letter.StartBaseLine.X + letter.EndBaseLine.X) / 2;
        var size = Math.Min(letter.PointSize, page.Height);
        var bottom = letter.StartBaseLine.Y + MinHeight * size;
        var top = letter.StartBaseLine.Y + MaxHeight * size;
        for (var y = (long)bottom; byHeight.Count > 0 && y <= (int)top; y++)
            if (byHeight[(int)y].Any(Crosses))
                return true;
        return false;

        bool Crosses(Strike strike) =>
            strike.Y >= bottom && strike.Y <= top && strike.Left <= middle && middle <= strike.Right;
    }

    private static IEnumerable<Strike> DrawnStrikes(Page page) =>
        page
            .Paths.Where(path => path.IsStroked || path.IsFilled)
            .SelectMany(path => path)
            .Select(part => part.GetBoundingRectangle())
            .Where(box => box is { Height: <= MaxThickness, Width: > MaxThickness })
            .Select(box => new Strike(box!.Value.Left, box.Value.Right, box.Value.Centroid.Y));

    private static IEnumerable<Strike> AnnotatedStrikes(Page page) =>
        from annotation in page.GetAnnotations()
        where annotation.Type == AnnotationType.StrikeOut
        from line in annotation.QuadPoints
        let corners = line.Points.ToArray()
        select new Strike(corners.Min(at => at.X), corners.Max(at => at.X), corners.Average(at => at.Y));
}
