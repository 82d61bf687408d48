using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

internal enum NumberState
{
    Whole,
    ZerosRestored,
    Cut,
    OldIdentityCard,
    Wrong,
}

/// <summary>Reads a person's identity and card numbers, which Excel often treats as numeric values.</summary>
internal static class MemberNumbers
{
    /// <summary>
    /// Reads a personal number of 12 digits, and restores the leading zeros that Excel dropped.
    /// Nine digits are an old identity card, not a personal number.
    /// </summary>
    public static (string? Value, NumberState State) ReadPersonalId(in Cell cell, string text) =>
        DigitsOf(text) switch
        {
            null => (null, NumberState.Cut),
            { Length: 12 } whole => (whole, NumberState.Whole),
            { Length: 10 or 11 } cut when HasLostZeros(cell, cut) => (cut.PadLeft(12, '0'), NumberState.ZerosRestored),
            { Length: 9 } => (null, NumberState.OldIdentityCard),
            { Length: 7 or 8 } old when HasLostZeros(cell, old) => (null, NumberState.OldIdentityCard),
            _ => (null, NumberState.Wrong),
        };

    /// <summary>Reads a card number: eight digits, or the twelve of the personal number.</summary>
    public static (string? Value, NumberState State) ReadCardNumber(in Cell cell, string text) =>
        DigitsOf(text) switch
        {
            null => (null, NumberState.Cut),
            { Length: 8 or 12 } whole => (whole, NumberState.Whole),
            { Length: 10 or 11 } cut when HasLostZeros(cell, cut) => (cut.PadLeft(12, '0'), NumberState.ZerosRestored),
            { Length: >= 5 and <= 7 } cut when HasLostZeros(cell, cut) => (
                cut.PadLeft(8, '0'),
                NumberState.ZerosRestored
            ),
            _ => (null, NumberState.Wrong),
        };

    /// <summary>Checks the number against birth year and sex. The 4th digit gives sex and century, and the 5th and 6th give the year.</summary>
    public static bool MatchesBirthAndSex(string personal, KnownDay birth, string? sex)
    {
        var sexAndCentury = personal[3] - '0';
        var year = birth.First.Year;
        return sexAndCentury / 2 == year / 100 - 19
            && int.Parse(personal.AsSpan(4, 2), CultureInfo.InvariantCulture) == year % 100
            && (sex is null || sexAndCentury % 2 == (sex == "female" ? 1 : 0));
    }

    /// <summary>Returns the digits without spaces and dots. Null if Excel has rounded the number, as in 9.9071E+10.</summary>
    private static string? DigitsOf(string text)
    {
        if (
            text.IndexOfAny(['E', 'e']) is > 0 and var power
            && int.TryParse(text[(power + 1)..], CultureInfo.InvariantCulture, out var places)
            && text[..power].All(letter => char.IsAsciiDigit(letter) || letter is '.' or ',')
        )
        {
            var all = string.Concat(text[..power].Where(char.IsAsciiDigit));
            return all.Length == places + 1 ? all : null;
        }
        return text.Any(char.IsLetter) ? "" : string.Concat(text.Where(char.IsAsciiDigit));
    }

    private static bool HasLostZeros(in Cell cell, string digits) => cell.Kind == CellKind.Number && digits[0] != '0';
}
