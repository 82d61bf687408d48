namespace Procedures.Api.OfficeFiles.Pdf;

/// <summary>Distributes strips over pages.</summary>
internal static class PageBreaks
{
    /// <param name="height">the room between the margins</param>
    /// <returns>at least one page</returns>
    public static List<List<Strip>> Break(List<Strip> strips, double height)
    {
        var pages = new List<List<Strip>>();
        var start = 0;
        while (start < strips.Count)
        {
            var head = strips[start].Head;
            var end = EndOfPage(strips, start, height - head.Sum(row => row.Height));
            List<Strip> page = [.. head, .. strips[start..end]];
            if (page.Exists(strip => strip.Marks.Count > 0))
                pages.Add(page);
            start = end;
        }
        return pages.Count > 0
            ? pages
            :
            [
                [],
            ];
    }

    private static int EndOfPage(List<Strip> strips, int start, double room)
    {
        var usedHeight = strips[start].Before + strips[start].Height;
        int? lastBreak = null;
        for (var next = start + 1; next < strips.Count; next++)
        {
            var above = strips[next - 1];
            if (!above.StaysWithNext)
                lastBreak = next;
            usedHeight += strips[next].GapAfter(above) + strips[next].Height;
            // strips that should stay together are split when they fill a whole page
            if (usedHeight > room)
                return lastBreak ?? next;
        }
        return strips.Count;
    }
}
