namespace Procedures.Votes;

/// <summary>Writes a number of votes with its base, for a Vietnamese sentence.</summary>
public static class OutOf
{
    /// <summary>The largest base that could be misread as a share. The rules use shares such as 2/3 and 4/5.</summary>
    private const int LargestShareBase = 5;

    /// <summary>Returns "14/20". A small base is written "2 trong 3", because "2/3" reads as two thirds.</summary>
    public static string Vi(int votes, int all) =>
        all <= LargestShareBase
            ? string.Create(CultureInfo.InvariantCulture, $"{votes} trong {all}")
            : string.Create(CultureInfo.InvariantCulture, $"{votes}/{all}");
}
