using Procedures.Api.Application.Reports.Search;

namespace Procedures.Api.Portal.Reports.Search;

/// <summary>The names that the search page gives to groups of hits.</summary>
internal static class HitWords
{
    public static string Id(this HitKind kind) => kind.ToString().ToLowerInvariant();

    public static string CountOf(HitGroup group) =>
        group.Count > HitGroup.MaxHits ? $"{HitGroup.MaxHits}+" : $"{group.Count}";

    public static (Text Name, string Icon) Describe(HitKind kind) =>
        kind switch
        {
            HitKind.Member => (new("Người", "People"), "user"),
            HitKind.Procedure => (new("Quy trình", "Procedures"), "workflow"),
            HitKind.Paper => (new("Văn bản", "Papers"), "file-text"),
            HitKind.Organisation => (new("Tổ chức", "Organisations"), "network"),
            HitKind.Case => (new("Hồ sơ", "Cases"), "folder-open"),
            HitKind.Text => (new("Trong nội dung", "Text matches"), "clipboard-pen"),
            HitKind.Page => (new("Trang, thao tác", "Pages and actions"), "arrow-right"),
            HitKind.Guide => (new("Hướng dẫn", "Guide"), "book-open"),
        };
}
