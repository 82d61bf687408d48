using Procedures.Definitions;

namespace Procedures;

/// <summary>
/// Percentages as the reports print them: cut off after two decimals, never rounded. 1.465 of 1.576 is 92,95 %, and
/// unfinished work never shows as 100 %.
/// </summary>
public static class Percent
{
    /// <summary>Formats as "0,57 %", or without decimals if there are none: "50 %". Throws if the whole is zero.</summary>
    public static string Of(decimal part, decimal whole)
    {
        var cut = Cut(part, whole);
        return cut.ToString(cut == decimal.Truncate(cut) ? "#,0" : "#,0.00", Vietnamese.Culture) + " %";
    }

    /// <summary>Formats with two decimals always, for columns: "50,00 %".</summary>
    public static string InFull(decimal part, decimal whole) =>
        Cut(part, whole).ToString("#,0.00", Vietnamese.Culture) + " %";

    /// <summary>Returns the percentage as a number: 0.57. Throws if the whole is zero.</summary>
    public static decimal Cut(decimal part, decimal whole) => decimal.Truncate(part * 10_000 / whole) / 100;
}
