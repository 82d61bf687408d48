namespace Procedures.Api.OfficeFiles.Texts;

/// <summary>One page of an uploaded document, from top to bottom.</summary>
/// <param name="Total">the pages of the document; null if that is not known before the end</param>
public sealed record TextPage(int Number, int? Total, IReadOnlyList<TextLine> Lines)
{
    public const int MaxPages = 1000;
}

/// <param name="BeginsParagraph">the layout separates it from the line before</param>
public sealed record TextLine(string Text, bool BeginsParagraph = false);
