using Procedures.Api.Application.Reminders.Mail;

namespace Procedures.Api.Tests.Reminders.Timers;

public sealed class MailSubjectTests
{
    [Theory]
    [InlineData("Tuần 23/02: 1 việc đã quá hạn pháp định", "Tuần 23/02: 1 việc đã quá hạn pháp định")]
    [InlineData(
        "Việc mới: Nguyễn Thị Thanh Hương (KN 2026/0014). 3 việc chờ đồng chí, 2 lời nhắc hạn, 4 việc quá hạn trong đơn vị",
        "Việc mới: Nguyễn Thị Thanh Hương (KN 2026/0014)"
    )]
    [InlineData(
        "Lấy ý kiến của tổ chức chính trị - xã hội nơi làm việc và chi ủy nơi cư trú, Trần Thị Bình: Còn 3 ngày làm việc",
        "Lấy ý kiến của tổ chức chính trị - xã hội nơi làm việc… Trần Thị Bình: Còn 3 ngày làm việc"
    )]
    public void A_long_subject_loses_its_last_sentence_or_its_middle(string subject, string sent) =>
        MailSubjects.Shorten(subject).ShouldBe(sent);

    [Fact]
    public void A_subject_without_spaces_is_cut() =>
        MailSubjects.Shorten(new string('a', 200)).Length.ShouldBeLessThanOrEqualTo(MailSubjects.MaxLength);
}
