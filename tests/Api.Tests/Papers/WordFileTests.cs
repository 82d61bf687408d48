using AngleSharp.Html.Parser;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using DocumentFormat.OpenXml.Wordprocessing;
using Procedures.Api.OfficeFiles.Word;

namespace Procedures.Api.Tests.Papers;

/// <summary>Printed papers as Word files.</summary>
[Trait("group", "slow")]
public sealed class WordFileTests
{
    private static readonly Lazy<IReadOnlyList<ScenarioPapers.ScenarioPaper>> Admission = new(() =>
        ScenarioPapers.Of(
            "admission",
            """ "clock": "2026-01-05" """,
            """{ "do": "open" }, { "do": "go", "to": "decision-received" }"""
        )
    );

    /// <summary>Writes and validates a file, then reads it back with the Open XML SDK.</summary>
    private static T Read<T>(Func<WordprocessingDocument, T> read, params IReadOnlyList<WordPaper> papers)
    {
        using var stream = new MemoryStream();
        WordFile.Write(stream, papers, "Văn bản");
        stream.Position = 0;
        using var file = WordprocessingDocument.Open(stream, isEditable: false);
        new OpenXmlValidator(FileFormatVersions.Microsoft365)
            .Validate(file)
            .Select(fault => $"{fault.Path?.XPath}: {fault.Description}")
            .ShouldBeEmpty();
        return read(file);
    }

    private static Body BodyOf(WordprocessingDocument file) => file.MainDocumentPart!.Document!.Body!;

