namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Finds the font of one row, because people paste rows between old and new lists. A name such as "Lê Thanh Tùng" is made of characters
/// that the old fonts use too, so its spelling and the rest of its row decide.
/// </summary>
internal static class RowFont
{
    /// <summary>
    /// Returns the fonts in which the row may be typed: one if it is clear, several if a person must choose, and none
    /// if no font gives a Vietnamese name.
    /// </summary>
    public static FontEncoding[] Find(TableFileRow row, SheetPlan plan)
    {
        var (name, sheetFont) = (plan.TypedName(row), plan.Encoding);
        var cellsFont = DetectFromCells(row, sheetFont);
        var expected = cellsFont ?? sheetFont;
        if (!OldFonts.MayBeOld(name))
            return VietnameseWords.HasForeignLetter(name) ? [] : [expected];
        var isPlainlyUnicode = expected == FontEncoding.Unicode && !VietnameseWords.HasForeignLetter(name);
        if (isPlainlyUnicode && (cellsFont is not null || VietnameseWords.AreAllSyllables(name)))
            return [expected];

        var best = BestFonts(name, expected);
        var isProven = best.Contains(expected) && (cellsFont is not null || isPlainlyUnicode);
        if (isProven)
            best = [expected];
        // A name in a minority language may be only partly Vietnamese. So the user is asked here only if the decoded
        // name has no Vietnamese syllable at all.
        if (best is [not FontEncoding.Unicode and var old] && VietnameseWords.HasNoSyllable(OldFonts.Decode(name, old)))
            return [FontEncoding.Unicode, old];
        if (isProven)
            return best;
        // It may be a Unicode name in a minority language, so Unicode stays among the choices.
        var mayBeUnicode = sheetFont == FontEncoding.Unicode && !VietnameseWords.HasForeignLetter(name);
        return mayBeUnicode ? [.. best.Prepend(FontEncoding.Unicode).Distinct()] : best;
    }

    /// <summary>
    /// Decodes a text when the user cannot be asked. A font other than the sheet's is used only if it gives Vietnamese
    /// words.
    /// </summary>
    public static string Decode(string text, FontEncoding sheetFont)
    {
        if (!OldFonts.MayBeOld(text) || sheetFont == FontEncoding.Unicode && !VietnameseWords.HasForeignLetter(text))
            return text;
        var best = OldFonts.Decode(text, BestFonts(text, sheetFont).FirstOrDefault(sheetFont));
        return VietnameseWords.AreAllSyllables(best) ? best : OldFonts.Decode(text, sheetFont);
    }

    /// <summary>The font that the row's letters prove; null if they would fit several.</summary>
    private static FontEncoding? DetectFromCells(TableFileRow row, FontEncoding sheetFont)
    {
        string? oldFontText = null;
        var hasUnicode = false;
        for (var column = 0; column < row.Width; column++)
        {
            if (row[column] is not { Kind: CellKind.Text, Raw: { } text })
                continue;
            if (OldFonts.HasUnicodeLetter(text))
                hasUnicode = true;
            else if (VietnameseWords.HasForeignLetter(text))
                oldFontText ??= text;
        }
        if (hasUnicode && (oldFontText is null || sheetFont == FontEncoding.Unicode))
            return FontEncoding.Unicode;
        if (oldFontText is null)
            return null;
        return sheetFont != FontEncoding.Unicode ? sheetFont
            : BestFonts(oldFontText, sheetFont) is [var only]
            && VietnameseWords.AreAllSyllables(OldFonts.Decode(oldFontText, only))
                ? only
            : null;
    }

    /// <summary>
    /// Returns the fonts in which the text looks most like Vietnamese. If two give the same text, the expected one is
    /// preferred.
    /// </summary>
    private static FontEncoding[] BestFonts(string text, FontEncoding expected)
    {
        var readings = Enum.GetValues<FontEncoding>()
            .OrderBy(font => font != expected)
            .Select(font => (Font: font, Text: OldFonts.Decode(text, font)))
            .Where(reading => !VietnameseWords.HasForeignLetter(reading.Text))
            .DistinctBy(reading => reading.Text);
        var best = readings.GroupBy(reading => VietnameseWords.Score(reading.Text)).MaxBy(same => same.Key);
        return best is null ? [] : [.. best.Select(reading => reading.Font)];
    }
}
