using Procedures.Definitions;

namespace Procedures;

/// <summary>
/// Percentages as the reports print them: cut off after two decimals, never rounded. 1.465 of 1.576 is 92,95 %, and nothing unfinished reads 100 %.
/// </summary>
public static class Percent
{
    /// <summary>"0,57 %"; whole ones without decimals: "50 %". Refuses a whole of nothing.</summary>
    public static string Of(decimal part, decimal whole)
    {
        var cut = Cut(part, whole);
        return cut.ToString(cut == decimal.Truncate(cut) ? "#,0" : "#,0.00", Vietnamese.Culture) + " %";
    }

    /// <summary>The same always with its two decimals, for columns: "50,00 %".</summary>
    public static string InFull(decimal part, decimal whole) =>
        Cut(part, whole).ToString("#,0.00", Vietnamese.Culture) + " %";

    /// <summary>The same as a number: 0.57. Refuses a whole of nothing.</summary>
    public static decimal Cut(decimal part, decimal whole) => decimal.Truncate(part * 10_000 / whole) / 100;
}
