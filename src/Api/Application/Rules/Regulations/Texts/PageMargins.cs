using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Texts;

namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>
/// Removes headers, footers and page numbers, which would appear in the middle of a clause at a page break.
/// </summary>
internal static partial class PageMargins
{
    private const int LinesInMargin = 2;

    public static IEnumerable<TextPage> Remove(IReadOnlyList<TextPage> pages)
    {
        // odd and even pages may have different headers
        var minPages = Math.Max(2, pages.Count / 3);
        var repeated = pages
            .SelectMany(page => page.Lines.Where((_, index) => IsInMargin(page, index)).Select(ShapeOf).Distinct())
            .CountBy(shape => shape)
            .Where(shape => shape.Value >= minPages)
            .Select(shape => shape.Key)
            .ToHashSet();
        return pages.Select(page => page with { Lines = Body(page) });

        TextLine[] Body(TextPage page)
        {
            var header = page.Lines.Take(LinesInMargin).TakeWhile(IsHeaderOrFooter).Count();
            var footer = page.Lines.Skip(header).TakeLast(LinesInMargin).Reverse().TakeWhile(IsHeaderOrFooter).Count();
            TextLine[] body = [.. page.Lines.Skip(header).SkipLast(footer)];
            // the space below a header does not begin a paragraph
            if (header > 0 && body.Length > 0)
                body[0] = body[0] with { BeginsParagraph = false };
            return body;
        }

        bool IsHeaderOrFooter(TextLine line) =>
            PageNumber().IsMatch(line.Text) || (repeated.Contains(ShapeOf(line)) && !MayBeClause().IsMatch(line.Text));
    }

    private static bool IsInMargin(TextPage page, int index) =>
        index < LinesInMargin || index >= page.Lines.Count - LinesInMargin;

    private static string ShapeOf(TextLine line) => Digits().Replace(line.Text, "0");

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();

    [GeneratedRegex(
        @"^(trang |- ?)?[0-9]{1,4}( ?/ ?[0-9]+| ?-)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex PageNumber();

    /// <summary>A header neither begins with the number of a clause nor ends as a sentence does.</summary>
    [GeneratedRegex(@"^(Điều [0-9]|[0-9]+\.|\p{Ll}\))|[.;:]$")]
    private static partial Regex MayBeClause();
}
