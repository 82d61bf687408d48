namespace Procedures.Api.Portal.Cases;

/// <summary>The message that a page shows after a redirect. The address carries only the name of the act, never a sentence.</summary>
internal static class SuccessMessages
{
    public static Text? Of(string? act) =>
        act switch
        {
            "opened" => new(
                "Đã lập hồ sơ. Việc đầu tiên đang chờ ở dưới đây.",
                "The case is open. Its first step waits below."
            ),
            "completed" => new("Đã ghi nhận.", "Recorded."),
            "confirm" => new(
                "Đã ghi kết quả. Người thứ hai xác nhận thì kết quả có hiệu lực.",
                "The result is recorded. It takes effect when the second person confirms it."
            ),
            "draft" => new("Đã lưu nháp. Chưa gửi đi đâu cả.", "The draft is saved. Nothing has been sent."),
            "restored" => new("Đã lấy lại nội dung đồng chí gõ trước đó.", "What you typed before is back."),
            "agenda" => new("Đã thêm vào chương trình.", "Added to the agenda."),
            "asked" => new("Đã gửi câu hỏi đến từng đồng chí.", "Each member was asked."),
            "answered" => new("Đã ghi ý kiến.", "The answer is recorded."),
            "withdraw" => new("Đã rút hồ sơ.", "The case is withdrawn."),
            "corrected" => new(
                "Đã sửa. Bản cũ vẫn nằm trong lịch sử.",
                "It is corrected. The history keeps the old version."
            ),
            "proposed" => new(
                "Đã gửi đề nghị. Đồng chí được báo khi cán bộ cấp trên trả lời.",
                "It is proposed. You are notified when the officer above answers."
            ),
            "correction-declined" => new(
                "Đã từ chối. Người đề nghị được báo lý do.",
                "It is declined. Its author is told why."
            ),
            "due-again" => new(
                "Bước này đã mở lại. Đồng chí kiểm tra, sửa nếu cần rồi gửi lại.",
                "This step is open again. Check it, change what is wrong, and send it again."
            ),
            "discard" => new("Đã hủy hồ sơ.", "The case is discarded."),
            "undo-closing" => new(
                "Đã hoàn tác. Hồ sơ trở lại như trước khi đóng.",
                "Undone. The case is as it was before it was closed."
            ),
            "reopen-from" => new(
                "Đã mở lại hồ sơ. Bước làm lại đang chờ ở dưới đây.",
                "The case is reopened. Its step waits below."
            ),
            "suspend" => new(
                "Đã tạm dừng hồ sơ. Các thời hạn cũng dừng.",
                "The case is suspended, its deadlines with it."
            ),
            "resume" => new(
                "Hồ sơ được giải quyết tiếp. Các thời hạn chạy lại.",
                "The case goes on and its deadlines run again."
            ),
            "reopen" => new("Đã mở lại để nhập sau. Việc đang chờ ở dưới đây.", "Open again. Its step waits below."),
            "move" => new("Đã chuyển hồ sơ.", "The case is moved."),
            "extend" => new("Đã gia hạn.", "The deadline is extended."),
            "reassign" => new("Đã giao việc cho người khác.", "The work is assigned to somebody else."),
            "delegate" => new(
                "Đã nhờ người khác làm thay. Đồng chí có thể lấy lại việc.",
                "The work is lent to a colleague; you can take it back."
            ),
            "void" => new(
                "Đã hủy phần đó. Việc làm lại đang chờ ở dưới đây.",
                "That part is voided. The work to make it anew waits below."
            ),
            "take-back" => new("Đã lấy lại việc vừa gửi.", "Taken back."),
            "comment" => new("Đã ghi ý kiến vào lịch sử.", "The remark is in the history."),
            "interrupt" => new("Đã ghi nhận sự việc.", "Recorded."),
            "repair-asked" => new(
                "Đã gửi đề nghị. Lỗi được xử lý khi người quản trị đồng ý.",
                "Asked for. It is repaired when an administrator lets it be."
            ),
            "repair" => new("Đã xử lý lỗi của hồ sơ.", "The fault is repaired."),
            "dossier" => new("Đã cập nhật thành phần hồ sơ.", "The dossier is updated."),
            "scans" => new("Đã cập nhật ảnh, bản quét của văn bản.", "The photos and scans of the paper are updated."),
            "claim" => new("Đồng chí đã nhận việc này.", "You have taken this work."),
            "given-back" => new("Đã trả lại việc cho người nhờ.", "The work is back with who lent it."),
            "release" => new("Đã trả việc về hàng đợi.", "The work is back in the queue."),
            _ => null,
        };
}
