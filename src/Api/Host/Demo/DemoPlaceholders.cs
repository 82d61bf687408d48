using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Procedures.Running;

namespace Procedures.Api.Host.Demo;

/// <summary>Replaces the placeholder that the engine puts into a text field without an example: "Mẫu", or "Mẫu 2" in a second row.</summary>
internal static partial class DemoPlaceholders
{
    private static readonly FrozenDictionary<string, string> ByField = new Dictionary<string, string>
    {
        ["about"] = "Lãnh đạo chăm lo Tết cho nhân dân",
        ["actions"] = "Mỗi đảng viên nhận một việc cụ thể, báo cáo kết quả trong quý sau.",
        ["breachReason"] = "Phải chờ ý kiến của cơ quan chuyên môn.",
        ["conclusion"] = "Chi bộ thống nhất các nhiệm vụ đã bàn.",
        ["dissent"] = "Một đồng chí đề nghị lùi việc làm đường đến sau vụ gặt.",
        ["issuer"] = $"Tỉnh ủy {DemoPlaces.Province}",
        ["keptAt"] = DemoTexts.Cabinet,
        ["minutesKeptAt"] = DemoTexts.Cabinet,
        ["number"] = "08-CT/TU",
        ["organisation"] = $"Đảng ủy xã {DemoPlaces.SmallCommune}",
        ["place"] = DemoTexts.Hall,
        ["proofKeptAt"] = DemoTexts.Cabinet,
        ["proposal"] = "Đề nghị xã hỗ trợ xi măng làm đường thôn.",
        ["reply"] = "Xã đã đưa việc này vào kế hoạch năm sau.",
        ["result"] = "Đã hoàn thành và gửi báo cáo.",
        ["rural"] = "Thăm hỏi hộ khó khăn, giữ gìn an ninh thôn xóm trong dịp Tết.",
        ["task"] = "Vận động nhân dân làm đường thôn",
        ["text"] = "Đề nghị quan tâm hơn đến các hộ khó khăn.",
        ["title"] = "Kiểm tra nền nếp sinh hoạt chi bộ",
        ["to"] = $"Công ty Chè {DemoPlaces.MainCommune}",
    }.ToFrozenDictionary();

    /// <param name="values">a form, or a row of one of its lists</param>
    public static void Replace(JsonObject values, CaseState @case)
    {
        foreach (var (field, value) in values.ToArray())
        {
            if (value is JsonArray rows)
                foreach (var row in rows.OfType<JsonObject>())
                    Replace(row, @case);
            else if (Placeholder().IsMatch($"{value}") && ReplacementFor(field, values, @case) is { } replacement)
                values[field] = replacement;
        }
    }

    public static string? ReplacementFor(string field, JsonObject row, CaseState @case) =>
        field == "fullName"
            ? DemoPeople.NameOfParent(@case.Subject.Name, isMother: $"{row["relation"]}" == "mother")
            : ByField.GetValueOrDefault(field);

    [GeneratedRegex(@"^Mẫu( \d+)?$")]
    public static partial Regex Placeholder();
}
