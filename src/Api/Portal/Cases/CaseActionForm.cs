using Procedures.Api.Application.Cases;
using Procedures.Requests;

namespace Procedures.Api.Portal.Cases;

/// <summary>Describes an act on a whole case for its page: its title, its consequence and the input that it needs.</summary>
internal sealed record CaseActionForm(
    string Name,
    Text Title,
    Text Consequence,
    Text Button,
    Func<CaseActsView, bool> Allowed
)
{
    public bool NeedsReason { get; init; } = true;
    public bool NeedsDate { get; init; }
    public bool NeedsWorkingDays { get; init; }
    public bool NeedsOrganisation { get; init; }

    /// <summary>The act ends or stops something, so the note beside it is highlighted.</summary>
    public bool IsSerious { get; init; }

    /// <summary>The act cannot be undone, so the input is shown for confirmation first.</summary>
    public bool IsFinal { get; init; }

    /// <summary>
    /// Adapts the form to an event of a request. The event is dated today, and its name is the title and the button.
    /// Only returning an answer needs a reason.
    /// </summary>
    public CaseActionForm ForRequest(InterruptView interrupt) =>
        this with
        {
            Title = new(interrupt.Name),
            Button = new(interrupt.Name),
            NeedsReason = interrupt.Id == RequestSteps.Return,
            NeedsDate = false,
            IsFinal = false,
        };

    private static readonly CaseActionForm[] All =
    [
        new(
            "withdraw",
            new("Rút hồ sơ", "Withdraw the case"),
            new(
                "Hồ sơ kết thúc theo đề nghị của người có hồ sơ. Mọi việc đang chờ đóng lại; giấy tờ và lịch sử được giữ.",
                "The case is closed at the request of the person concerned. Open tasks are cancelled. Papers and history are kept."
            ),
            new("Rút hồ sơ", "Withdraw the case"),
            may => may.Withdraw
        )
        {
            NeedsDate = true,
            IsSerious = true,
            IsFinal = true,
        },
        new(
            "suspend",
            new("Tạm dừng hồ sơ", "Suspend the case"),
            new(
                "Không ai xử lý được cho đến khi giải quyết tiếp. Thời hạn nội bộ dừng; hạn pháp định không đổi.",
                "Nobody can work on the case until it resumes. Internal deadlines pause; statutory ones do not move."
            ),
            new("Tạm dừng hồ sơ", "Suspend the case"),
            may => may.Suspend
        )
        {
            NeedsDate = true,
            IsSerious = true,
        },
        new(
            "resume",
            new("Giải quyết tiếp", "Resume the case"),
            new(
                "Các việc mở lại với những ngày còn lại của thời hạn.",
                "The tasks reopen with the time that was remaining."
            ),
            new("Giải quyết tiếp", "Resume the case"),
            may => may.Resume
        )
        {
            NeedsDate = true,
        },
        new(
            "reopen",
            new("Nhập sau", "Make a late entry"),
            new(
                "Kỳ này đã hết hạn nhập mà chưa có thông tin. Hồ sơ mở lại để đồng chí nhập; lịch sử ghi “nhập sau”.",
                "The deadline for this period passed with nothing entered. The case will reopen, and its history will show “entered retrospectively”."
            ),
            new("Mở lại để nhập", "Reopen"),
            may => may.Reopen
        )
        {
            NeedsReason = false,
        },
        new(
            "move",
            new("Chuyển hồ sơ sang tổ chức khác", "Move the case to another organisation"),
            new(
                "Việc đang chờ được giao lại cho người giữ chức vụ tương ứng ở tổ chức nhận. Số hồ sơ không đổi.",
                "Open tasks are reassigned to the equivalent posts in the receiving organisation. The case number does not change."
            ),
            new("Chuyển hồ sơ", "Move the case"),
            may => may.Move
        )
        {
            NeedsDate = true,
            NeedsOrganisation = true,
            IsSerious = true,
            IsFinal = true,
        },
        new(
            "comment",
            new("Ghi ý kiến", "Add a comment"),
            new(
                "Ý kiến vào lịch sử của hồ sơ, ai xem được hồ sơ thì đọc được. Không sửa và không xóa được.",
                "The comment is added to the history, where anyone with access to the case can read it. It cannot be edited or deleted."
            ),
            new("Ghi ý kiến", "Add comment"),
            may => may.Comment
        ),
        new(
            "extend",
            new("Gia hạn", "Extend"),
            new(
                "Chỉ gia hạn được trước khi hết hạn, theo số lần và số ngày mà quy định cho phép. Lý do được ghi vào hồ sơ.",
                "You can extend a deadline only before it passes, and within the limits set by the rules. The reason is recorded."
            ),
            new("Gia hạn", "Extend"),
            may => may.ExtendDeadline
        )
        {
            NeedsWorkingDays = true,
            IsFinal = true,
        },
        new(
            "interrupt",
            new("Sự việc giữa chừng", "Record an event"),
            new(
                "Hồ sơ chuyển đến bước mà quy trình định cho sự việc này; các việc đang chờ đóng lại.",
                "The case moves to the step that handles this event. Open tasks are cancelled."
            ),
            new("Ghi nhận sự việc", "Record event"),
            may => may.Interrupts.Count > 0
        )
        {
            NeedsDate = true,
            IsSerious = true,
            IsFinal = true,
        },
        new(
            "take-back",
            new("Lấy lại việc vừa gửi", "Undo your submission"),
            new(
                "Chỉ lấy lại được khi chưa ai xử lý tiếp. Nội dung đã nhập trở lại thành bản nháp.",
                "You can undo it only if nobody has worked on the case since. What you entered becomes a draft again."
            ),
            new("Lấy lại", "Undo"),
            may => may.TakeBack is not null
        )
        {
            NeedsReason = false,
        },
    ];

    public static CaseActionForm? Find(string name) => All.FirstOrDefault(act => act.Name == name);
}
