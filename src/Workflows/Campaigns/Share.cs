namespace Procedures.Campaigns;

/// <summary>
/// A part of a whole. The percentage is cut off after two decimals and never rounded, so unfinished work never shows as
/// 100 %. 1.465 of 1.576 is 92,95 %, as in the printed reports.
/// </summary>
public readonly record struct Share(int Part, int Whole)
{
    /// <summary>"0,57 %"; empty if the whole is zero.</summary>
    public string Percent => PercentIn(Language.Vietnamese);

    /// <summary>"20/3.494".</summary>
    public string Fraction => FractionIn(Language.Vietnamese);

    /// <summary>The percentage in the given language.</summary>
    public string PercentIn(Language language) => Whole == 0 ? "" : Procedures.Percent.Format(Part, Whole, language);

    /// <summary>The fraction in the given language.</summary>
    public string FractionIn(Language language) => $"{language.Number(Part)}/{language.Number(Whole)}";
}
