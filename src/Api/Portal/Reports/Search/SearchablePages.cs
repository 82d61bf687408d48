using Procedures.Api.Application.Reports.Search;
using Procedures.Api.Portal.Cases.Starting;
using Procedures.Api.Portal.Operation;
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

    public static IEnumerable<SearchablePage> OfAdministration(Language language) =>
        from link in Administration.Links
        let hit = new SearchHit(link.Title.In(language), link.Address, link.About.In(language))
        select new SearchablePage(HitKind.Guide, hit, $"{link.Title.Vi} {link.Title.En} {link.About.In(language)}");

    private static readonly (Text Name, string Address)[] SectionsOfWork =
    [
        (new("Việc quá hạn, đôn đốc", "Overdue tasks and follow-ups"), "/cases?due=late"),
        (new("Thời hạn của các hồ sơ", "Deadlines of cases"), "/cases?due=any"),
        (new("Đợt công tác", "Campaigns"), "/campaigns"),
        (new("Việc nên làm", "Suggestions"), "/work?suggestions=all#suggestions"),
        (new("Văn bản chờ duyệt, lời đôn đốc", "Papers to approve, follow-ups received"), "/work?box=mine"),
        (new("Đề nghị duyệt quyền", "Requests for approval"), "/work?box=waiting"),
        (new("Lời nhắc và thông báo", "Reminders and notices"), "/work?box=done#notices"),
    ];

    public static IEnumerable<SearchablePage> OfWork(Language language) =>
        from section in SectionsOfWork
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
