using Procedures.Figures;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Which of several numbers counts: the one that was locked, one that was written down, or what is counted today.</summary>
public sealed class KnownFiguresTests
{
    private static readonly FigurePeriod Year = FigurePeriod.Year(2026);

    private static Dictionary<string, FigureNumber> Numbers(params (string Figure, long? N)[] all) =>
        all.ToDictionary(one => one.Figure, one => new FigureNumber(one.N));

    private static FigureLine Line(
        string figure,
        KnownFigures now,
        KnownFigures before,
        params FigureEntry[] entries
    ) => now.Lines([Figure.Find(figure)!], before, [.. entries]).Single();

    private static readonly KnownFigures Nothing = new(Year.YearBefore, Numbers());

    [Fact]
    public void What_was_locked_stays_and_what_came_later_stands_beside_it()
    {
        var line = Line(
            Figure.Members,
            new(Year, Numbers((Figure.Members, 42)), Numbers((Figure.Members, 40))),
            Nothing
        );
        (line.Now.N, line.Later?.Vi).ShouldBe((40, "nhập sau khi chốt: +2"));
        Line(Figure.Members, new(Year, Numbers((Figure.Members, 39)), Numbers((Figure.Members, 40))), Nothing)
            .Later?.Vi.ShouldBe("nhập sau khi chốt: −1");
        Line(Figure.Members, new(Year, Numbers((Figure.Members, 40)), Numbers((Figure.Members, 40))), Nothing)
            .Later.ShouldBeNull();
        Line(Figure.Members, new(Year, Numbers((Figure.Members, 40))), Nothing).Later.ShouldBeNull("nothing is locked");
    }

    [Fact]
    public void The_year_before_is_written_down_where_the_register_did_not_exist()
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
    public void A_target_is_what_the_number_is_measured_by()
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
    public void Of_several_entries_the_last_one_stands_and_one_that_was_taken_back_does_not()
    {
        FigureEntry Entry(long? number) => new(FigureEntry.Target, Figure.Admitted, Year, number, "");
        FigureEntry.Standing([Entry(9), Entry(8)]).Single().Number.ShouldBe(8);
        FigureEntry.Standing([Entry(9), Entry(null)]).ShouldBeEmpty();
    }
}
