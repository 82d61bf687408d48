namespace Procedures.Papers;

/// <summary>Numbers of papers as offices write them: "1-QĐ/ĐU", "01 - qđ/đu" and "01" are one number of the series QĐ/ĐU; "1a" is another.</summary>
public static class PaperNumbers
{
    /// <summary>Whether both are the same number of a series.</summary>
    public static bool AreSame(string one, string other, string series) =>
        Normalize(one, series) == Normalize(other, series);

    /// <summary>The digits with which a number begins; 0 where there are none.</summary>
    public static int SerialOf(string number)
    {
        var digits = new string([.. number.TrimStart().TakeWhile(char.IsAsciiDigit).Take(9)]);
        return digits.Length == 0 ? 0 : int.Parse(digits, CultureInfo.InvariantCulture);
    }

    /// <summary>As it is printed: "05-QĐ/ĐU".</summary>
    public static string Format(int serial, string series) =>
        series.Length > 0 ? $"{serial:00}-{series}" : $"{serial:00}";

    /// <summary>Adds the series to a number that was typed as digits only.</summary>
    public static string FormatInFull(string number, string series) =>
        number.Trim() is var typed && typed.Length > 0 && typed.All(char.IsAsciiDigit)
            ? Format(SerialOf(typed), series)
            : typed;

    /// <summary>Returns the letters and digits in upper case, without the series and without leading zeros.</summary>
    internal static string Normalize(string number, string series)
    {
        var plain = UpperLettersAndDigits(number);
        var name = UpperLettersAndDigits(series);
        if (name.Length > 0 && plain.EndsWith(name, StringComparison.Ordinal))
            plain = plain[..^name.Length];
        return plain.TrimStart('0');
    }

    private static string UpperLettersAndDigits(string text) =>
        string.Concat(Spelling.Normalize(text).Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
