using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Portal.Cases.Starting;
using Procedures.Api.Portal.Operation.Guide;

namespace Procedures.Api.Portal.Reports.Search;

/// <summary>What the portal itself adds to the search: the guide, and the situations that need no case.</summary>
internal static class SearchablePages
{
    private static readonly string[] GuideTexts = [.. Guides.Parts.Select(part => Folded.Of(part.Words))];

    public static IEnumerable<SearchablePage> OfGuide(Language language) =>
        Guides.Parts.Zip(GuideTexts, (part, text) =>
            new SearchablePage(
                HitKind.Guide,
                new(part.Title.In(language), part.Address),
                $"{part.Title.Vi} {part.Title.En}",
                text
            )
        );

    private static readonly (string Address, Text Name)[] ReportSections =
    [
        ("/figures", new("Số liệu, chỉ tiêu", "Figures and targets")),
        ("/figures?tab=forms", new("Biểu thống kê, báo cáo số liệu", "Report forms")),
        ("/figures?tab=meetings", new("Sinh hoạt chi bộ trong năm", "Cell meetings of the year")),
        ("/ratings", new("Kết quả xếp loại", "Ratings")),
        ("/ratings?due=true", new("Xuất sắc nhiều năm liền", "Excellent in consecutive years")),
        ("/statistics", new("Báo cáo hồ sơ, báo cáo đã lưu", "Case reports and saved views")),
    ];

    public static IEnumerable<SearchablePage> OfReports(Language language) =>
        from section in ReportSections
        let hit = new SearchHit(section.Name.In(language), section.Address)
        select new SearchablePage(HitKind.Guide, hit, $"{section.Name.Vi} {section.Name.En}");

    public static IEnumerable<SearchablePage> OfRegister(Language language) =>
        from link in RegisterSituation.All.Select(known => known.Link)
        let situation = link.Situation
        let hit = new SearchHit(situation.Name.In(language), link.Address, situation.Follows?.In(language))
        {
            IsAct = true,
        }
        select new SearchablePage(HitKind.Procedure, hit, $"{situation.Name.Vi} {situation.Name.En} {situation.Words}");
}
