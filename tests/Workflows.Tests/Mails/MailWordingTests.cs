using Procedures.Mails;
using Procedures.Workflows.Tests.Overrides;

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
    [InlineData("morning.tasks", 1, "1 việc chờ đồng chí", "1 task is waiting for you")]
    [InlineData("morning.tasks", 2, "2 việc chờ đồng chí", "2 tasks are waiting for you")]
    [InlineData("morning.late", 1, "1 việc quá hạn trong đơn vị", "1 overdue in your unit")]
    [InlineData("morning.notices", 1, "1 thông báo", "1 notice")]
    [InlineData("morning.notices", 2, "2 thông báo", "2 notices")]
    [InlineData("morning.trouble", 1, "1 hồ sơ có lỗi", "1 with errors")]
    [InlineData("morning.more", 2, "Còn 2 việc nữa: /d", "2 more: /d")]
    [InlineData(
        "morning.footer",
        2,
        "Nút chỉ mở trang, chưa quyết định gì. Thư chỉ gửi vào ngày làm việc, khi có việc. Đổi thư này: /d",
        "The buttons open a page where you can review the task before you decide. Emails are only sent on working days when there is something to report. Email settings: /d"
    )]
    [InlineData("reminder.greeting", 2, "Kính gửi đồng chí An,", "Dear An,")]
    [InlineData("reminder.subject", 2, "S: Họp – Bình (KN-1)", "S: Họp – Bình (KN-1)")]
    [InlineData("reminder.stateLate", 1, "Quá hạn 1 ngày làm việc", "1 working day overdue")]
    [InlineData("reminder.stateLate", 2, "Quá hạn 2 ngày làm việc", "2 working days overdue")]
    [InlineData("reminder.stateToday", 0, "Hôm nay đến hạn", "Due today")]
    [InlineData("reminder.stateLeft", 1, "Còn 1 ngày làm việc", "1 working day left")]
    [InlineData("reminder.stateDayOff", 0, "Hạn vào ngày nghỉ sắp tới", "Due on the coming day off")]
    [InlineData(
        "reminder.leadLate",
        2,
        "Việc “Họp” về Bình đã quá hạn 2 ngày làm việc.",
        "“Họp” for Bình is 2 working days overdue."
    )]
    [InlineData("reminder.leadToday", 0, "Việc “Họp” về Bình đến hạn hôm nay.", "“Họp” for Bình is due today.")]
    [InlineData(
        "reminder.leadLeft",
        1,
        "Việc “Họp” về Bình còn 1 ngày làm việc là đến hạn.",
        "“Họp” for Bình is due in 1 working day."
    )]
    [InlineData(
        "reminder.leadDayOff",
        0,
        "Việc “Họp” về Bình đến hạn vào 03/04, là ngày nghỉ; hôm nay là ngày làm việc cuối cùng trước hạn.",
        "“Họp” for Bình is due on 03/04, a day off; today is the last working day before it."
    )]
    [InlineData(
        "reminder.leadAbove",
        1,
        "Việc “Họp” về Bình tại Chi bộ 4 đã quá hạn 1 ngày làm việc và chưa xong.",
        "“Họp” for Bình at Chi bộ 4 is 1 working day overdue and still open."
    )]
    [InlineData(
        "reminder.askLeft",
        2,
        "Đề nghị đồng chí hoàn thành trước khi hết hạn.",
        "Please complete it by the deadline."
    )]
    [InlineData(
        "reminder.askStatutory",
        2,
        "Đề nghị đồng chí hoàn thành ngay; khi nhập kết quả, hệ thống sẽ hỏi lý do chậm.",
        "Please complete it now; when you enter the result you will be asked for the reason for the delay."
    )]
    [InlineData("reminder.askLate", 2, "Đề nghị đồng chí hoàn thành ngay.", "Please complete it now.")]
    [InlineData(
        "reminder.askAbove",
        2,
        "Đề nghị đồng chí theo dõi để việc xong đúng hạn.",
        "Please make sure that it is completed on time."
    )]
    [InlineData(
        "reminder.askAboveLate",
        2,
        "Đề nghị đồng chí đôn đốc. Nếu người xử lý vắng, đồng chí có thể giao việc cho người khác ngay trên trang hồ sơ.",
        "Please follow up. If the assignee is away, you can reassign the task on the case page."
    )]
    [InlineData("reminder.daySubject", 2, "Họp: Bình, 03/04", "Họp: Bình, 03/04")]
    [InlineData("reminder.dayLead", 2, "Ngày này của Bình là 03/04.", "For Bình, the date is 03/04.")]
    [InlineData(
        "reminder.footer",
        2,
        "Thư do hệ thống quy trình gửi tự động, đề nghị không trả lời thư này.",
        "Sent automatically by the procedures system; please do not reply to this email."
    )]
    [InlineData("notice.greeting", 2, "Kính gửi đồng chí An,", "Dear An,")]
    [InlineData(
        "notice.footer",
        2,
        "Thư do hệ thống quy trình gửi tự động, đề nghị không trả lời thư này.",
        "Sent automatically by the procedures system; please do not reply to this email."
    )]
    [InlineData("invitation.subject", 2, "Mời họp 03/04: Sinh hoạt", "Invitation for 03/04: Sinh hoạt")]
    [InlineData(
        "invitation.subjectChanged",
        2,
        "Thay đổi giấy mời họp 03/04: Sinh hoạt",
        "Updated invitation for 03/04: Sinh hoạt"
    )]
    [InlineData("invitation.subjectPostponed", 2, "Hoãn họp đến 03/04: Sinh hoạt", "Postponed to 03/04: Sinh hoạt")]
    [InlineData("invitation.subjectOff", 2, "Không họp 03/04: Sinh hoạt", "No meeting on 03/04: Sinh hoạt")]
    [InlineData("invitation.lead", 2, "Mời đồng chí dự họp 03/04.", "You are invited to a meeting on 03/04.")]
    [InlineData(
        "invitation.leadAt",
        2,
        "Mời đồng chí dự họp 03/04, 14:00.",
        "You are invited to a meeting on 03/04 at 14:00."
    )]
    [InlineData("invitation.leadPostponed", 2, "Cuộc họp chuyển sang 03/04.", "The meeting is now on 03/04.")]
    [InlineData("invitation.leadOff", 2, "Cuộc họp 03/04 không tổ chức.", "The meeting on 03/04 has been cancelled.")]
    [InlineData("invitation.agenda", 2, "Nội dung:", "Agenda:")]
    [InlineData(
        "invitation.footer",
        2,
        "Không dự được, đồng chí báo bí thư chi bộ. Thư này gửi tự động, đề nghị không trả lời.",
        "If you cannot attend, please tell the cell secretary. Sent automatically; please do not reply."
    )]
    [InlineData(
        "invitation.footerOfBody",
        2,
        "Không dự được, đồng chí báo nơi triệu tập. Thư này gửi tự động, đề nghị không trả lời.",
        "If you cannot attend, please tell the convener. Sent automatically; please do not reply."
    )]
    [InlineData("digest.subject", 2, "Thư tổng hợp 03/04: C", "Digest for 03/04: C")]
    [InlineData(
        "digest.lead",
        1,
        "Sáng nay có 1 việc cần đồng chí lưu ý.",
        "1 task needs your attention this morning."
    )]
    [InlineData(
        "digest.lead",
        2,
        "Sáng nay có 2 việc cần đồng chí lưu ý.",
        "2 tasks need your attention this morning."
    )]
    [InlineData(
        "digest.more",
        2,
        "Còn 2 việc nữa chưa ghi hết trong thư này, sẽ có trong thư sau.",
        "2 more did not fit and will be in the next email."
    )]
    [InlineData(
        "digest.known",
        2,
        "Ngoài ra có 2 việc đã báo trước đây vẫn chưa xong, chưa đến kỳ nhắc lại.",
        "Previously reported tasks that are still open: 2."
    )]
    [InlineData(
        "digest.footer",
        2,
        "Thư tổng hợp gửi vào sáng ngày làm việc khi có việc mới hoặc việc quá hạn đến kỳ nhắc lại. Đồng chí có thể tắt thư này tại /d. Đề nghị không trả lời thư này.",
        "The digest is sent in the morning on working days, when there are new tasks or overdue tasks need another reminder. You can turn it off at /d. Please do not reply to this email."
    )]
    [InlineData("campaign.greeting", 2, "Kính gửi đồng chí An,", "Dear An,")]
    [InlineData("campaign.subject", 2, "Xã: 2 việc của đợt ĐH", "Xã: 2 outstanding in ĐH")]
    [InlineData("campaign.leadAhead", 2, "Xã còn việc chưa xong trong đợt ĐH:", "Xã still has unfinished tasks in ĐH:")]
    [InlineData("campaign.leadLate", 2, "Xã đang chậm trong đợt ĐH:", "Xã is behind schedule in ĐH:")]
    [InlineData(
        "campaign.footer",
        2,
        "Thư này chỉ gửi cho đơn vị chưa xong.",
        "This email is only sent to units that have not finished."
    )]
    [InlineData("campaign-week.subject", 2, "ĐH: 1/2 đến ngày 03/04", "ĐH: 1/2 as of 03/04")]
    [InlineData(
        "campaign-week.lead",
        2,
        "1/2 xong, đạt 50 %. Tuần qua có thay đổi ở:",
        "1/2 xong, 50 %. Changes in the past week:"
    )]
    [InlineData(
        "campaign-week.footer",
        2,
        "Thư này gửi vào ngày làm việc đầu tuần, khi đợt có thay đổi.",
        "This email is sent on the first working day of the week, if the campaign has changed."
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
        new MailWords(mail, null, Language.Vietnamese).Format(id, [.. Values, ("count", count)]).ShouldBe(vietnamese);
        new MailWords(mail, null, Language.English).Format(id, [.. Values, ("count", count)]).ShouldBe(english);
    }
}
