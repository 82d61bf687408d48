using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Storage.Papers.Signing;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Reads the plain text of printed papers.</summary>
internal static class PaperText
{
    /// <summary>
    /// Returns the text of each signature block: in whose name, with which post and by whom the paper is signed.
    /// </summary>
    public static string[] SignatureBlocks(string html)
    {
        using var document = new HtmlParser().ParseDocument(html);
        return [.. document.QuerySelectorAll(".sign").Select(block => block.TextContent)];
    }

    public static ChangedPassage[] Changes(IEnumerable<string> earlier, IEnumerable<string> now)
    {
        var oldWords = WordsOf(earlier);
        var newWords = WordsOf(now);
        var blocks = WordDiff.Blocks(oldWords, newWords);
        return [.. blocks.Select(block => WordDiff.Passage(block, oldWords, newWords, WordDiff.Quote.Later))];
    }

    private static string[] WordsOf(IEnumerable<string> papers)
    {
        using var document = new HtmlParser().ParseDocument(string.Concat(papers));
        var words = document.Descendants<IText>().SelectMany(text => text.Data.Split());
        return [.. words.Where(word => word.Length > 0)];
    }
}
