using Procedures.Definitions;

namespace Procedures;

/// <summary>Numbers as each language writes them: 1.950,5 in Vietnamese, and 1,950.5 in English.</summary>
public static class Numbers
{
    public static NumberFormatInfo NumberFormat(this Language language) =>
        language == Language.English ? NumberFormatInfo.InvariantInfo : Vietnamese.Culture;

    /// <summary>Groups the thousands, and rounds to at most two decimals.</summary>
    public static string Number(this Language language, decimal number) =>
        number.ToString("#,0.##", language.NumberFormat());

    /// <summary>The number in both languages.</summary>
    public static Text Format(decimal number) =>
        new(Language.Vietnamese.Number(number), Language.English.Number(number));
}
