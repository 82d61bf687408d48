using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>The words that the page, the email and the files share.</summary>
public static class SituationWords
{
    private const int DaysPerWeek = 7;

    public static readonly Text TopNews = new("Điều cần biết trước", "Top priorities");
    public static readonly Text SavedViews = new("Báo cáo đã lưu", "Saved views");
    public static readonly Text MoreNews = new("Cũng cần biết", "Also worth noting");

    public static Text Name(this Signal signal) =>
        signal switch
        {
            Signal.NotInUse => new("chưa áp dụng", "not in use"),
            Signal.Unknown => new("chưa đánh giá", "not assessed"),
            Signal.Fine => new("ổn", "on track"),
            Signal.Watch => new("cần để ý", "at risk"),
            Signal.Poor => new("kém", "behind"),
        };

    /// <summary>The signal in addresses and style sheets.</summary>
    public static string Id(this Signal signal) =>
        signal switch
        {
            Signal.NotInUse => "not-in-use",
            Signal.Unknown => "unknown",
            Signal.Fine => "fine",
            Signal.Watch => "watch",
            Signal.Poor => "poor",
        };

    /// <summary>The parts of a line's detail, each as a sentence.</summary>
    public static string Sentences(this NewsLine line)
    {
        var parts = line.Detail.Split("; ", StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', parts.Select(part => $"{part.UpperFirst()}."));
    }

    /// <summary>Joins the parts of a detail with semicolons, and skips the empty ones.</summary>
    internal static string JoinNonEmpty(params IEnumerable<string?> parts) =>
        string.Join("; ", parts.Where(part => !string.IsNullOrEmpty(part)));

    /// <summary>"3 ngày", "6 tuần". The first and the last day both count.</summary>
    internal static Text DurationSince(DateOnly since, DateOnly today)
    {
        var days = today.DayNumber - since.DayNumber + 1;
        var weeks = days / DaysPerWeek;
        return weeks < 2 ? new($"{days} ngày", Plural.Format(days, "day")) : new($"{weeks} tuần", $"{weeks} weeks");
    }
}
