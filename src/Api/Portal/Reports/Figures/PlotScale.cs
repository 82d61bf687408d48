using System.Text.Encodings.Web;

namespace Procedures.Api.Portal.Reports.Figures;

/// <summary>The scales and labels of small charts.</summary>
internal static class PlotScale
{
    /// <summary>Returns a round even number that is not less than the given one: 2, 4, 10, 20, 40, 100 …</summary>
    public static int AxisMaximum(int largestValue)
    {
        var top = 2;
        for (var step = 0; top < largestValue; step++)
            top = step % 3 == 1 ? top / 2 * 5 : top * 2;
        return top;
    }

    public static string Label(int x, int y, string anchor, string text, string cssClass = "") =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""<text x="{x}" y="{y}" text-anchor="{anchor}" class="{cssClass}">{HtmlEncoder.Default.Encode(text)}</text>"""
        );
}
