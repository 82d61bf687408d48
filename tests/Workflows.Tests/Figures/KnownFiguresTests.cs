using Procedures.Figures;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Which of several numbers counts: the one that was locked, one that was written down, or what is counted today.</summary>
public sealed class KnownFiguresTests
{
    private static readonly FigurePeriod Year = FigurePeriod.Year(2026);

    private static Dictionary<string, FigureNumber> Numbers(params (string Figure, long? N)[] all) =>
        all.ToDictionary(number => number.Figure, number => new FigureNumber(number.N));

    private static FigureLine Line(
        string figure,
        KnownFigures now,
        KnownFigures before,
        params FigureEntry[] entries
    ) => now.Lines([Figure.Find(figure)!], before, [.. entries]).Single();

    private static readonly KnownFigures Nothing = new(Year.YearBefore, Numbers());

    [Fact]
    public void A_locked_figure_stays_and_later_changes_are_shown_separately()
    {
        var line = Line(
            Figure.Members,
            new(Year, Numbers((Figure.Members, 42)), Numbers((Figure.Members, 40))),
            Nothing
        );
        (line.Now.N, line.Later?.Vi).ShouldBe((40, "nhập sau khi chốt: +2"));
        Line(Figure.Members, new(Year, Numbers((Figure.Members, 39)), Numbers((Figure.Members, 40))), Nothing)
            .Later.ShouldNotBeNull()
            .Vi.ShouldBe("nhập sau khi chốt: −1");
        Line(Figure.Members, new(Year, Numbers((Figure.Members, 40)), Numbers((Figure.Members, 40))), Nothing)
            .Later.ShouldBeNull();
        Line(Figure.Members, new(Year, Numbers((Figure.Members, 40))), Nothing).Later.ShouldBeNull("nothing is locked");
    }

    [Fact]
    public void The_previous_year_uses_an_entered_figure_if_the_register_has_none()
    {
        var line = Line(
            Figure.StruckOff,
            new(Year, Numbers((Figure.StruckOff, 32))),
            Nothing,
            new FigureEntry(FigureEntry.Typed, Figure.StruckOff, Year.YearBefore, 64, "Biểu 1 năm 2025")
        );
        line.Now.ChangeSince(line.Before)!.Vi.ShouldBe("giảm 32");
    }

    [Fact]
    public void A_figure_is_shown_as_a_percentage_of_its_target()
    {
        var half = FigurePeriod.HalfYear(2022, 1);
        var line = Line(
            Figure.Admitted,
            new(half, Numbers((Figure.Admitted, 787))),
            Nothing,
            new FigureEntry(FigureEntry.Target, Figure.Admitted, FigurePeriod.Year(2022), 1_800, "Nghị quyết")
        );
        (line.Now.Percent, line.TargetSource).ShouldBe(("43,72 %", "Nghị quyết"));
    }

    [Fact]
    public void The_latest_entry_counts_unless_it_was_cleared()
    {
        FigureEntry Entry(long? number) => new(FigureEntry.Target, Figure.Admitted, Year, number, "");
        FigureEntry.CurrentEntries([Entry(9), Entry(8)]).Single().Number.ShouldBe(8);
        FigureEntry.CurrentEntries([Entry(9), Entry(null)]).ShouldBeEmpty();
    }
}