    /// <summary>Removes white space, because the page and Word break lines differently.</summary>
    private static string Letters(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));

    private static string Printed(string html)
    {
        var page = new HtmlParser().ParseDocument(html);
        // the style sheet draws this line below what a paper is about; a letter shows neither the line nor the name of its kind
        foreach (var about in page.QuerySelectorAll(".about"))
            about.TextContent += "-----";
        foreach (var letter in page.QuerySelectorAll(".letter"))
            letter.TextContent = letter
                .QuerySelector(".about")!
                .TextContent.Replace("-----", "", StringComparison.Ordinal);
        return Letters(page.Body!.TextContent);
    }

    [Fact]
    public void The_grounds_of_a_paper_that_was_stored_in_italics_stay_italic_and_new_ones_are_upright()
    {
        const string Earlier = """<p class="ground">- Xét đơn,</p>""";
        const string Upright = """<p class="basis">- Căn cứ Điều lệ Đảng;</p>""";

        StylesOf(Earlier).ShouldBe(["Ground"]);
        StylesOf(Upright + Earlier).ShouldBeEmpty();

        static string?[] StylesOf(string html) =>
            Read(
                file => BodyOf(file).Descendants<ParagraphStyleId>().Select(style => style.Val?.Value).ToArray(),
                new WordPaper(html)
            );
    }

    [Fact]
    public void The_decision_of_an_admission_has_the_margins_of_the_Party_and_the_words_of_the_page()
    {
        var decision = Admission.Value.Last(paper => paper.Code == "9-KNĐ").Html;
        var (words, margins, size) = Read(
            file =>
            {
                var section = BodyOf(file).Elements<SectionProperties>().Single();
                var margin = section.GetFirstChild<PageMargin>()!;
                var page = section.GetFirstChild<PageSize>()!;
                return (
                    BodyOf(file).InnerText,
                    (margin.Top!.Value, margin.Bottom!.Value, margin.Left!.Value, margin.Right!.Value),
                    (page.Width!.Value, page.Height!.Value)
                );
            },
            new WordPaper(decision)
        );
        margins.ShouldBe((1134, 1134, 1701u, 850u));
        size.ShouldBe((11906u, 16838u));
        Letters(words).ShouldBe(Printed(decision));
    }

    [Theory]
    [InlineData("<ul><li>12<ul><li>34</li><li>56</li></ul></li></ul>")]
    [InlineData("<ol><li>12<table><tr><td>34</td><td>56</td></tr></table></li></ol>")]
    public void Content_nested_in_a_list_item_gets_its_own_lines(string html)
    {
        var lines = Read(
            file => BodyOf(file).Descendants<Paragraph>().Select(line => line.InnerText).ToArray(),
            new WordPaper(html)
        );

        lines.Where(line => line.Length > 0).Select(line => line[^2..]).ShouldBe(["12", "34", "56"]);
    }

    [Fact]
    public void One_admission_paper_of_each_code_has_the_same_text_in_Word_and_on_the_page()
    {
        Admission.Value.Select(paper => paper.Code).Distinct().Count().ShouldBeGreaterThan(5);
        foreach (var paper in Admission.Value.DistinctBy(paper => paper.Code))
            Letters(Read(file => BodyOf(file).InnerText, new WordPaper(paper.Html)))
                .ShouldBe(Printed(paper.Html), paper.Code);
    }

    [Theory]
    [InlineData("Normal", "Times New Roman", "28", "360", "567", "120")]
    [InlineData("PaperTitle", "Times New Roman", "32", "440", "0", "0")]
    [InlineData("Letter", "Times New Roman", "24", "300", "0", "240")]
    [InlineData("Recipient", "Times New Roman", "24", "300", "0", "0")]
    public void Fonts_and_spacing_follow_the_layout_rules(
        string id,
        string letters,
        string size,
        string line,
        string indent,
        string after
    )
    {
        var (font, usual, style) = Read(
            file =>
            {
                var styles = file.MainDocumentPart!.StyleDefinitionsPart!.Styles!;
                var letter = styles.DocDefaults!.RunPropertiesDefault!.RunPropertiesBaseStyle!;
                return (
                    letter.RunFonts!.Ascii!.Value,
                    letter.FontSize!.Val!.Value,
                    styles.Elements<Style>().Single(candidate => candidate.StyleId == id)
                );
            },
            new WordPaper("<p>Chữ</p>")
        );
        var spacing = style.StyleParagraphProperties!.SpacingBetweenLines!;
        (
            font,
            style.StyleRunProperties?.FontSize?.Val?.Value ?? usual,
            spacing.Line!.Value,
            spacing.LineRule!.Value,
            style.StyleParagraphProperties.Indentation!.FirstLine!.Value,
            spacing.After!.Value
        ).ShouldBe((letters, size, line, LineSpacingRuleValues.Exact, indent, after));
    }

    [Fact]
    public void A_very_long_table_has_its_head_on_every_page_and_no_split_row()
    {
        const int Rows = 5_000;
        var html =
            $"<table><thead><tr><th>TT</th><th>Họ và tên</th></tr></thead><tbody>{string.Concat(Enumerable.Range(1, Rows).Select(number => $"<tr><td>{number}</td><td>Đảng viên {number}</td></tr>"))}</tbody></table>";
        var (rows, heads, splittableRows) = Read(
            file =>
                BodyOf(file).Descendants<TableRow>().ToArray() is var all
                    ? (
                        all.Length,
                        all.Count(row => row.TableRowProperties!.Elements<TableHeader>().Any()),
                        all.Count(row => !row.TableRowProperties!.Elements<CantSplit>().Any())
                    )
                    : default,
            new WordPaper(html)
        );
        (rows, heads, splittableRows).ShouldBe((Rows + 1, 1, 0));
    }

    [Theory]
    [InlineData("&lt;b&gt;An&lt;/b&gt; {{subject.name}} &amp;amp;", "<b>An</b> {{subject.name}} &amp;")]
    [InlineData("An\u0001 B\u000bình", "An Bình")]
    [InlineData("  An \n  Bình&nbsp;", "An Bình\u00a0")]
    public void What_people_type_is_text_whatever_it_looks_like(string typed, string read) =>
        Read(file => BodyOf(file).InnerText, new WordPaper($"<p>{typed}</p>")).ShouldBe(read);

    [Fact]
    public void A_name_with_an_emoji_is_the_same_in_Word() =>
        Read(file => BodyOf(file).InnerText, new WordPaper("<p>Nguyễn Văn 🌸 An</p>")).ShouldBe("Nguyễn Văn 🌸 An");

    [Fact]
    public void A_table_on_a_landscape_page_uses_the_full_width()
    {
        var (size, width) = Read(
            file =>
            {
                var page = BodyOf(file).Descendants<PageSize>().Single();
                return (
                    (page.Width!.Value, page.Height!.Value, page.Orient!.Value),
                    BodyOf(file)
                        .Descendants<GridColumn>()
                        .Sum(column =>
                            int.Parse(column.Width!.Value!, System.Globalization.CultureInfo.InvariantCulture)
                        )
                );
            },
            new WordPaper("<table><tr><td>01-QĐ/ĐU</td><td>phân công nhiệm vụ</td></tr></table>", IsLandscape: true)
        );
        size.ShouldBe((16838u, 11906u, PageOrientationValues.Landscape));
        width.ShouldBe(14_287);
    }

    [Fact]
    public void The_last_row_before_a_signature_stays_with_it()
    {
        var paper = new WordPaper(
            """<table><tr><td>Một</td></tr><tr><td>Hai</td></tr></table><div class="ends"><p>Ký</p></div>"""
        );

        var kept = Read(
            file => string.Concat(BodyOf(file).Descendants<KeepNext>().Select(keep => keep.Parent!.Parent!.InnerText)),
            paper
        );

        kept.ShouldBe("Hai");
    }

    [Fact]
    public void Half_an_emoji_is_left_out() =>
        Read(file => BodyOf(file).InnerText, new WordPaper("<p>An " + "🌸"[0] + " Bình</p>")).ShouldBe("An Bình");

    [Fact]
    public void Lines_of_a_long_answer_stay_lines() =>
        Read(
                file => BodyOf(file).Elements<Paragraph>().First().Descendants<Break>().Count(),
                new WordPaper("<p>Ý kiến: <span class=\"words\">Một\nHai\n\nBa\n</span></p>")
            )
            .ShouldBe(3);

    [Fact]
    public void Merged_cells_are_merged_in_Word() =>
        Read(
                file =>
                    string.Join(
                        " | ",
                        BodyOf(file)
                            .Descendants<TableRow>()
                            .Select(row =>
                                string.Join(
                                    " ",
                                    row.Elements<TableCell>()
                                        .Select(cell =>
                                            $"{cell.InnerText}{cell.TableCellProperties!.GridSpan?.Val}{(cell.TableCellProperties.VerticalMerge is { } merge ? merge.Val?.Value == MergedCellValues.Restart ? "v" : "^" : "")}"
                                        )
                                )
                            )
                    ),
                new WordPaper(
                    "<table><tr><td rowspan=\"2\">A</td><td colspan=\"2\">B</td></tr><tr><td>C</td><td>D</td></tr><tr><td>E</td></tr></table>"
                )
            )
            .ShouldBe("Av B2 | ^ C D | E  ");

    [Fact]
    public void Every_paper_of_a_file_begins_on_a_page_of_its_own_and_the_file_names_no_author()
    {
        var (sections, author, title) = Read(
            file =>
                (
                    BodyOf(file).Descendants<SectionProperties>().Count(),
                    file.PackageProperties.Creator,
                    file.PackageProperties.Title
                ),
            new WordPaper("<p>Một</p>"),
            new WordPaper("<p>Hai</p>")
        );
        (sections, author, title).ShouldBe((2, null, "Văn bản"));
    }

    [Fact]
    public void A_place_to_type_is_a_field_of_Word() =>
        Read(
                file => BodyOf(file).Descendants<SdtRun>().Single().InnerText,
                new WordPaper("<p>Đánh giá: <span class=\"typed\">Nhận xét</span></p>")
            )
            .ShouldBe("Nhận xét");
}
