using Procedures.Requests;

namespace Procedures.Api.Portal.Cases.Content;

/// <summary>The message that a page shows after a redirect. The address carries only the name of the act, never a sentence.</summary>
internal static class SuccessMessages
{
    public static Text? Find(string? act) =>
        act switch
        {
            "opened" => new(
                "Đã lập hồ sơ. Việc đầu tiên đang chờ ở dưới đây.",
                "Case created. Its first task is shown below."
            ),
            "completed" => new("Đã ghi nhận.", "Your submission has been recorded."),
            "confirm" => new(
                "Đã ghi kết quả. Người thứ hai xác nhận thì kết quả có hiệu lực.",
                "Result recorded. It takes effect once a second person confirms it."
            ),
            "draft" => new("Đã lưu nháp. Chưa gửi đi đâu cả.", "Draft saved. Nothing has been submitted."),
            "restored" => new("Đã lấy lại nội dung đồng chí gõ trước đó.", "Your earlier entries have been restored."),
            "from-paper" => new(
                "Đã ghi các bước vào hồ sơ. Những người đã làm được báo tin.",
                "The steps have been recorded, and those who did them are notified."
            ),
            "objection" => new(
                "Đã ghi ý kiến phản đối vào hồ sơ, và báo cho người nhập cùng cấp trên.",
                "Your objection is on record. The person who made the entry and the level above are notified."
            ),
            "agenda" => new("Đã thêm vào chương trình.", "Added to the agenda."),
            "asked" => new("Đã gửi câu hỏi đến từng đồng chí.", "The question has been sent to each member."),
            "answered" => new("Đã ghi ý kiến.", "Answer recorded."),
            "withdraw" => new("Đã rút hồ sơ.", "Case withdrawn."),
            "corrected" => new(
                "Đã sửa. Bản cũ vẫn nằm trong lịch sử.",
                "Correction saved. The previous version stays in the history."
            ),
            "proposed" => new(
                "Đã gửi đề nghị. Đồng chí được báo khi cán bộ cấp trên trả lời.",
                "Request sent. You will be notified when a higher-level officer responds."
            ),
            "correction-declined" => new(
                "Đã từ chối. Người đề nghị được báo lý do.",
                "Request rejected. The requester will be notified of the reason."
            ),
            "due-again" => new(
                "Bước này đã mở lại. Đồng chí kiểm tra, sửa nếu cần rồi gửi lại.",
                "Step reopened. Review it, make any corrections and resubmit."
            ),
            "discard" => new("Đã hủy hồ sơ.", "Case discarded."),
            "undo-closing" => new(
                "Đã hoàn tác. Hồ sơ trở lại như trước khi đóng.",
                "Closure undone. The case has been restored."
            ),
            "reopen-from" => new(
                "Đã mở lại hồ sơ. Bước làm lại đang chờ ở dưới đây.",
                "Case reopened. The step to repeat is shown below."
            ),
            "suspend" => new(
                "Đã tạm dừng hồ sơ và các thời hạn nội bộ.",
                "The case and its internal deadlines are paused."
            ),
            "resume" => new(
                "Hồ sơ được giải quyết tiếp. Các thời hạn chạy lại.",
                "Case resumed. Its deadlines are running again."
            ),
            "reopen" => new(
                "Đã mở lại để nhập sau. Việc đang chờ ở dưới đây.",
                "Case reopened for a late entry. The task is shown below."
            ),
            "move" => new("Đã chuyển hồ sơ.", "Case moved."),
            "follow-up" => new("Đã gửi lời đôn đốc.", "Follow-up sent."),
            "extend" => new("Đã gia hạn.", "Deadline extended."),
            "reassign" => new("Đã giao việc cho người khác.", "Task reassigned."),
            "delegate" => new(
                "Đã nhờ người khác làm thay. Đồng chí có thể lấy lại việc.",
                "Task delegated. You can still reclaim it."
            ),
            "void" => new(
                "Đã hủy phần đó. Việc làm lại đang chờ ở dưới đây.",
                "That part has been voided. The task to redo it is shown below."
            ),
            "take-back" => new("Đã lấy lại việc vừa gửi.", "Submission undone."),
            "comment" => new("Đã ghi ý kiến vào lịch sử.", "Comment added to the history."),
            RequestSteps.Return => new("Đã trả lại cho đơn vị sửa.", "The answer has been returned to the unit."),
            RequestSteps.Close => new("Đã đóng yêu cầu.", "Request closed."),
            RequestSteps.StopRepeating => new("Yêu cầu sẽ không gửi lại nữa.", "The request will not be sent again."),
            "request" => new("Đã gửi yêu cầu.", "Request sent."),
            "interrupt" => new("Đã ghi nhận sự việc.", "Event recorded."),
            "repair-asked" => new(
                "Đã gửi đề nghị. Lỗi được xử lý khi người quản trị đồng ý.",
                "Request sent. The repair will be carried out once an administrator approves it."
            ),
            "repair" => new("Đã xử lý lỗi của hồ sơ.", "Error fixed."),
            "dossier" => new("Đã cập nhật thành phần hồ sơ.", "Dossier updated."),
            "scans" => new("Đã cập nhật ảnh, bản quét của văn bản.", "Photos and scans updated."),
            "claim" => new("Đồng chí đã nhận việc này.", "You have claimed this task."),
            "given-back" => new("Đã trả lại việc cho người nhờ.", "Task returned to the person who delegated it."),
            "release" => new("Đã trả việc về hàng đợi.", "Task released to the queue."),
            _ => null,
        };
}
