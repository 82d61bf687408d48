using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Definitions;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Reads a number cell as its format shows it, with a decimal comma.</summary>
public static partial class NumberCells
{
    private const string AllDecimals = "0.##########";
    private const int MaxFormatLength = 255;

    /// <summary>The whole text of the cell: 7 in the format "TS"000 is TS007.</summary>
    public static string Text(Cell cell)
    {
        if (DigitsOf(cell) is null)
            return FormatNumber(cell.Number, AllDecimals);
        // .NET reads digits, quoted words and escaped letters as Excel does
        var format = Layout().Replace(cell.Format!.Split(';')[0], "");
        return FormatNumber(cell.Number, format).Trim();
    }

    /// <summary>Only the number, without thousands separators and words: 72,333 in the format 0.0 "điểm" is 72,3.</summary>
    public static string Amount(Cell cell)
    {
        if (DigitsOf(cell) is not { } digits)
            return FormatNumber(cell.Number, AllDecimals);
        var number = digits.Groups["percent"].Success ? cell.Number * 100 : cell.Number;
        return FormatNumber(number, "0." + new string('#', digits.Groups["decimals"].Length));
    }

    /// <summary>Null for the general format, and for one that shows fractions, powers of ten or thousands only.</summary>
    private static Match? DigitsOf(Cell cell)
    {
        if (cell.Format is not { Length: <= MaxFormatLength } format)
            return null;
        var digits = Digits().Match(XlsxStyles.WithoutLiterals(format));
        return digits.Success ? digits : null;
    }

    private static string FormatNumber(double number, string format) => number.ToString(format, Vietnamese.Culture);

    [GeneratedRegex(
        @"^[ $]*[0#]([0#, -]*[0#])?(\.(?<decimals>[0#]+))? *(?<percent>%)? *$",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Digits();

    /// <summary>Colours, currencies, and the marks that only move the number within its cell.</summary>
    [GeneratedRegex(@"\[[^\]]*\]|_.|\*.")]
    private static partial Regex Layout();
}
