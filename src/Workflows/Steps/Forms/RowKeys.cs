namespace Procedures.Steps;

/// <summary>Compares the values of a <see cref="Field.Unique"/> column.</summary>
public static class RowKeys
{
    /// <summary>
    /// Returns the same key for values that differ only in capitals, spaces, or the leading zeros that a spreadsheet
    /// drops.
    /// </summary>
    public static string Create(string? value)
    {
        var key = string.Concat((value ?? "").Where(letter => !char.IsWhiteSpace(letter))).ToUpperInvariant();
        return key.Length > 0 && key.All(char.IsAsciiDigit) ? key.TrimStart('0').PadLeft(1, '0') : key;
    }
}
