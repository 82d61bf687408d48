using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// Realistic texts for demo fields that have no example in the workflow.
/// A decision page shows what others wrote, and that should read like the writing of a real office.
/// </summary>
internal static class DemoTexts
{
    private static readonly string[] Workplaces =
    [
        $"Trường Tiểu học {DemoPlaces.MainCommune}",
        $"Trạm Y tế xã {DemoPlaces.MainCommune}",
        $"Hợp tác xã Chè {DemoPlaces.MainCommune}",
        $"Ủy ban nhân dân xã {DemoPlaces.MainCommune}",
    ];

    private static readonly IReadOnlyList<Organisation> Units = DemoTree.Small().Organisations;

    public const string Hall = "Nhà văn hóa thôn";
    public const string Cabinet = "Tủ hồ sơ của chi bộ";
    public const string Hour = "8 giờ";

    private const string Placeholder = "Mẫu";

    private const string SittingTopics =
        "Kế hoạch công tác quý I\nChăm lo Tết cho hộ khó khăn\nKết quả sinh hoạt chi bộ tháng 12";

    private static readonly string[] Topics =
    [
        "Chuyển đổi số trong sinh hoạt chi bộ",
        "Giữ gìn vệ sinh, cảnh quan thôn xóm",
        "Giúp hộ khó khăn phát triển kinh tế",
        "Nêu gương của người đứng đầu",
    ];

    private static readonly string[] Conclusions =
    [
        "Chi bộ thống nhất các nhiệm vụ đã bàn; đảng viên được phân công báo cáo kết quả tại kỳ họp sau.",
        "Chi bộ tập trung vận động nhân dân làm đường thôn; chi ủy kiểm tra hằng tuần.",
        "Chi bộ biểu dương các đồng chí hoàn thành tốt việc được giao; nhắc việc còn chậm.",
    ];

    private static readonly string[] Comments =
    [
        "Phẩm chất tốt, hăng hái với việc của thôn, được bà con tín nhiệm.",
        "Làm việc có trách nhiệm, chấp hành tốt chủ trương của Đảng; cần mạnh dạn hơn khi phát biểu.",
        "Gương mẫu, đoàn kết, hoàn thành tốt nhiệm vụ được giao.",
    ];

    /// <summary>Returns null to use the workflow's example value.</summary>
    public static string? Find(Field field, CaseState @case) =>
        field.Type is not (FieldType.Text or FieldType.LongText)
            ? null
            : field.Id switch
            {
                "residence" => Residence(@case),
                "nativePlace" => $"xã {DemoPlaces.SmallCommune}, tỉnh {DemoPlaces.Province}",
                "workplace" => Pick(Workplaces, @case),
                "place" when @case.Organisation != DemoProvince.Commune => Hall,
                "certificateNo" => $"{10 + (DemoTree.Hash(@case.Subject.Name[^1]) % 80)}/GCN",
                "topic" => Pick(Topics, @case),
                "conclusion" when @case.Subject.Kind == Subject.OrganisationKind => Conclusion(@case),
                "conclusion" => "Lý lịch rõ ràng; các nơi thẩm tra đều xác nhận đúng như đã khai.",
                "cellComment" or "comment" => Pick(Comments, @case),
                "report" => "Hồ sơ đủ, đúng trình tự; đề nghị xét kết nạp.",
                "direction" => "Chi bộ tiếp tục giúp đỡ, họp xét lại khi đủ điều kiện.",
                "time" => "8 giờ",
                "agenda" when @case.Organisation == DemoProvince.Commune => SittingTopics,
                "agenda" => "Tổng kết nhiệm kỳ; phương hướng nhiệm kỳ mới; bầu chi ủy, bí thư, phó bí thư.",
                "summary" or "violation" or "fact" =>
                    "Bỏ sinh hoạt chi bộ hai kỳ không có lý do; không thực hiện việc được phân công.",
                "keptAt" or "proofKeptAt" or "minutesKeptAt" when @case.Procedure == DemoScenario.Discipline => Cabinet,
                _ when @case.Procedure == DemoScenario.Discipline && field.Type == FieldType.LongText =>
                    "Đồng chí nhận khuyết điểm và hứa sửa chữa.",
                _ => null,
            };

    /// <summary>Replaces the engine's placeholder text in the rows of a list.</summary>
    public static void FillRows(JsonArray rows, Field list, CaseState @case)
    {
        foreach (var row in rows.OfType<JsonObject>())
        foreach (var column in list.Fields)
            if (row[column.Id]?.ToString() == Placeholder && Find(column, @case) is { } text)
                row[column.Id] = text;
    }

    public static string Conclusion(CaseState meeting) => Pick(Conclusions, meeting);

    /// <summary>Those who apply to a hamlet's cell live in that hamlet.</summary>
    private static string Residence(CaseState @case)
    {
        const string HamletCell = "Chi bộ thôn ";
        var cell = Units.FirstOrDefault(organisation => organisation.Id == @case.Organisation)?.Name ?? "";
        var hamlet = cell.StartsWith(HamletCell, StringComparison.Ordinal)
            ? cell[HamletCell.Length..]
            : DemoPlaces.Hamlet(commune: 1, number: 1);
        return $"Thôn {hamlet}, xã {DemoPlaces.MainCommune}";
    }

    private static string Pick(string[] choices, CaseState @case) =>
        choices[DemoTree.Hash(@case.Subject.Name.Sum(letter => letter)) % choices.Length];
}
