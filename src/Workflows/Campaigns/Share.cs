using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>
/// A part of a whole. The percentage is cut off after two decimals and never rounded, so unfinished work never shows as
/// 100 %. 1.465 of 1.576 is 92,95 %, as in the printed reports.
/// </summary>
public readonly record struct Share(int Part, int Whole)
{
    /// <summary>"0,57 %"; empty if the whole is zero.</summary>
    public string Percent => Whole == 0 ? "" : Procedures.Percent.Of(Part, Whole);

    /// <summary>"20/3.494".</summary>
    public string Fraction => $"{Written(Part)}/{Written(Whole)}";

    private static string Written(int number) => number.ToString("#,0", Vietnamese.Culture);
}
