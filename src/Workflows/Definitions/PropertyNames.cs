using System.Collections.Frozen;

namespace Procedures.Definitions;

/// <summary>
/// The screen names of a workflow's required properties, used when the step's kind has no label for them. When you read a new required
/// property, add its name here.
/// </summary>
internal static class PropertyNames
{
    /// <summary>The name of a property that is not listed here.</summary>
    internal static readonly Text Unnamed = new("một mục bắt buộc", "a required property");

    public static Text Of(string property) => All.GetValueOrDefault(property, Unnamed);

    private static readonly FrozenDictionary<string, Text> All = new Dictionary<string, Text>
    {
        ["answered"] = new("cột ngày trả lời", "the column with the day of the answer"),
        ["answers"] = new("nhóm câu trả lời", "the rows with the answers"),
        ["body"] = new("tập thể", "the body"),
        ["code"] = new("mẫu số", "the code"),
        ["command"] = new("loại sự việc", "what may come in between"),
        ["criteria"] = new("tiêu chí chấm điểm", "the criteria"),
        ["definitionId"] = new("mã quy trình", "the id of the procedure"),
        ["effect"] = new("thay đổi trong danh sách", "the change of the register"),
        ["from"] = new("ngày bắt đầu tính", "the day to count from"),
        ["grade"] = new("mức", "the grade"),
        ["grades"] = new("các mức", "the grades"),
        ["id"] = new("mã", "the id"),
        ["invitations"] = new("số lần mời", "the number of invitations"),
        ["key"] = new("cột chỉ dòng được trả lời", "the column that names the row"),
        ["label"] = new("tên", "the name"),
        ["meeting"] = new("bước hội nghị", "the meeting"),
        ["name"] = new("tên", "the name"),
        ["notice"] = new("thời gian báo trước", "the notice"),
        ["of"] = new("nơi", "the place"),
        ["procedure"] = new("quy trình", "the procedure"),
        ["quorum"] = new("số người cần có mặt", "the quorum"),
        ["reason"] = new("lý do", "the reason"),
        ["record"] = new("loại ghi nhận", "the kind of record"),
        ["rows"] = new("danh sách", "the rows"),
        ["rule"] = new("quy định", "the rule"),
        ["sheet"] = new("tên phiếu chung", "the name of the shared sheet"),
        ["template"] = new("mẫu văn bản", "the template"),
        ["threshold"] = new("tỷ lệ cần đạt", "the threshold"),
        ["type"] = new("kiểu", "the type"),
    }.ToFrozenDictionary(StringComparer.Ordinal);
}
