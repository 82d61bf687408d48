using Procedures.Api.Application.Cases.Corrections;

namespace Procedures.Api.Portal.Cases.Correcting;

/// <summary>The texts for each method of correction.</summary>
internal static class FixWords
{
    public static Text ConsequenceOf(FixMethod method) =>
        method switch
        {
            FixMethod.Correct => new(
                "Nội dung được sửa ngay, không phải làm lại bước nào. Lịch sử giữ bản cũ.",
                "The correction applies immediately, and no steps need to be repeated. The previous version stays in the history."
            ),
            FixMethod.Propose => new(
                "Nội dung được sửa khi cán bộ cấp trên đồng ý, không phải làm lại bước nào.",
                "The correction applies once a higher-level officer approves it. No steps need to be repeated."
            ),
            FixMethod.TakeBack => new(
                "Chưa ai xử lý tiếp, nên bước này mở lại ngay với nội dung đã nhập. Đồng chí kiểm tra rồi gửi lại.",
                "Nobody has worked on the case since, so the step will reopen with what you entered. Review it and resubmit."
            ),
            FixMethod.Reopen => new(
                "Bước này mở lại với nội dung đã nhập và phải gửi lại. Các bước sau nó cũng phải làm lại.",
                "The step will reopen with its details filled in, and must be resubmitted. Later steps must also be repeated."
            ),
            FixMethod.ProposeReopening or FixMethod.Ask => new(
                "Phải làm lại bước này. Khi cán bộ cấp trên đồng ý, bước mở lại với nội dung đã nhập để gửi lại.",
                "This step must be repeated. Once a higher-level officer approves, it will reopen with its details filled in."
            ),
        };

    public static Text ButtonLabelOf(FixMethod method) =>
        method switch
        {
            FixMethod.Correct => new("Xác nhận sửa", "Confirm correction"),
            FixMethod.TakeBack or FixMethod.Reopen => new("Mở lại để sửa", "Reopen"),
            FixMethod.Propose or FixMethod.ProposeReopening or FixMethod.Ask => new("Gửi đề nghị", "Send request"),
        };

    /// <summary>Returns the query string that makes the case page show what was done.</summary>
    public static string QueryAfter(FixMethod method) =>
        method switch
        {
            FixMethod.Correct => "tab=content&done=corrected",
            FixMethod.TakeBack => "done=take-back",
            FixMethod.Reopen => "done=reopen-from",
            FixMethod.Propose or FixMethod.ProposeReopening or FixMethod.Ask => "done=proposed",
        };
}
