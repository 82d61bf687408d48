using Procedures.Mails;
using Procedures.Workflows.Tests.Own;

namespace Procedures.Workflows.Tests.Mails;

/// <summary>The exact default wording of the system's emails.</summary>
public sealed class MailWordingTests
{
    private static readonly (string Field, object? Value)[] Values =
    [
        ("name", "An"),
        ("step", "Họp"),
        ("case", "Bình"),
        ("number", "KN-1"),
        ("organisation", "Chi bộ 4"),
        ("due", "03/04"),
        ("day", "03/04"),
        ("time", "14:00"),
        ("meeting", "Sinh hoạt"),
        ("address", "/d"),
        ("state", "S"),
        ("counts", "C"),
        ("unit", "Xã"),
        ("campaign", "ĐH"),
        ("done", "1/2"),
        ("share", "50 %"),
        ("counted", "xong"),
    ];

    [Theory]
    [InlineData("morning.greeting", 2, "03/04", "03/04")]
    [InlineData("morning.subject", 2, "Họp, Bình: S", "Họp, Bình: S")]
    [InlineData("morning.tasks", 1, "1 việc chờ đồng chí", "1 task waits for you")]
    [InlineData("morning.tasks", 2, "2 việc chờ đồng chí", "2 tasks wait for you")]
    [InlineData("morning.late", 1, "1 việc quá hạn trong đơn vị", "1 late in your unit")]
    [InlineData("morning.notices", 1, "1 thông báo", "1 notice")]
    [InlineData("morning.notices", 2, "2 thông báo", "2 notices")]
    [InlineData("morning.trouble", 1, "1 hồ sơ có lỗi", "1 in trouble")]
    [InlineData("morning.more", 2, "Còn 2 việc nữa: /d", "2 more: /d")]
    [InlineData(
        "morning.footer",
        2,
        "Nút chỉ mở trang, chưa quyết định gì. Thư chỉ gửi vào ngày làm việc, khi có việc. Đổi thư này: /d",
        "A button opens a page and decides nothing. Emails come only on working days with news. Change it: /d"
    )]
    [InlineData("reminder.greeting", 2, "Kính gửi đồng chí An,", "Dear comrade An,")]
    [InlineData("reminder.subject", 2, "S: Họp – Bình (KN-1)", "S: Họp – Bình (KN-1)")]
    [InlineData("reminder.stateLate", 1, "Quá hạn 1 ngày làm việc", "1 working day late")]
    [InlineData("reminder.stateLate", 2, "Quá hạn 2 ngày làm việc", "2 working days late")]
    [InlineData("reminder.stateToday", 0, "Hôm nay đến hạn", "Due today")]
    [InlineData("reminder.stateLeft", 1, "Còn 1 ngày làm việc", "1 working day left")]
    [InlineData("reminder.stateDayOff", 0, "Hạn vào ngày nghỉ sắp tới", "Due on the coming day off")]
    [InlineData(
        "reminder.leadLate",
        2,
        "Việc “Họp” về Bình đã quá hạn 2 ngày làm việc.",
        "“Họp” about Bình is 2 working days late."
    )]
    [InlineData("reminder.leadToday", 0, "Việc “Họp” về Bình đến hạn hôm nay.", "“Họp” about Bình is due today.")]
    [InlineData(
        "reminder.leadLeft",
        1,
        "Việc “Họp” về Bình còn 1 ngày làm việc là đến hạn.",
        "“Họp” about Bình is due in 1 working day."
    )]
    [InlineData(
        "reminder.leadDayOff",
        0,
        "Việc “Họp” về Bình đến hạn vào 03/04, là ngày nghỉ; hôm nay là ngày làm việc cuối cùng trước hạn.",
        "“Họp” about Bình is due on 03/04, a day off; today is the last working day before it."
    )]
    [InlineData(
        "reminder.leadAbove",
        1,
        "Việc “Họp” về Bình tại Chi bộ 4 đã quá hạn 1 ngày làm việc và chưa xong.",
        "“Họp” about Bình at Chi bộ 4 is 1 working day late and not done."
    )]
    [InlineData(
        "reminder.askLeft",
        2,
        "Đề nghị đồng chí hoàn thành trước khi hết hạn.",
        "Please finish it before the deadline has passed."
    )]
    [InlineData(
        "reminder.askStatutory",
        2,
        "Đề nghị đồng chí hoàn thành ngay; khi nhập kết quả, hệ thống sẽ hỏi lý do chậm.",
        "Please finish it now; when you enter the result you will be asked for the reason of the delay."
    )]
    [InlineData("reminder.askLate", 2, "Đề nghị đồng chí hoàn thành ngay.", "Please finish it now.")]
    [InlineData(
        "reminder.askAbove",
        2,
        "Đề nghị đồng chí theo dõi để việc xong đúng hạn.",
        "Please see to it that it is done in time."
    )]
    [InlineData(
        "reminder.askAboveLate",
        2,
        "Đề nghị đồng chí đôn đốc. Nếu người xử lý vắng, đồng chí có thể giao việc cho người khác ngay trên trang hồ sơ.",
        "Please urge it on. If the handler is away, you can give the work to somebody else on the page of the case."
    )]
    [InlineData("reminder.daySubject", 2, "Họp: Bình, 03/04", "Họp: Bình, 03/04")]
    [InlineData("reminder.dayLead", 2, "Ngày này của Bình là 03/04.", "For Bình this is 03/04.")]
    [InlineData(
        "reminder.footer",
        2,
        "Thư do hệ thống quy trình gửi tự động, đề nghị không trả lời thư này.",
        "Sent automatically by the procedures system; please do not reply to this mail."
    )]
    [InlineData("notice.greeting", 2, "Kính gửi đồng chí An,", "Dear comrade An,")]
    [InlineData(
        "notice.footer",
        2,
        "Thư do hệ thống quy trình gửi tự động, đề nghị không trả lời thư này.",
        "Sent automatically by the procedures system; please do not reply to this mail."
    )]
    [InlineData("invitation.subject", 2, "Mời họp 03/04: Sinh hoạt", "Invitation for 03/04: Sinh hoạt")]
    [InlineData(
        "invitation.subjectChanged",
        2,
        "Thay đổi giấy mời họp 03/04: Sinh hoạt",
        "Changed invitation for 03/04: Sinh hoạt"
    )]
    [InlineData("invitation.subjectPostponed", 2, "Hoãn họp đến 03/04: Sinh hoạt", "Postponed to 03/04: Sinh hoạt")]
    [InlineData("invitation.subjectOff", 2, "Không họp 03/04: Sinh hoạt", "No meeting on 03/04: Sinh hoạt")]
    [InlineData("invitation.lead", 2, "Mời đồng chí dự họp 03/04.", "You are invited to a meeting on 03/04.")]
    [InlineData(
        "invitation.leadAt",
        2,
        "Mời đồng chí dự họp 03/04, 14:00.",
        "You are invited to a meeting on 03/04, 14:00."
    )]
    [InlineData("invitation.leadPostponed", 2, "Cuộc họp chuyển sang 03/04.", "The meeting is now on 03/04.")]
    [InlineData("invitation.leadOff", 2, "Cuộc họp 03/04 không tổ chức.", "The meeting on 03/04 does not take place.")]
    [InlineData("invitation.agenda", 2, "Nội dung:", "Agenda:")]
    [InlineData(
        "invitation.footer",
        2,
        "Không dự được, đồng chí báo bí thư chi bộ. Thư này gửi tự động, đề nghị không trả lời.",
        "If you cannot come, tell the cell secretary. Sent automatically; please do not reply."
    )]
    [InlineData("digest.subject", 2, "Thư tổng hợp 03/04: C", "Digest of 03/04: C")]
    [InlineData(
        "digest.lead",
        1,
        "Sáng nay có 1 việc cần đồng chí lưu ý.",
        "This morning 1 thing needs your attention."
    )]
    [InlineData(
        "digest.lead",
        2,
        "Sáng nay có 2 việc cần đồng chí lưu ý.",
        "This morning 2 things need your attention."
    )]
    [InlineData(
        "digest.more",
        2,
        "Còn 2 việc nữa chưa ghi hết trong thư này, sẽ có trong thư sau.",
        "2 more did not fit; they come with the next mail."
    )]
    [InlineData(
        "digest.known",
        2,
        "Ngoài ra có 2 việc đã báo trước đây vẫn chưa xong, chưa đến kỳ nhắc lại.",
        "Besides, 2 of which you were told before are still open."
    )]
    [InlineData(
        "digest.footer",
        2,
        "Thư tổng hợp gửi vào sáng ngày làm việc khi có việc mới hoặc việc quá hạn đến kỳ nhắc lại. Đồng chí có thể tắt thư này tại /d. Đề nghị không trả lời thư này.",
        "Sent on working mornings when something is new or late again. You can switch it off at /d. Please do not reply to this mail."
    )]
    [InlineData("campaign.greeting", 2, "Kính gửi đồng chí An,", "Dear An,")]
    [InlineData("campaign.subject", 2, "Xã: 2 việc của đợt ĐH", "Xã: 2 of ĐH")]
    [InlineData("campaign.leadAhead", 2, "Xã còn việc chưa xong trong đợt ĐH:", "Xã still has to do in ĐH:")]
    [InlineData("campaign.leadLate", 2, "Xã đang chậm trong đợt ĐH:", "Xã is late in ĐH:")]
    [InlineData(
        "campaign.footer",
        2,
        "Thư này chỉ gửi cho đơn vị chưa xong.",
        "This is sent to units that are not done alone."
    )]
    [InlineData("campaign-week.subject", 2, "ĐH: 1/2 đến ngày 03/04", "ĐH: 1/2 by 03/04")]
    [InlineData(
        "campaign-week.lead",
        2,
        "1/2 xong, đạt 50 %. Tuần qua có thay đổi ở:",
        "1/2 xong, 50 %. Last week these have changed:"
    )]
    [InlineData(
        "campaign-week.footer",
        2,
        "Thư này gửi vào ngày làm việc đầu tuần, khi đợt có thay đổi.",
        "This is sent on the first working day of a week in which something has changed."
    )]
    public void Each_default_text_has_the_expected_wording_in_both_languages(
        string text,
        int count,
        string vietnamese,
        string english
    )
    {
        var mail = Office.AsDelivered.Shipped.Mails[text.Split('.')[0]];
        var id = text.Split('.')[1];
        new MailWords(mail, null, Language.Vietnamese).Say(id, [.. Values, ("count", count)]).ShouldBe(vietnamese);
        new MailWords(mail, null, Language.English).Say(id, [.. Values, ("count", count)]).ShouldBe(english);
    }
}
