namespace Procedures.Api.OfficeFiles.Word;

/// <summary>
/// The layout of Party papers. Lengths are in twentieths of a point, and font sizes in half points.
/// The style sheet has the same values for the printed page.
/// </summary>
internal static class PaperLayout
{
    /// <summary>A4.</summary>
    public const int Width = 11906,
        Height = 16838;

    /// <summary>20, 20, 30 and 15 mm.</summary>
    public const int Top = 1134,
        Bottom = 1134,
        Left = 1701,
        Right = 850;

    /// <summary>What is left between the margins.</summary>
    public const int TextWidth = Width - Left - Right;

    /// <summary>The width between the margins on a landscape page, which paper registers use.</summary>
    public const int LandscapeTextWidth = Height - Left - Right;

    /// <summary>The left half of the letterhead, 75 mm. The right half takes the rest, 90 mm on a portrait page.</summary>
    public const int LetterheadLeftWidth = 4252;

    /// <summary>The exact line height, the first-line indent (10 mm) and the space between paragraphs.</summary>
    public const int LineHeight = 360,
        Indent = 567,
        ParagraphSpacing = 120;

    public const int BodyFontSize = 28,
        PartyNameFontSize = 30,
        TitleFontSize = 32,
        SmallFontSize = 24;

    /// <summary>Room for a signature: five lines, the last of which is the paragraph's own.</summary>
    public const int SignatureHeight = 4 * LineHeight;

    /// <summary>The horizontal and the vertical padding of a cell.</summary>
    public const int Padding = 85,
        VerticalPadding = 28;

    /// <summary>The distances from the page's edge to the QR code on the first page, and to the page number on the others.</summary>
    public const int EdgeOffset = 283,
        PageNumberOffset = 567;

    /// <summary>The footer's font size, line height and distance from the page's edge.</summary>
    public const int FooterFontSize = 20,
        FooterLineHeight = 240,
        FooterOffset = 800;

    /// <summary>The width of the QR code: 12.5 mm in English Metric Units (EMU).</summary>
    public const long QrCodeSize = 450_000;
}
