using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.OfficeFiles.Texts;
using Procedures.Tests;
using static Procedures.Api.Tests.Rules.Regulations.MadeFiles;

namespace Procedures.Api.Tests.Rules.Regulations;

public sealed class WordTextTests
{
    private const string Tracked = "w:id='1' w:author='A'";

    [Fact]
    public void A_draft_from_LibreOffice_is_read_with_its_numbers_and_without_removed_or_hidden_words()
    {
        var text = new RegulationText(ClauseSplitter.Split(WordText.Read(Sample("draft.docx"))));

        text.Clauses.Select(clause => $"{clause.Label}: {clause.Text}")
            .ShouldBe([
                "phần mở đầu: QUY ĐỊNH MẪU VỀ VIỆC MƯỢN HỒ SƠ\nBản dùng thử",
                "Chương I: Mượn hồ sơ",
                "Điều 1: Thời hạn",
                "khoản 1 Điều 1: Văn phòng trả lời trong 10 ngày.",
                "khoản 2 Điều 1: Người mượn giữ hồ sơ:",
                "điểm a khoản 2 Điều 1: Bản chính trong 7 ngày.",
                "điểm b khoản 2 Điều 1: Bản sao trong 20 ngày.",
                "Chương II: Trả hồ sơ",
                "Điều 2: Kiểm lại trong 3 ngày.",
                "Điều 12: Ghi sổ",
                "khoản 1 Điều 12: Văn thư ghi sổ trong 5 ngày.",
                "Điều 13: Quy định này chỉ dùng để thử chương trình.",
            ]);
        text.FindCited("Điều 1, khoản 2, điểm b").ShouldBe([6]);
    }

    [Theory]
    [InlineData("65 703 m 85 703 l S", "within 20 days")]
    [InlineData("65 702.7 20 0.6 re f", "within 20 days")]
    [InlineData("65 698.5 m 85 698.5 l S", "within 30 20 days")]
    [InlineData("1 1 0 rg 65 697 20 12 re f", "within 30 20 days")]
    public void A_PDF_is_read_without_its_struck_out_words_but_with_underlined_and_highlighted_ones(
        string drawn,
        string expected
    )
    {
        const string Words = "BT /F 10 Tf 20 700 Td (within) Tj 50 0 Td (30) Tj 20 0 Td (20 days) Tj ET";

        PdfText.Read(Pdf(Stream($"q {drawn} Q {Words}"))).Last().Lines.ShouldHaveSingleItem().Text.ShouldBe(expected);
    }

    [Fact]
    public void A_PDF_with_a_password_is_refused_for_that_cause() =>
        new TextJob(Sample("with-password.pdf"), IsPdf: true).Run().Fault.ShouldBe(TextFault.HasPassword);

    [Fact]
    public void A_text_of_which_a_part_is_in_an_inserted_file_is_refused() =>
        new TextJob(Word("<w:altChunk/>"), IsPdf: false).Run().Fault.ShouldBe(TextFault.HoldsOtherFile);

    [Theory]
    [InlineData($"<w:p><w:moveFrom {Tracked}><w:r><w:t>Old</w:t></w:r></w:moveFrom></w:p>")]
    [InlineData(
        $"<w:tbl><w:tr><w:trPr><w:del {Tracked}/></w:trPr>"
            + "<w:tc><w:p><w:r><w:t>Old</w:t></w:r></w:p></w:tc></w:tr></w:tbl>"
    )]
    [InlineData("<w:p><w:pPr><w:pStyle w:val='Note'/></w:pPr><w:r><w:t>Hidden by a style</w:t></w:r></w:p>")]
    [InlineData("<w:p><w:pPr><w:pStyle w:val='TOC1'/></w:pPr><w:r><w:t>Điều 1. Contents</w:t></w:r></w:p>")]
    public void What_is_moved_away_deleted_hidden_or_only_listed_is_left_out(string body)
    {
        const string Styles =
            "<w:style w:styleId='Hidden'><w:rPr><w:vanish/></w:rPr></w:style>"
            + "<w:style w:styleId='Note'><w:basedOn w:val='Hidden'/></w:style>"
            + "<w:style w:styleId='TOC1'><w:name w:val='toc 1'/></w:style>";

        LinesOf(Word(body, styles: Styles)).ShouldBeEmpty();
    }

    /// <param name="paragraphs">the list and the level of each; list 2 continues list 1, and list 3 restarts it</param>
    [Theory]
    [InlineData("10 20 30 30 10", "I.|II.|V.|VI.|VII.")]
    [InlineData("10 11 11 10 11", "I.|Điều 1.|Điều 2.|II.|Điều 3.")]
    [InlineData("10 11 12 12 11 12", "I.|Điều 1.|1.1.1.|1.1.2.|Điều 2.|1.2.1.")]
    public void Numbers_continue_and_restart_as_in_Word(string paragraphs, string numbers)
    {
        const string Shared = "<w:abstractNumId w:val='0'/>";
        var levels =
            Level(0, "upperRoman", "%1.")
            + Level(1, "decimal", "Điều %2", "<w:lvlRestart w:val='0'/>")
            + Level(2, "decimal", "%1.%2.%3.", "<w:isLgl/>");
        var numbering =
            $"<w:abstractNum w:abstractNumId='0'>{levels}</w:abstractNum>"
            + $"<w:num w:numId='1'>{Shared}</w:num><w:num w:numId='2'>{Shared}</w:num>"
            + $"<w:num w:numId='3'>{Shared}"
            + "<w:lvlOverride w:ilvl='0'><w:startOverride w:val='5'/></w:lvlOverride></w:num>";

        var lines = LinesOf(Word(string.Concat(paragraphs.Split(' ').Select(Numbered)), numbering: numbering));

        lines.ShouldBe(numbers.Split('|').Select(number => $"{number} Text"));

        static string Level(int level, string format, string text, string more = "") =>
            $"<w:lvl w:ilvl='{level}'><w:start w:val='1'/><w:numFmt w:val='{format}'/>"
            + $"{more}<w:lvlText w:val='{text}'/></w:lvl>";
        static string Numbered(string place) =>
            $"<w:p><w:pPr><w:numPr><w:ilvl w:val='{place[1]}'/><w:numId w:val='{place[0]}'/></w:numPr></w:pPr>"
            + "<w:r><w:t>Text</w:t></w:r></w:p>";
    }

    /// <summary>Without the sound paragraph at the end.</summary>
    private static IEnumerable<string> LinesOf(byte[] file) =>
        WordText.Read(file).Single().Lines.SkipLast(1).Select(line => line.Text);

    private static byte[] Sample(string name) =>
        File.ReadAllBytes(Path.Combine(Repository.Root, "tests", "Samples", "regulations", name));
}
