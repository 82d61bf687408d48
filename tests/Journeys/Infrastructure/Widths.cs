namespace Procedures.Journeys;

/// <summary>The screens for which pages are made, in pixels.</summary>
public static class Widths
{
    public const int Phone = 360,
        Laptop = 1024,
        Desk = 1280,
        Wide = 1920;

    /// <summary>Just wide enough for the side menu, which leaves tables the least room.</summary>
    public const int Tablet = 820;

    /// <summary>A journey runs at phone width. The group "browser" also runs it at desktop width.</summary>
    public static IEnumerable<TheoryDataRow<int>> ForJourney =>
        [new(Phone), new TheoryDataRow<int>(Desk).WithTrait("group", "browser")];

    /// <summary>A long journey runs at both widths, and only with the group "browser".</summary>
    public static IEnumerable<TheoryDataRow<int>> ForLongJourney =>
        [
            new TheoryDataRow<int>(Phone).WithTrait("group", "browser"),
            new TheoryDataRow<int>(Desk).WithTrait("group", "browser"),
        ];
}
