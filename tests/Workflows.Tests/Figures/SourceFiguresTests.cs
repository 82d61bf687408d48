using Procedures.Campaigns;
using Procedures.Figures;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Takes the numbers of published reports as inputs, and expects exactly what those reports printed.</summary>
public sealed class SourceFiguresTests
{
    [Theory]
    [InlineData(787, 1_800, "43,72 %")]
    [InlineData(1_465, 1_576, "92,95 %")]
    [InlineData(1_233, 1_576, "78,23 %")]
    [InlineData(506, 1_576, "32,10 %")]
    [InlineData(20, 3_494, "0,57 %")]
    [InlineData(275, 4_558, "6,03 %")]
    [InlineData(660, 4_558, "14,48 %")]
    [InlineData(4_102, 4_558, "89,99 %")]
    [InlineData(32, 64, "50,00 %")]
    public void A_share_is_cut_off_after_two_decimals(int part, int whole, string printed) =>
        new FigureNumber(part, whole).Percent.ShouldBe(printed);

    [Fact]
    public void A_register_of_the_same_size_reproduces_the_published_figures()
    {
        var register = ReportedProvince.Register();
        var november = register.Count(ReportedProvince.Root, FigurePeriod.YearTo(ReportedProvince.FirstList));
        var january = register.Count(ReportedProvince.Root, FigurePeriod.YearTo(new(2026, 1, 21)));
        string[] Printed(params string[] figures) =>
            [.. figures.Select(figure => $"{january[figure].Words.Vi} {january[figure].Percent}".TrimEnd())];
        Printed(Figure.Committees, Figure.Grassroots, Figure.Members).ShouldBe(["139", "1.950", "147.994"]);
        january[Figure.Members].ChangeSince(november[Figure.Members])!.Vi.ShouldBe("tăng 739");
        Printed(Figure.VillageCommittees, Figure.VillageHeads, Figure.VillageSecretaries)
            .ShouldBe(["1.465/1.576 92,95 %", "1.233/1.576 78,23 %", "506/1.576 32,10 %"]);

        var kinds = january
            .Where(figure => figure.Key.StartsWith(Figure.KindPrefix, StringComparison.Ordinal))
            .Select(figure => figure.Value)
            .ToArray();
        (kinds.Length, kinds.Sum(kind => kind.N)).ShouldBe((10, ReportedProvince.Cells));
        kinds.Select(kind => kind.Percent).ShouldContain("6,03 %");
        kinds.Select(kind => kind.Percent).ShouldContain("14,48 %");
    }

    [Fact]
    public void A_half_year_is_compared_with_the_annual_target_and_the_same_half_of_last_year()
    {
        var half = FigurePeriod.HalfYear(2026, 1);
        var known = new KnownFigures(half, ReportedProvince.Register().Count(ReportedProvince.Root, half));
        var lines = known.Lines(
            [Figure.Find(Figure.Admitted)!, Figure.Find(Figure.StruckOff)!],
            new(half.YearBefore, new Dictionary<string, FigureNumber>()),
            [
                new(FigureEntry.Target, Figure.Admitted, FigurePeriod.Year(2026), 1_800, "Nghị quyết"),
                new(FigureEntry.Typed, Figure.StruckOff, half.YearBefore, 64, "Biểu 1 năm 2025"),
            ]
        );
        (lines[0].Now.Words.Vi, lines[0].Now.Percent).ShouldBe(("787/1.800", "43,72 %"));
        (
            lines[1].Now.Words.Vi,
            lines[1].Now.ChangeSince(lines[1].Before)!.Vi,
            lines[1].Now.GrowthSince(lines[1].Before, Language.Vietnamese)
        ).ShouldBe(("32", "giảm 32", "−50,00 %"));
    }

    // the report gives only the growth, and this is the only whole base that produces it
    [Fact]
    public void Growth_since_the_base_year_is_cut_off_as_well() =>
        new FigureNumber(29_738).GrowthSince(new(17_491), Language.Vietnamese).ShouldBe("+70,01 %");

    [Fact]
    public void Unknown_a_share_of_zero_and_zero_are_printed_differently()
    {
        FigureNumber.Unknown.Words.Vi.ShouldBe("chưa có");
        new FigureNumber(0, 0).Words.Vi.ShouldBe("–");
        new FigureNumber(0, 0).Percent.ShouldBeNull();
        new FigureNumber(0).Words.Vi.ShouldBe("0");
        FigureNumber.Unknown.ChangeSince(new(64)).ShouldBeNull();
        new FigureNumber(3).GrowthSince(new(0), Language.Vietnamese).ShouldBeNull();
    }

    [Fact]
    public void A_campaign_prints_the_same_share() =>
        new Share(20, 3_494).Percent.ShouldBe(new FigureNumber(20, 3_494).Percent);
}
