using Procedures.Api.Application.Corrections;

namespace Procedures.Api.Portal.Cases.Correcting;

/// <summary>The texts for each method of correction.</summary>
internal static class FixWords
{
    public static Text WhatHappens(FixMethod way) =>
        way switch
        {
            FixMethod.Correct => new(
                "Nội dung được sửa ngay, không phải làm lại bước nào. Lịch sử giữ bản cũ.",
                "It is corrected at once, and no step is done again. The history keeps the old version."
            ),
            FixMethod.Propose => new(
                "Nội dung được sửa khi cán bộ cấp trên đồng ý, không phải làm lại bước nào.",
                "It is corrected when an officer above agrees. No step is done again."
            ),
            FixMethod.TakeBack => new(
                "Chưa ai xử lý tiếp, nên bước này mở lại ngay với nội dung đã nhập. Đồng chí kiểm tra rồi gửi lại.",
                "Nobody has acted since, so the step opens again with what you entered. Check it and send it again."
            ),
            FixMethod.Reopen => new(
                "Bước này mở lại với nội dung đã nhập và phải gửi lại. Các bước sau nó cũng phải làm lại.",
                "The step opens again with what was entered, and must be sent again. So must the steps after it."
            ),
            FixMethod.ProposeReopening or FixMethod.Ask => new(
                "Phải làm lại bước này. Khi cán bộ cấp trên đồng ý, bước mở lại với nội dung đã nhập để gửi lại.",
                "This step has to be done again. When an officer above agrees, it opens with what was entered."
            ),
        };

    public static Text Button(FixMethod way) =>
        way switch
        {
            FixMethod.Correct => new("Xác nhận sửa", "Correct it"),
            FixMethod.TakeBack or FixMethod.Reopen => new("Mở lại để sửa", "Open it again"),
            FixMethod.Propose or FixMethod.ProposeReopening or FixMethod.Ask => new("Gửi đề nghị", "Propose it"),
        };

    /// <summary>The query of the case page that says what was done.</summary>
    public static string QueryAfter(FixMethod way) =>
        way switch
        {
            FixMethod.Correct => "tab=content&done=corrected",
            FixMethod.TakeBack => "done=take-back",
            FixMethod.Reopen => "done=reopen-from",
            FixMethod.Propose or FixMethod.ProposeReopening or FixMethod.Ask => "done=proposed",
        };
}
