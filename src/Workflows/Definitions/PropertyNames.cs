using System.Collections.Frozen;

namespace Procedures.Definitions;

/// <summary>
/// The screen names of a workflow's required properties, used when the step's kind has no label for them. When you read a new required
/// property, add its name here.
/// </summary>
internal static class PropertyNames
{
    /// <summary>The name of a property that is not listed here.</summary>
    internal static readonly Text Unnamed = new("một mục bắt buộc", "Required property");

    public static Text Describe(string property) => All.GetValueOrDefault(property, Unnamed);

    private static readonly FrozenDictionary<string, Text> All = new Dictionary<string, Text>
    {
        ["answered"] = new("cột ngày trả lời", "Response date column"),
        ["answers"] = new("nhóm câu trả lời", "Response rows"),
        ["body"] = new("tập thể", "Body"),
        ["code"] = new("mẫu số", "Code"),
        ["command"] = new("loại sự việc", "Interrupt type"),
        ["criteria"] = new("tiêu chí chấm điểm", "Criteria"),
        ["definitionId"] = new("mã quy trình", "Procedure ID"),
        ["effect"] = new("thay đổi trong danh sách", "Register change"),
        ["from"] = new("ngày bắt đầu tính", "Start date"),
        ["grade"] = new("mức", "Grade"),
        ["grades"] = new("các mức", "Grades"),
        ["id"] = new("mã", "ID"),
        ["invitations"] = new("số lần mời", "Number of invitations"),
        ["key"] = new("cột chỉ dòng được trả lời", "Column that identifies the request"),
        ["label"] = new("tên", "Name"),
        ["meeting"] = new("bước hội nghị", "Meeting"),
        ["name"] = new("tên", "Name"),
        ["notice"] = new("thời gian báo trước", "Notice period"),
        ["of"] = new("nơi", "Level"),
        ["procedure"] = new("quy trình", "Procedure"),
        ["quorum"] = new("số người cần có mặt", "Quorum"),
        ["reason"] = new("lý do", "Reason"),
        ["record"] = new("loại ghi nhận", "Record type"),
        ["rows"] = new("danh sách", "List"),
        ["rule"] = new("quy định", "Rule"),
        ["sheet"] = new("tên phiếu chung", "Shared sheet name"),
        ["template"] = new("mẫu văn bản", "Template"),
        ["threshold"] = new("tỷ lệ cần đạt", "Threshold"),
        ["type"] = new("kiểu", "Type"),
    }.ToFrozenDictionary(StringComparer.Ordinal);
}
