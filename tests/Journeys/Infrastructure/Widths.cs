namespace Procedures.Journeys;

/// <summary>The two screens for which pages are made, in pixels.</summary>
public static class Widths
{
    public const int Phone = 360,
        Desk = 1280;

    /// <summary>A journey is walked on the phone and checks its pages at both widths on the way. In the part "desk" it is walked at the desk too.</summary>
    public static IEnumerable<TheoryDataRow<int>> Walked =>
        [new(Phone), new TheoryDataRow<int>(Desk).WithTrait("part", "desk")];

    /// <summary>The same for a long journey, whose walk on the phone belongs to the part "journeys".</summary>
    public static IEnumerable<TheoryDataRow<int>> WalkedLong =>
        [
            new TheoryDataRow<int>(Phone).WithTrait("part", "journeys"),
            new TheoryDataRow<int>(Desk).WithTrait("part", "desk"),
        ];
}
