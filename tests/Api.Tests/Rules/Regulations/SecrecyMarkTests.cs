using System.Text;
using Procedures.Api.OfficeFiles.Texts;
using Procedures.Api.Tests.Papers.Signing;
using static Procedures.Api.Tests.Rules.Regulations.MadeFiles;

namespace Procedures.Api.Tests.Rules.Regulations;

public sealed class SecrecyMarkTests
{
    [Theory]
    [InlineData("MẬT", true)]
    [InlineData("TỐI MẬT", true)]
    [InlineData("(Tuyệt mật)", true)]
    [InlineData("T Ố I  M Ậ T", true)]
    [InlineData("Độ mật: Tối mật", true)]
    [InlineData("TUYỆT MẬT - Bản số 03", true)]
    [InlineData("Tài liệu có dấu TỐI MẬT không được sao chụp.", false)]
    [InlineData("Văn thư đóng dấu MẬT", false)]
    [InlineData("TỐI MẬT.", false)]
    [InlineData("- Tối mật", false)]
    [InlineData("QUY ĐỊNH VỀ QUẢN LÝ TÀI LIỆU MẬT", false)]
    [InlineData("BÍ MẬT NHÀ NƯỚC", false)]
    [InlineData("Nguyễn Văn Mật", false)]
    public void A_mark_counts_only_where_it_stands_by_itself(string line, bool isMark)
    {
        IsRefused(SampleRegulation.Pdf([line, .. SampleRegulation.Lines()]), isPdf: true).ShouldBe(isMark);
        IsRefused(Word(Paragraph(line.Normalize(NormalizationForm.FormD))), isPdf: false).ShouldBe(isMark);
    }

    [Fact]
    public void A_sentence_is_no_mark_wherever_its_lines_break()
    {
        var lines = Enumerable
            .Range(0, 60)
            .Select(length => $"{Repeat("a ", length)}Không ai được sao chụp tài liệu có dấu MẬT hoặc TỐI MẬT.");

        IsRefused(SampleRegulation.Pdf(lines), isPdf: true).ShouldBeFalse();
    }

    [Fact]
    public void A_mark_in_one_column_of_a_letterhead_is_found() =>
        IsRefused(
                PdfUpdate.PdfOf($"<table><tr><td>MẬT</td><td>Ngày 5 tháng 1</td></tr></table><p>{Sentences}</p>"),
                isPdf: true
            )
            .ShouldBeTrue();

    [Fact]
    public void A_slanted_watermark_is_found()
    {
        var font =
            $"<</Type/Font/Subtype/Type1/BaseFont/Made/FirstChar 65/LastChar 84/Widths[{Repeat("700 ", 20)}]"
            + "/FontDescriptor<</FontName/Made/Flags 32/FontBBox[0 0 700 700]/ItalicAngle 0>>/Encoding/WinAnsiEncoding/ToUnicode 8 0 R>>";
        const string Letters =
            "1 begincodespacerange <00> <FF> endcodespacerange 3 beginbfchar <4D> <004D> <41> <1EAC> <54> <0054> endbfchar";
        var page = Stream("BT /W 60 Tf .7 .7 -.7 .7 200 300 Tm (MAT) Tj ET");

        IsRefused(Pdf(page, "/Font<</W 7 0 R>>", font, Stream($"begincmap {Letters} endcmap")), isPdf: true)
            .ShouldBeTrue();
    }

    [Theory]
    [InlineData("<w:p><w:r><w:t>TỐI </w:t></w:r><w:r><w:t>MẬT</w:t></w:r></w:p>")]
    [InlineData("<w:p><w:r><w:t>MẬT</w:t><w:tab/><w:t>Ngày 5 tháng 1</w:t></w:r></w:p>")]
    [InlineData(
        "<w:p><w:r><w:t>Số 1</w:t><w:pict><v:shape><v:textbox><w:txbxContent><w:p><w:r><w:t>MẬT</w:t></w:r></w:p>"
            + "</w:txbxContent></v:textbox></v:shape></w:pict></w:r></w:p>"
    )]
    [InlineData("<w:p><w:r><w:rPr><w:vanish/></w:rPr><w:t>MẬT</w:t></w:r></w:p>")]
    [InlineData("<w:p><w:r><w:rPr><w:rFonts w:ascii='.VnTimeH'/></w:rPr><w:t>Tèi mËt</w:t></w:r></w:p>")]
    [InlineData("<w:p><w:r><w:pict><v:shape><v:textpath string='TUYỆT MẬT'/></v:shape></w:pict></w:r></w:p>")]
    public void A_mark_in_Word_is_found_in_a_column_a_text_box_a_watermark_and_a_header(string paragraph)
    {
        IsRefused(Word(paragraph), isPdf: false).ShouldBeTrue();
        IsRefused(Word(body: "", header: paragraph), isPdf: false).ShouldBeTrue();
    }

    private static bool IsRefused(byte[] file, bool isPdf)
    {
        var fault = new TextJob(file, isPdf).Run().Fault;
        fault.ShouldBeOneOf(null, TextFault.MarkedSecret);
        return fault is not null;
    }
}
