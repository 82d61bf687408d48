using System.Globalization;
using Procedures.Api.Application.Papers.Printing;

namespace Procedures.Api.Tests.Papers;

public sealed class CitationTests
{
    private const string ByCentre = " của Ban Chấp hành Trung ương";

    [Theory]
    [InlineData("2025-01-19", $"Quy định số 24-QĐ/TW, ngày 30/07/2021{ByCentre}")]
    [InlineData("2025-06-30", $"Quy định số 232-QĐ/TW, ngày 20/01/2025{ByCentre}, điểm 4.3")]
    [InlineData("2025-07-01", $"Quy định số 294-QĐ/TW, ngày 26/05/2025{ByCentre}")]
    [InlineData("2026-07-26", $"Quy định số 208-QĐ/TW, ngày 26/07/2026{ByCentre}")]
    public void A_paper_cites_the_regulation_in_force_on_its_date_and_no_article_of_another_edition(
        string day,
        string cited
    ) => Cited($"Quy định số 232-QĐ/TW, ngày 20-1-2025{ByCentre}, điểm 4.3", day).ShouldBe([cited]);

    [Theory]
    [InlineData("Điều lệ Đảng, điều 10.3: cấp trên quyết định", "Điều lệ Đảng, điều 10.3")]
    [InlineData("Điều lệ Đảng (ban thường vụ)", "Điều lệ Đảng")]
    [InlineData("Điều lệ Đảng; từ 26-7-2026 là giả định", "Điều lệ Đảng")]
    [InlineData("Quy chế làm việc (điều 5)", "Quy chế làm việc (điều 5)")]
    [InlineData("Điều lệ Đảng, điều 4; Điều lệ Đảng; Điều lệ Đảng, điều 5", "Điều lệ Đảng, điều 4, điều 5")]
    [InlineData("Điều lệ Đảng; Quy chế số 1, ngày 6-1-2026 của Tỉnh ủy", "Điều lệ Đảng")]
    public void Remarks_repetitions_and_later_texts_are_left_out(string basis, string cited) =>
        Cited(basis, "2026-01-05").ShouldBe([cited]);

    private static List<string> Cited(string basis, string day) =>
        Citations.Join(ScenarioPapers.Citations.List(basis, DateOnly.Parse(day, CultureInfo.InvariantCulture)));
}
