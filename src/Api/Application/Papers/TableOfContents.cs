using static System.Net.WebUtility;

namespace Procedures.Api.Application.Papers;

/// <summary>Prints the table of contents of a case file (mục lục văn bản).</summary>
internal static class TableOfContents
{
    public static string Print(string title, IReadOnlyList<PrintedPaperView> papers, IReadOnlyList<int> firstPages)
    {
        var isRestricted = papers.Any(paper => paper.Html.Contains("class=\"restricted\"", StringComparison.Ordinal));
        var marking = isRestricted ? """<p class="restricted">HẠN CHẾ</p>""" : "";
        var rows = papers.Select((printed, at) => Row(at + 1, printed, firstPages[at]));
        return $"""
            {marking}
            <h1>Mục lục văn bản</h1>
            <p class="about">{HtmlEncode(title)}</p>
            <table>
              <thead><tr>
                <th>TT</th><th>Số, ký hiệu</th><th>Ngày</th><th>Tên văn bản</th><th>Nơi ban hành</th><th>Trang</th>
              </tr></thead>
              <tbody>{string.Concat(rows)}</tbody>
            </table>
            """;
    }

    private static string Row(int place, PrintedPaperView printed, int page)
    {
        var paper = printed.Paper;
        var name = paper.Name;
        if (printed.PartlyVoid is not null)
            name += " (hết hiệu lực một phần)";
        else if (paper.Lapsed)
            name += " (hết hiệu lực)";
        if (printed.Corrections.Count > 0)
            name += " (đã được đính chính)";
        string?[] cells = [$"{place}", paper.Number, paper.Date.Print(), name, paper.Issuer, $"{page}"];
        return $"<tr>{string.Concat(cells.Select(cell => $"<td>{HtmlEncode(cell)}</td>"))}</tr>";
    }
}
