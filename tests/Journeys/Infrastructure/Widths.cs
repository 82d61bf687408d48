namespace Procedures.Journeys;

/// <summary>The two screens for which pages are made, in pixels.</summary>
public static class Widths
{
    public const int Phone = 360,
        Desk = 1280;

    /// <summary>A journey is walked on the phone and checks its pages at both widths on the way. With --all it is walked at the desk too.</summary>
    public static IEnumerable<TheoryDataRow<int>> Walked =>
        [new(Phone), new TheoryDataRow<int>(Desk).WithTrait("run", "all")];
}
