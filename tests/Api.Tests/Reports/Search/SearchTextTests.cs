using System.Text;
using FsCheck;
using FsCheck.Fluent;
using Microsoft.FSharp.Core;
using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Application.Shared;

namespace Procedures.Api.Tests.Reports.Search;

public sealed class SearchTextTests
{
    private static readonly DateOnly Today = new(2026, 1, 5);

    private static readonly Gen<string> Words = Gen.Elements(
        "",
        "thôn 6",
        "Lê Văn Thắng",
        "mất thẻ",
        "tổ dân phố số 3",
        "H'Nam Quý"
    );

    /// <summary>Ways to type the same: in capitals, with separate marks, with more spaces, without accents.</summary>
    private static readonly Gen<Func<string, string>> Typings = Gen.Elements<Func<string, string>>(
        text => text,
        text => text.ToUpperInvariant(),
        text => text.Normalize(NormalizationForm.FormD),
        text => text.Replace(" ", " \t ", StringComparison.Ordinal),
        TextFolding.Fold
    );

    [Theory]
    [InlineData("thôn 6 tháng 12", "thôn 6", "2025-12")]
    [InlineData("tháng 1 thôn 6", "thôn 6", "2026-01")]
    [InlineData("chuyên đề quý IV", "chuyên đề", "2025-Q4")]
    [InlineData("kết nạp năm 2025", "kết nạp", "2025")]
    [InlineData("họp ngày 5/1/2026", "họp", "2026-01-05")]
    [InlineData("họp ngày 05 tháng 01 năm 2026.", "họp", "2026-01-05")]
    [InlineData("(05–01–2026).", "", "2026-01-05")]
    [InlineData("Đồng chí Võ Văn Hòa, tháng 12", "Võ Văn Hòa", "2025-12")]
    [InlineData("31/2/2026", "31/2/2026", null)]
    [InlineData("tháng 13", "tháng 13", null)]
    [InlineData("Thắng 12", "Thắng 12", null)]
    [InlineData("thôn 3, xã Mẫu 77", "thôn 3 xã Mẫu 77", null)]
    public void A_date_or_period_is_extracted_from_the_query(string typed, string words, string? period)
    {
        var text = SearchText.Parse(typed, Today);

        (text.Words, text.When?.Id).ShouldBe((words, period));
    }

    [Fact]
    public void A_case_number_is_read_however_it_is_typed() =>
        CheckForAll(
            from year in Gen.Choose(2000, 2099)
            from serial in Gen.OneOf(Gen.Choose(1, 12), Gen.Choose(1, 200_000))
            from gap in Gen.Elements("", " ", "-")
            from zeros in Gen.Elements("", "0")
            from part in Gen.Elements("", "-3")
            from typing in Typings
            select (Typed: typing($"KN{gap}{year}/{zeros}{serial}{part}"), Stored: $"{year}/{serial:0000}{part}"),
            sample => SearchText.Parse(sample.Typed, Today).Case.ShouldBe(new("KN", sample.Stored))
        );

    [Fact]
    public void A_paper_number_is_read_beside_any_words() =>
        CheckForAll(
            from serial in Gen.Choose(1, 9_999)
            from lead in Gen.Elements("", "số ", "0")
            from words in Words
            from typing in Typings
            select (Typed: typing($"{lead}{serial}-QĐ/ĐU {words}"), Serial: serial, Words: words),
            sample =>
            {
                var text = SearchText.Parse(sample.Typed, Today);
                (text.Paper?.Serial, TextFolding.Fold(text.Paper?.Series)).ShouldBe((sample.Serial, "qd/du"));
                TextFolding.Fold(text.Words).ShouldBe(TextFolding.Fold(sample.Words));
            }
        );

    [Fact]
    public void A_month_without_a_year_is_the_latest_that_has_begun_and_the_words_stay() =>
        CheckForAll(
            from month in Gen.Choose(1, 12)
            from days in Gen.Choose(0, 800)
            from words in Words
            from typed in Gen.Elements($"{words} tháng {month}", $"tháng {month:00} {words}")
            from typing in Typings
            select (Typed: typing(typed), Month: month, Today: Today.AddDays(days), Words: words),
            sample =>
            {
                var text = SearchText.Parse(sample.Typed, sample.Today);
                text.When.ShouldNotBeNull().Start.Month.ShouldBe(sample.Month);
                text.When.Start.ShouldBeInRange(sample.Today.AddYears(-1).AddDays(1), sample.Today);
                TextFolding.Fold(text.Words).ShouldBe(TextFolding.Fold(sample.Words));
            }
        );

    [Fact]
    public void Any_text_gives_few_plain_words_and_a_real_time()
    {
        string[] pieces =
        [
            "tháng ",
            "quý ",
            "năm ",
            "số ",
            "KN",
            "i",
            "İ",
            "2025",
            "99999999999",
            "0",
            "1",
            "١",
            "/",
            "-",
            ".",
            " ",
            " ",
            "%",
            "\\",
            "\0",
            "\ud800",
            "\ufffe",
            "\u0301",
        ];
        CheckForAll(Gen.Elements(pieces).ArrayOf().Select(string.Concat), typed =>
        {
            var text = SearchText.Parse(typed, Today);
            text.Words.Split(' ').Length.ShouldBeLessThanOrEqualTo(SearchWords.MaxWords);
            text.Words.ShouldNotMatch(@"[\p{C}%\\]|^ | $|  ");
            (text.When?.Start > text.When?.End).ShouldBeFalse();
        });
    }

    private static void CheckForAll<T>(Gen<T> samples, Action<T> check)
    {
        var seed = FSharpOption<Replay>.Some(new Replay(new Rnd(27, 12_2026_1), null));
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(seed).WithMaxTest(500).WithQuietOnSuccess(true),
            Prop.ForAll(samples.ToArbitrary(), check)
        );
    }
}
