using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>A paper as both the Word file and the PDF file read it.</summary>
internal sealed class ParsedPaper
{
    /// <summary>Finds a table of eight columns or more, or one marked as landscape. The style sheet has the same rule for the printed page.</summary>
    private const string WideTable = "tr > :nth-child(8), table.landscape";

    private readonly IElement body;

    public ParsedPaper(WordPaper paper)
    {
        body = new HtmlParser().ParseDocument(paper.Html).Body!;
        IsLandscape = paper.IsLandscape || body.QuerySelector(WideTable) is not null;
    }

    public bool IsLandscape { get; }

    public int LineWidth => IsLandscape ? PaperLayout.LandscapeTextWidth : PaperLayout.TextWidth;

    public IEnumerable<Block> Blocks(WordLists lists) =>
        new WordBlocks(lists, LineWidth).ReadChildren(body, WordStyles.Body);
}
