using Procedures.Figures;
using Procedures.Figures.Forms;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Figures written as sentences for a report.</summary>
public sealed class FigureSentencesTests
{
    private static FigureLine Line(string figure, FigureNumber now, long? before = null) =>
        new(Figure.Find(figure)!, now, new(before));

    [Fact]
    public void A_sentence_gives_the_share_and_the_change_since_last_year()
    {
        FigureSentences
            .Describe(Line(Figure.Admitted, new(787, 1_800), 702))
            .ShouldBe(
                "Kết nạp đảng viên: 787, đạt 43,72 % chỉ tiêu năm (787/1.800); tăng 85 so với cùng kỳ năm trước."
            );
        FigureSentences
            .Describe(Line(Figure.StruckOff, new(32), 64))
            .ShouldBe("Xóa tên: 32; giảm 32 so với cùng kỳ năm trước.");
        FigureSentences
            .Describe(Line(Figure.VillageCommittees, new(1_465, 1_576), 1_400))
            .ShouldBe("Chi bộ thôn có chi ủy: 1.465/1.576, đạt 92,95 %.");
        FigureSentences.Describe(Line(Figure.Members, new(147_994))).ShouldBe("Tổng số đảng viên: 147.994.");
    }

    [Fact]
    public void Unknown_figures_and_shares_of_zero_get_no_sentence() =>
        FigureSentences
            .Describe([
                Line(Figure.Disciplined, FigureNumber.Unknown),
                Line(Figure.VillageHeads, new(0, 0)),
                Line(Figure.Members, new(0)),
            ])
            .ShouldHaveSingleItem()
            .Sentences.ShouldBe(["Tổng số đảng viên: 0."]);
}
