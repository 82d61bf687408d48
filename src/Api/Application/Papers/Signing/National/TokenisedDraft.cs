using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace Procedures.Api.Application.Papers.Signing.National;

internal enum PaperPart
{
    /// <summary>
    /// The letterhead and the recipients. The national system fills them in, so they are not compared.
    /// </summary>
    Frame,

    Text,

    /// <summary>The signer's post and name. A signature or a seal may cover them.</summary>
    Signature,
}

internal sealed record DraftWord(string Text, PaperPart Part);

/// <summary>The words of a draft paper, in the order in which its Word file prints them.</summary>
internal sealed class TokenisedDraft
{
    private static readonly string[] InlineTags = ["strong", "b", "em", "i", "u", "span", "sup", "sub", "small"];

    private readonly List<DraftWord> words = [];
    private readonly StringBuilder line = new();
    private bool isBeforeTitle;

    public TokenisedDraft(string html)
    {
        using var document = new HtmlParser().ParseDocument(html);
        isBeforeTitle = document.QuerySelector("h1") is not null;
        Read(document.Body!, PaperPart.Text);
        var headerRows = document.QuerySelectorAll("tr").Where(IsHeadRow).GroupBy(row => row.ParentElement);
        TableHeads = [.. headerRows.Select(rows => string.Concat(rows.Select(row => row.TextContent)))];
    }

    public IReadOnlyList<DraftWord> Words => words;

    /// <summary>The texts that are printed again on each page of their table.</summary>
    public IReadOnlyList<string> TableHeads { get; }

    private void Read(IElement element, PaperPart parentPart)
    {
        var isBlock = !InlineTags.Contains(element.LocalName);
        if (isBlock)
            EndLine(parentPart);
        isBeforeTitle &= element.LocalName != "h1";
        // an official letter (công văn) is printed without a title
        if (element.Matches(".letter > h1"))
            return;

        var part = PartOf(element, parentPart);
        line.Append(ListMarkOf(element));
        foreach (var node in element.ChildNodes)
        {
            if (node is IElement child)
                Read(child, part);
            else if (node is IText text)
                line.Append(text.Data);
        }
        if (isBlock)
            EndLine(part);
    }

    private void EndLine(PaperPart part)
    {
        var found = line.ToString().Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);
        words.AddRange(found.Select(word => new DraftWord(word, isBeforeTitle ? PaperPart.Frame : part)));
        line.Clear();
    }

    private static PaperPart PartOf(IElement element, PaperPart parentPart)
    {
        if (element.Matches(".heads, .to"))
            return PaperPart.Frame;
        return element.Matches(".sign") ? PaperPart.Signature : parentPart;
    }

    private static string ListMarkOf(IElement element)
    {
        if (element.Matches("ol > li"))
            return $"{element.ParentElement!.Children.TakeWhile(item => item != element).Count() + 1}. ";
        return element.Matches("ul:not(.to) > li") ? "– " : "";
    }

    private static bool IsHeadRow(IElement row) =>
        row.Matches("thead > tr") || row.Children.All(cell => cell.LocalName == "th");
}
