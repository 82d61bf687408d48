using System.Text;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.Tests.Papers;

/// <summary>Printed papers as PDF files, read back with Poppler.</summary>
[Trait("group", "slow")]
public sealed class PdfFileTests
{
    private const string Signature =
        """<div class="ends"><div></div><div class="sign"><p>BÍ THƯ</p><p class="room">&nbsp;</p><p>Lò Văn Ính</p></div></div>""";

    private static Task<string[]> PagesAsync(params IEnumerable<string> papers) => Poppler.PagesAsync(FileOf(papers));

    internal static byte[] FileOf(params IEnumerable<string> papers)
    {
        using var file = new MemoryStream();
        PdfFile.Write(file, [.. papers.Select(html => new WordPaper(html))], "Văn bản");
        return file.ToArray();
    }

    private static string Times(int count, Func<int, string> part) =>
        string.Concat(Enumerable.Range(1, count).Select(part));

    [Theory]
    [InlineData(NormalizationForm.FormC)]
    [InlineData(NormalizationForm.FormD)]
    public async Task Every_Vietnamese_letter_comes_back_from_each_of_the_four_embedded_fonts(NormalizationForm typedAs)
    {
        var small =
            "đ "
            + string.Join(
                ' ',
                from vowel in "aăâeêioôơuưy"
                from tone in "\u0300\u0301\u0303\u0309\u0323"
                select $"{vowel}{vowel}{tone}"
            );
        var letters = $"{small} {small.ToUpperInvariant()}".Normalize(typedAs);

        var file = FileOf(letters, $"<b>{letters}</b>", $"<i>{letters}</i>", $"<b><i>{letters}</i></b>");

        (await Poppler.PagesAsync(file)).ShouldBe(Enumerable.Repeat(letters.Normalize(), 4));
        var fonts = (await Poppler.RunAsync(file, "pdffonts", "-")).Trim().Split('\n')[2..];
        fonts.Length.ShouldBe(4);
        // embedded, as a subset, with a map to Unicode
        fonts.ShouldAllBe(font => font.Contains("Liberation") && font.Contains("yes yes yes"));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("<table></table>", "")]
    [InlineData("An 🌸 Bình\u0001\u200b (a\\b)", "An □ Bình (a\\b)")]
    [InlineData("<h1>Quyết định</h1>", "QUYẾT ĐỊNH")]
    [InlineData("<ol><li>Một<ul><li>nhỏ</li></ul></li><li>Hai</li></ol>", "1. Một – nhỏ 2. Hai")]
    [InlineData(
        "<table><tr><td>Một</td><td><table><tr><td>Hai</td><td>Ba</td></tr></table></td></tr></table>",
        "Một Hai Ba"
    )]
    public async Task Markup_is_rendered_as_the_expected_text(string html, string expectedText) =>
        (await PagesAsync(html)).ShouldBe([expectedText]);

    [Theory]
    [InlineData("<thead><tr><th>Họ và tên</th></tr></thead>")]
    [InlineData("<tr><th>Họ và tên</th></tr>")]
    public async Task A_long_table_has_its_head_on_every_numbered_page(string head)
    {
        var pages = await PagesAsync($"<table>{head}{Times(100, row => $"<tr><td>Người {row}</td></tr>")}</table>");

        pages
            .Select(page => page.Split(" Người")[0])
            .ShouldBe(["Họ và tên", "2 Họ và tên", "3 Họ và tên", "4 Họ và tên"]);
        pages.Sum(page => page.AsSpan().Count("Người")).ShouldBe(100);
    }

    [Theory]
    [InlineData("ở ")]
    [InlineData("ở")]
    public async Task A_cell_that_is_longer_than_a_page_loses_no_letter(string word)
    {
        var text = await Poppler.TextAsync(
            FileOf($"<table><tr><td>Ý kiến</td><td>{Times(5_000, _ => word)}</td></tr></table>")
        );

        text.Count(letter => letter == 'ở').ShouldBe(5_000);
    }

    [Theory]
    [InlineData("div", "<p>Nội dung</p>")]
    [InlineData("ul", "<li>Nội dung</li>")]
    [InlineData("table", "<tr><td>Nội dung</td></tr>")]
    public async Task A_signature_stays_with_the_last_line_of_a_text_around_a_page_break(string around, string line)
    {
        var papers = Enumerable
            .Range(20, 20)
            .Select(lines => $"<{around}>{Times(lines, _ => line)}</{around}><p></p>{Signature}");

        var pages = await PagesAsync(papers);

        pages.Length.ShouldBeInRange(21, 39);
        pages.Count(page => page.EndsWith("Nội dung BÍ THƯ Lò Văn Ính", StringComparison.Ordinal)).ShouldBe(20);
    }

    [Theory]
    [InlineData("<p><strong>Đầu</strong></p><p>cuối</p>")]
    [InlineData("""<div class="together"><p>Đầu</p><p>cuối</p></div>""")]
    public async Task A_page_does_not_end_after_a_heading_or_inside_what_belongs_together(string end)
    {
        var pages = await PagesAsync(Enumerable.Range(25, 10).Select(lines => Times(lines, _ => "<p>Chữ</p>") + end));

        pages.Length.ShouldBeInRange(11, 19);
        pages.Count(page => page.EndsWith("Đầu cuối", StringComparison.Ordinal)).ShouldBe(10);
    }

    [Theory]
    [InlineData(7, "595.3 x 841.9")]
    [InlineData(8, "841.9 x 595.3")]
    public async Task A_paper_with_a_wide_table_is_landscape(int columns, string size)
    {
        var file = FileOf($"<table><tr>{Times(columns, column => $"<td>{column}</td>")}</tr></table>");

        (await Poppler.RunAsync(file, "pdfinfo", "-")).ShouldContain(size);
    }

    [Fact]
    public async Task A_cell_of_typed_words_keeps_their_lines()
    {
        var file = FileOf("<table><tr><td class=\"words\">Một\nHai</td></tr></table>");

        (await Poppler.RunAsync(file, "pdftotext", "-raw", "-", "-")).ShouldStartWith("Một\nHai");
    }

    [Fact]
    public async Task A_field_to_type_in_is_a_dotted_line() =>
        (await PagesAsync("""<span class="typed">Nhận xét</span>""")).Single().ShouldMatch("^…+$");

    [Fact]
    public async Task A_table_of_contents_counts_its_own_pages()
    {
        var papers = Enumerable.Range(1, 40).Select(number => ($"Số {number}", new WordPaper($"Văn bản {number}")));
        using var file = new MemoryStream();

        PdfFile.WriteWithContents(
            file,
            [.. papers],
            firstPages => new(string.Concat(firstPages.Select(page => $"<p>xem {page}</p>"))),
            "Hồ sơ"
        );

        var pages = await Poppler.PagesAsync(file.ToArray());
        pages[0].ShouldStartWith("xem 3 xem 4");
        pages[2].ShouldBe("Văn bản 1 Hồ sơ – trang 3/42");
    }
}
