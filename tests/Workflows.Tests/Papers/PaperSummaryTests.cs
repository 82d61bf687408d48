using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

public class PaperSummaryTests
{
    [Fact]
    public void The_summary_is_extracted_from_the_text_of_the_paper() =>
        PaperSummary
            .From(
                """
                <header class="heads"><div><strong>ĐẢNG ỦY XÃ MẪU</strong></div></header>
                <h1>Quyết định</h1>
                <p class="about">kết nạp đảng viên &amp; phân công
                  giúp đỡ</p>
                <p><strong>Điều 1.</strong> …</p>
                <div class="ends">
                  <ul class="to"><li>Nơi nhận:</li><li>- Như Điều 3;</li><li>- Đảng ủy cơ sở;</li><li>- Lưu hồ sơ đảng viên.</li></ul>
                  <div class="sign"><p>T/M BAN THƯỜNG VỤ<br>BÍ THƯ</p><p class="room">&nbsp;</p><p><strong>Trần Thị Mẫu</strong></p></div>
                </div>
                """
            )
            .ShouldBe(
                new PaperSummary(
                    "Quyết định",
                    "kết nạp đảng viên & phân công giúp đỡ",
                    "Trần Thị Mẫu",
                    "Như Điều 3; Đảng ủy cơ sở",
                    "hồ sơ đảng viên"
                )
            );

    [Fact]
    public void The_body_in_bold_is_not_taken_for_the_signer_of_a_vacant_post() =>
        PaperSummary
            .From("""<div class="sign"><p><strong>T/M CHI BỘ</strong><br>BÍ THƯ</p><p class="room">(ký)</p></div>""")
            .Signer.ShouldBeNull();

    [Fact]
    public void Parts_missing_from_the_paper_are_null_in_the_summary() =>
        PaperSummary
            .From("""<h1>Công văn</h1><ul class="to"><li>Nơi nhận:</li><li>- Như trên;</li><li>- Lưu.</li></ul>""")
            .ShouldBe(new PaperSummary("Công văn", null, null, "Như trên", null));
}
