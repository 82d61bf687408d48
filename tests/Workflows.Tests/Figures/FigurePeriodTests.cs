using Procedures.Figures;

namespace Procedures.Workflows.Tests.Figures;

public sealed class FigurePeriodTests
{
    private static DateOnly Day(int year, int month, int day) => new(year, month, day);

    [Fact]
    public void The_same_period_of_the_year_before_has_the_same_days()
    {
        FigurePeriod.HalfYear(2027, 1).YearBefore.ShouldBe(FigurePeriod.HalfYear(2026, 1));
        FigurePeriod.YearTo(Day(2027, 11, 20)).YearBefore.ShouldBe(new(Day(2026, 1, 1), Day(2026, 11, 20)));
    }

    [Fact]
    public void A_whole_February_is_compared_with_a_whole_one()
    {
        new FigurePeriod(Day(2028, 2, 1), Day(2028, 2, 29)).YearBefore.ShouldBe(new(Day(2027, 2, 1), Day(2027, 2, 28)));
        new FigurePeriod(Day(2029, 2, 1), Day(2029, 2, 28)).YearBefore.ShouldBe(new(Day(2028, 2, 1), Day(2028, 2, 29)));
    }

    [Fact]
    public void A_half_year_is_measured_against_the_target_of_its_year() =>
        FigurePeriod.HalfYear(2022, 1).TargetYear.ShouldBe(FigurePeriod.Year(2022));

    [Fact]
    public void A_period_is_named_as_in_official_reports()
    {
        FigurePeriod.HalfYear(2027, 1).Name.Vi.ShouldBe("6 tháng đầu năm 2027");
        FigurePeriod.HalfYear(2027, 2).Name.Vi.ShouldBe("6 tháng cuối năm 2027");
        FigurePeriod.Year(2027).Name.Vi.ShouldBe("năm 2027");
        new FigurePeriod(Day(2025, 1, 1), Day(2025, 11, 20)).Name.Vi.ShouldBe("từ 01/01/2025 đến 20/11/2025");
    }

    [Fact]
    public void A_period_cannot_end_before_it_begins() =>
        FigurePeriod.Create(Day(2027, 2, 1), Day(2027, 1, 31)).ShouldBeNull();
}
