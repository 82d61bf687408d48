namespace Procedures;

/// <summary>
/// Percentages as the reports print them: cut off after two decimals, never rounded. 1.465 of 1.576 is 92,95 %, and
/// unfinished work never shows as 100 %.
/// </summary>
public static class Percent
{
    /// <summary>Formats as "0,57 %", or without decimals if there are none: "50 %". Throws if the whole is zero.</summary>
    public static string Format(decimal part, decimal whole) => Format(part, whole, Language.Vietnamese);

    /// <summary>The same in a language. English has "0.57%".</summary>
    public static string Format(decimal part, decimal whole, Language language)
    {
        var percentage = Truncated(part, whole);
        return Print(percentage, percentage == decimal.Truncate(percentage) ? "#,0" : "#,0.00", language);
    }

    /// <summary>
    /// Formats the share of a vote for a paper: 1 of 15 is "6,67 %". It is never rounded up to a whole percent or past a
    /// third, because a share that has missed such a threshold would seem to meet it.
    /// </summary>
    public static string FormatRounded(decimal part, decimal whole)
    {
        var rounded = decimal.Round(part * 100 / whole, 2, MidpointRounding.AwayFromZero);
        var passesThird = decimal.Floor(rounded * 3 / 100) > decimal.Floor(part * 3 / whole);
        return passesThird || decimal.IsInteger(rounded) ? Format(part, whole) : Format(rounded, 100);
    }

    /// <summary>Formats with two decimals always, for columns: "50,00 %".</summary>
    public static string FormatWithDecimals(decimal part, decimal whole) =>
        FormatWithDecimals(part, whole, Language.Vietnamese);

    public static string FormatWithDecimals(decimal part, decimal whole, Language language) =>
        Print(Truncated(part, whole), "#,0.00", language);

    /// <summary>Returns the percentage as a number: 0.57. Throws if the whole is zero.</summary>
    public static decimal Truncated(decimal part, decimal whole) => decimal.Truncate(part * 10_000 / whole) / 100;

    private static string Print(decimal percentage, string format, Language language) =>
        percentage.ToString(format, language.NumberFormat()) + language.Say(" %", "%");
}
