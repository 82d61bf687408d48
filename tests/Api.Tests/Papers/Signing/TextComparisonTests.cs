using System.Text;
using Procedures.Api.Application.Papers.Signing.National;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.Tests.Papers.Signing;

public sealed class TextComparisonTests
{
    private const string Draft = """
        <header class="heads"><div>ĐẢNG ỦY XÃ MẪU<br>Số <span class="gap"></span>-QĐ/ĐU</div><div>Xã Mẫu, ngày ……</div></header>
        <h1>Quyết định</h1><p class="about">khen thưởng</p>
        <p><strong>Điều 1</strong>. Đảng ủy thưởng 120 nghìn đồng cho chi bộ Hòa An.</p>
        <ol><li>Thôn Một</li><li>Thôn Hai</li></ol>
        <div class="ends">
          <ul class="to"><li>Nơi nhận:</li><li>- Lưu.</li></ul>
          <div class="sign"><p>T/M ĐẢNG ỦY<br>BÍ THƯ</p><p><strong>Trần Văn Mẫu</strong></p></div>
        </div>
        """;

    private const string Signed =
        "ĐẢNG ỦY XÃ MẪU Số -QĐ/ĐU Xã Mẫu, ngày …… QUYẾT ĐỊNH khen thưởng ----- Điều 1. Đảng ủy thưởng 120 nghìn đồng cho chi bộ Hòa An. "
        + "1. Thôn Một 2. Thôn Hai Nơi nhận: - Lưu. T/M ĐẢNG ỦY BÍ THƯ Trần Văn Mẫu";

    [Theory]
    [InlineData("Số -QĐ/ĐU Xã Mẫu, ngày ……", "Số 12-QĐ/ĐU Xã Mẫu, ngày 05 tháng 01 năm 2026")]
    [InlineData("- Lưu.", "- Tỉnh ủy; - Lưu: VT, 3 bản.")]
    [InlineData("Đảng ủy thưởng", "Đảng uỷ thưởng")]
    [InlineData("Hòa An", "Hoà An")]
    [InlineData("nghìn đồng", "ngh ìn\u00a0đồng")]
    [InlineData("Văn Mẫu", "Văn Mẫu Ký bởi Trần Văn Mẫu lúc 9 giờ")]
    public void The_head_the_receivers_the_spacing_and_the_place_of_a_tone_do_not_count(string ours, string theirs) =>
        Differences(Signed.Replace(ours, theirs, StringComparison.Ordinal)).ShouldBeEmpty();

    [Fact]
    public void Accents_that_are_written_apart_do_not_count() =>
        Differences(Signed.Normalize(NormalizationForm.FormD)).ShouldBeEmpty();

    [Theory]
    [InlineData("120", "720", "120 → 720")]
    [InlineData("Hòa An", "Hóa An", "Hòa → Hóa")]
    [InlineData("QUYẾT ĐỊNH", "QUY ĐỊNH", "Quyết → QUY")]
    [InlineData("Trần Văn", "Lê Văn", "Trần → Lê")]
    [InlineData("2. Thôn Hai ", "", "2. Thôn Hai → ")]
    [InlineData("Nơi nhận:", "3. Thôn Ba Nơi nhận:", " → 3. Thôn Ba")]
    [InlineData("Nơi nhận:", "Thêm việc", "Nơi nhận: → Thêm việc")]
    [InlineData("----- ", "----- Thêm ", " → Thêm")]
    public void A_digit_an_accent_or_a_word_from_the_title_to_the_signer_counts(
        string ours,
        string theirs,
        string shown
    ) => Differences(Signed.Replace(ours, theirs, StringComparison.Ordinal)).ShouldBe([shown]);

    [Fact]
    public void A_picture_may_lie_on_the_head_and_on_the_signer_but_not_on_the_text()
    {
        var words = Signed.Split(' ').Select(word => new PdfWord(word, IsCovered: word is "Số" or "120" or "THƯ"));

        new TextComparison(Draft).CompareWith(words).ShouldHaveSingleItem().Removed.ShouldBe("120");
    }

    [Fact]
    public void Page_numbers_and_repeated_heads_of_a_long_table_do_not_count_but_a_row_does()
    {
        var rows = string.Concat(
            Enumerable.Range(1, 90).Select(row => $"<tr><td>{row}</td><td>Đảng viên {row}</td></tr>")
        );
        var table = $"<table><thead><tr><th>TT</th><th>Họ và tên</th></tr></thead><tbody>{rows}</tbody></table>";
        var draft = Draft.Replace("<ol>", $"{table}<ol>", StringComparison.Ordinal);
        var changed = draft.Replace("viên 77", "viên 71", StringComparison.Ordinal);

        var words = PdfWords.Read(PdfUpdate.PdfOf(draft)).Words;

        words.Count(word => word.Text == "TT").ShouldBeGreaterThan(1);
        new TextComparison(draft).CompareWith(words).ShouldBeEmpty();
        new TextComparison(changed).CompareWith(words).ShouldHaveSingleItem().Added.ShouldBe("77");
    }

    [Fact]
    public void Any_changed_word_of_the_text_is_found()
    {
        var words = Signed.Split(' ');
        var text = Enumerable.Range(0, words.Length).Take(Array.IndexOf(words, "QUYẾT")..Array.IndexOf(words, "Nơi"));

        foreach (var place in text)
            Differences(string.Join(' ', words.Select((word, index) => index == place ? $"{word}9" : word)))
                .ShouldNotBeEmpty();
    }

    [Fact]
    [Trait("group", "procedures")]
    public async Task What_LibreOffice_prints_of_a_numbered_paper_equals_its_text()
    {
        var firstScenarios = Directory
            .GetDirectories(ScenarioPapers.Folder, "scenarios", SearchOption.AllDirectories)
            .Select(folder => Directory.GetFiles(folder).Order().First());
        var papers = firstScenarios
            .SelectMany(scenario => ScenarioPapers.ToTheEnd(scenario))
            .Where(paper => paper.Number is not null)
            .DistinctBy(paper => paper.Template)
            .ToList();
        papers.Count.ShouldBeGreaterThan(20);

        var pdfs = await LibreOffice.PdfsOfAsync(papers.ConvertAll(paper => WordOf(paper.Html)));

        var differences =
            from printed in papers.Zip(pdfs)
            from passage in new TextComparison(printed.First.Html).CompareWith(PdfWords.Read(printed.Second).Words)
            select $"{printed.First.Template}: {passage}";
        differences.ShouldBeEmpty();

        static byte[] WordOf(string html)
        {
            using var file = new MemoryStream();
            WordFile.Write(file, html, "Dự thảo");
            return file.ToArray();
        }
    }

    private static string[] Differences(string signed) =>
        [
            .. new TextComparison(Draft)
                .CompareWith(signed.Split(' ').Select(word => new PdfWord(word)))
                .Select(passage => $"{passage.Removed} → {passage.Added}"),
        ];
}
