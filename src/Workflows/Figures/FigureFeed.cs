using System.Collections.Frozen;
using Procedures.Definitions;

namespace Procedures.Figures;

/// <summary>Which figure the cases of a procedure feed: <c>"feeds"</c> in a workflow. See docs/reference/figure-definitions.md.</summary>
/// <param name="Figure">one of <see cref="All"/></param>
/// <param name="Counts">
/// for proposals: the outcome of a step that answers a proposal. For tasks: the result of a task that was finished in time.
/// </param>
/// <param name="LeavesOut">for proposals: the result of a case that turns out not to be a proposal</param>
public sealed record FigureFeed(string Figure, string? Counts = null, string? LeavesOut = null)
{
    public const string Admissions = "admissions";
    public const string RegularMeetings = "regular-meetings";
    public const string ThematicMeetings = "thematic-meetings";
    public const string Congresses = "congresses";
    public const string Proposals = "proposals";
    public const string Tasks = "tasks";
    public const string Informed = "informed";
    public const string Transfers = "transfers";

    /// <summary>The figures that cases can feed.</summary>
    public static readonly ImmutableArray<(string Id, Text Name)> All =
    [
        (Admissions, new("Đảng viên mới kết nạp", "New members")),
        (RegularMeetings, new("Sinh hoạt chi bộ hằng tháng", "Monthly cell meetings")),
        (ThematicMeetings, new("Sinh hoạt chuyên đề hằng quý", "Quarterly thematic meetings")),
        (Congresses, new("Đại hội chi bộ", "Cell congresses")),
        (Proposals, new("Kiến nghị của cơ sở đã trả lời", "Answered proposals")),
        (Tasks, new("Nhiệm vụ theo chương trình công tác", "Work programme tasks")),
        (Informed, new("Đảng viên đã được quán triệt", "Members briefed")),
        (Transfers, new("Chuyển sinh hoạt đảng quá hạn", "Overdue transfers")),
    ];

    private static readonly Lazy<FrozenDictionary<string, FigureFeed>> LegacyFeeds = new(ReadLegacyFeeds);

    /// <summary>Returns the figure that a procedure feeds, according to its newest version.</summary>
    /// <remarks>Workflows that were stored before "feeds" existed feed what earlier-feeds.json says, until one of their versions names a figure.</remarks>
    /// <param name="newestFirst">its published versions; older ones are read only where the newest names no figure</param>
    public static FigureFeed? Find(IEnumerable<Definition> newestFirst)
    {
        if (newestFirst.FirstOrDefault() is not { } newest)
            return null;
        if (newest.Feeds is { } named)
            return named;
        if (!LegacyFeeds.Value.TryGetValue(newest.Id, out var earlier))
            return null;
        return newestFirst.Any(version => version.Feeds is not null) ? null : earlier;
    }

    internal static FigureFeed? Read(Source source) =>
        source["figure"].Text is { Length: > 0 } figure
            ? new(figure, source["counts"].Text, source["leavesOut"].Text)
            : null;

    private static FrozenDictionary<string, FigureFeed> ReadLegacyFeeds()
    {
        using var file = typeof(FigureFeed).Assembly.GetManifestResourceStream("earlier-feeds.json")!;
        return JsonSerializer
            .Deserialize<Dictionary<string, FigureFeed>>(file, JsonSerializerOptions.Web)!
            .ToFrozenDictionary();
    }
}
