namespace Procedures.Api.OfficeFiles.Word;

/// <summary>How papers of the Party are laid out: lengths in twentieths of a point, letters in half points. The style sheet has the same for the printed page.</summary>
internal static class SheetLayout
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
    public const int Across = Width - Left - Right;

    /// <summary>The same on a sheet that lies across, as books do.</summary>
    public const int AcrossBooks = Height - Left - Right;

    /// <summary>The left half of a paper's head, 75 mm; the right one has the rest, 90 mm on a sheet that stands.</summary>
    public const int Head = 4252;

    /// <summary>From one line to the next, exactly; the first line of a paragraph begins 10 mm in; between two paragraphs.</summary>
    public const int Line = 360,
        Indent = 567,
        Between = 120;

    public const int Letters = 28,
        Nation = 30,
        Title = 32,
        Small = 24;

    /// <summary>Room for a signature: five lines, the last of which is the paragraph's own.</summary>
    public const int Signing = 4 * Line;

    /// <summary>Beside the words of a cell, above and below them.</summary>
    public const int Padding = 85,
        Above = 28;

    /// <summary>From the sheet's edge to what stands in the upper margin: the code of the first page, the number of the others.</summary>
    public const int Edge = 283,
        NumberAt = 567;

    /// <summary>The code is 12.5 mm wide, in the units of pictures.</summary>
    public const long Code = 450_000;
}
