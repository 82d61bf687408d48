using Procedures.Api.Application.Rules.Regulations;
using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.OfficeFiles.Texts;

namespace Procedures.Api.Tests.Rules.Regulations;

public sealed class TextReadingTests
{
    private static readonly string[] Fillers =
    [
        "chi bộ",
        "xem xét",
        "hồ sơ",
        "nêu tại điểm 4.2. Cấp ủy",
        "theo Điều 5. Ban",
        "trong 30 ngày",
        "báo cáo",
    ];
    private static readonly string[] Digits = ["", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín"];
    private static readonly (string Words, QuantityUnit Unit)[] Units =
    [
        ("ngày làm việc", QuantityUnit.WorkingDays),
        ("ngày", QuantityUnit.Days),
        ("tháng", QuantityUnit.Months),
        ("năm", QuantityUnit.Years),
        ("tuổi", QuantityUnit.Age),
        ("lần", QuantityUnit.Times),
    ];

    [Fact]
    public void Clauses_survive_any_wrapping_and_page_breaks_with_headers_and_footers()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var clauses = RandomClauses(random).ToArray();
            var width = random.Next(6, 16);
            var lines = clauses.SelectMany(clause => $"{clause.Marker} {clause.Text}".Split(' ').Chunk(width));
            var pages = lines.Select(words => new TextLine(string.Join(' ', words))).Chunk(random.Next(4, 9));

            var split = ClauseSplitter.Split(
                pages.Select(
                    (body, index) =>
                        new TextPage(index + 1, null, [new("Quy định số 9-QĐ/TU"), .. body, new($"Trang {index + 1}")])
                )
            );

            split
                .Skip(1)
                .Select(clause => (clause.Label, clause.Marker, clause.Text))
                .ShouldBe(clauses, $"seed {seed}");
        }
    }

    [Fact]
    public void A_paragraph_that_continues_a_sentence_is_joined_to_it()
    {
        string[] paragraphs = ["1. Gia hạn tối đa 15 ngày", "làm việc.", "Việc gia hạn phải có lý do."];
        var page = new TextPage(1, null, [.. paragraphs.Select(text => new TextLine(text, BeginsParagraph: true))]);

        ClauseSplitter.Split([page])[^1].Text.ShouldBe("Gia hạn tối đa 15 ngày làm việc.\nViệc gia hạn phải có lý do.");
    }

    [Fact]
    public void No_label_has_a_number_that_its_text_lacks()
    {
        string[] pieces =
        [
            "1.",
            "1.1.",
            "Điều 2.",
            "a)",
            "(1)",
            "Lưu ý:",
            "II-",
            "Chương I",
            "Mục 1",
            "A",
            "năm",
            "2/3",
            "%",
            "\0",
            "-",
            "(",
            "99999",
        ];
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            TextLine[] lines =
            [
                .. Enumerable
                    .Range(0, 30)
                    .Select(_ => new TextLine(string.Join(' ', random.GetItems(pieces, random.Next(4))))),
            ];

            var text = new RegulationText(ClauseSplitter.Split([new(1, 1, lines)]));

            text.Clauses.ShouldAllBe(clause => !clause.Label.Any("345678".Contains), $"seed {seed}");
        }
    }

    [Fact]
    public void A_quantity_is_read_alike_in_figures_and_in_words()
    {
        var random = new Random(1);
        for (var amount = 1; amount < 1000; amount++)
        {
            var (words, unit) = Units[random.Next(Units.Length)];
            foreach (var number in new[] { $"{amount:00}", InWords(amount), $"{amount} ({InWords(amount)})" })
            {
                var text = $"Từ ngày 26 tháng 5 năm 2025, không quá {number} {words}, theo điểm 4.3.";
                var stated = QuantityReader.Read(text).ShouldHaveSingleItem(text);
                (stated.Quantity, text[stated.Start..stated.End]).ShouldBe(
                    (new Quantity(unit, amount), $"{number} {words}")
                );
            }
        }
    }

    [Theory]
    [InlineData("ít nhất hai phần ba số ủy viên", "ít nhất 2/3")]
    [InlineData("hơn một nửa; quá bán; 3/4 trở lên", "trên 1/2|trên 1/2|ít nhất 3/4")]
    [InlineData("không quá 20%, không được quá một phần tư", "20%|1/4")]
    [InlineData("từ 3 đến 5 ngày, hoặc hai tuần", "3 ngày|5 ngày|14 ngày")]
    [InlineData("bầu đến lần thứ ba, có 9 đảng viên", "3 lần|9 người")]
    [InlineData("hằng năm, ngày 2/9 và 01/7/2025, một đảng viên ghi số năm tuổi đảng", "")]
    public void Shares_and_ranges_are_read_and_dates_are_not(string text, string expected) =>
        string.Join('|', QuantityReader.Read(text).Select(stated => stated.Quantity.Words.Vi)).ShouldBe(expected);

    [Fact]
    public void A_long_PDF_keeps_its_clauses_whole_across_pages()
    {
        var clauses = Enumerable.Range(0, 8).SelectMany(seed => RandomClauses(new(seed))).ToArray();
        var pages = PdfText
            .Read(SampleRegulation.Pdf(clauses.Select(clause => $"{clause.Marker} {clause.Text}")))
            .ToArray();

        pages.Length.ShouldBeGreaterThan(2);
        ClauseSplitter
            .Split(pages)
            .Skip(1)
            .Select(clause => clause.Text)
            .ShouldBe(clauses.Select(clause => clause.Text));
    }

    [Fact]
    public void Items_are_nested_in_their_order_and_a_note_is_cited_as_the_clause_that_holds_them()
    {
        (string Line, string Label)[] clauses =
        [
            ("3.1- Cách xếp tủ", "điểm 3.1"),
            ("(1) Ngăn trên:", "điểm 3.1(1)"),
            ("a) Sổ họp.", "điểm 3.1(1)a"),
            ("Chú ý: Sổ phải có bìa.", "điểm 3.1"),
            ("b) Sổ thu.", "điểm 3.1(1)b"),
            ("(2) Ngăn dưới.", "điểm 3.1(2)"),
            ("Lưu ý: Khóa tủ khi về.", "điểm 3.1"),
            ("3.2- Chìa khóa", "điểm 3.2"),
            ("a) Người giữ:", "điểm 3.2a"),
            ("(1) Bí thư.", "điểm 3.2a(1)"),
            ("b) Nơi cất.", "điểm 3.2b"),
        ];

        var split = ClauseSplitter.Split([
            new(1, null, [.. clauses.Select(clause => new TextLine(clause.Line, true))]),
        ]);

        split.Skip(1).Select(clause => clause.Label).ShouldBe(clauses.Select(clause => clause.Label));
    }

    [Theory]
    [InlineData("Chi bộ gửi hồ sơ lên cấp trên trong năm ngày, kể từ ngày họp xét và ra nghị quyết đề nghị.", true)]
    [InlineData(
        "Chi bé göi hå s¬ lªn cÊp trªn trong n¨m ngµy, kÓ tõ ngµy häp xÐt vµ ra nghÞ quyÕt ®Ò nghÞ cña chi bé.",
        false
    )]
    [InlineData("Chi bo gui ho so len cap tren trong nam ngay, ke tu ngay hop xet va ra nghi quyet de nghi.", false)]
    public void A_text_in_garbled_letters_is_not_compared(string line, bool isRead) =>
        RegulationFiles.IsVietnamese([new(1, 1, [new("QUY ĐỊNH MẪU"), new(line)])]).ShouldBe(isRead);

    [Fact]
    public void A_value_is_not_the_same_when_an_equally_good_passage_disagrees()
    {
        TextLine[] lines = [new("1. Chi bộ gửi hồ sơ trong 10 ngày."), new("2. Chi bộ gửi hồ sơ trong 20 ngày.")];
        var text = new RegulationText(ClauseSplitter.Split([new(1, 1, lines)]));
        var value = new SoughtValue("Chi bộ gửi hồ sơ trong 10 ngày", new(QuantityUnit.Days, 10), Citation: null);

        PassageMatcher.Match(text, [value])[0].Result.ShouldBe(MatchResult.NotFound);
        PassageMatcher.Match(text, [value with { Citation = "điểm 1" }])[0].Result.ShouldBe(MatchResult.Same);
    }

    private static IEnumerable<(string Label, string Marker, string Text)> RandomClauses(Random random)
    {
        for (var top = 1; top <= 3; top++)
        {
            yield return ($"điểm {top}", $"{top}.", Sentence());
            foreach (var point in Enumerable.Range(1, random.Next(1, 4)))
            {
                yield return ($"điểm {top}.{point}", $"{top}.{point}.", Sentence());
                foreach (var letter in "abcdđ"[..random.Next(6)])
                    yield return ($"điểm {top}.{point}{letter}", $"{letter})", Sentence());
            }
        }

        string Sentence() =>
            $"Khi {string.Join(' ', random.GetItems(Fillers, random.Next(3, 14)).Select(words => $"{words} {Letters()}"))}.";
        string Letters() => random.GetString("ghklmnpqrstv", 5);
    }

    private static string InWords(int number)
    {
        var (hundreds, tens, ones) = (number / 100, number / 10 % 10, number % 10);
        string[] words =
        [
            hundreds > 0 ? $"{Digits[hundreds]} trăm" : "",
            tens switch
            {
                0 => hundreds > 0 && ones > 0 ? "linh" : "",
                1 => "mười",
                _ => $"{Digits[tens]} mươi",
            },
            (tens, ones) switch
            {
                (> 0, 5) => "lăm",
                (> 1, 1) => "mốt",
                _ => Digits[ones],
            },
        ];
        return string.Join(' ', words.Where(word => word != ""));
    }
}
