namespace Procedures.Organisations;

/// <summary>How much of a day is known.</summary>
public enum KnownPart
{
    Day,
    Month,
    Year,
}

/// <summary>A date that may be only partly known: 25/09/1961, 4/1988 or 1961. An unknown day or month is stored as 1.</summary>
/// <param name="First">the first day that it can be</param>
public readonly record struct KnownDay(DateOnly First, KnownPart Part = KnownPart.Day)
{
    /// <summary>The last day that it can be.</summary>
    public DateOnly Last =>
        Part switch
        {
            KnownPart.Day => First,
            KnownPart.Month => First.AddMonths(1).AddDays(-1),
            KnownPart.Year => First.AddYears(1).AddDays(-1),
        };

    /// <summary>Whether both may be the same day: 1961 and 25/09/1961 agree.</summary>
    public bool Agrees(KnownDay other) => First <= other.Last && other.First <= Last;

    /// <summary>Prints the known parts of the date.</summary>
    public override string ToString() =>
        First.ToString(
            Part switch
            {
                KnownPart.Day => Dates.Pattern,
                KnownPart.Month => "M/yyyy",
                KnownPart.Year => "yyyy",
            },
            CultureInfo.InvariantCulture
        );
}
