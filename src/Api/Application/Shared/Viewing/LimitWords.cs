using Procedures.Deadlines;
using Procedures.Definitions;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>The words for a time limit that pages and emails share.</summary>
internal static class LimitWords
{
    /// <summary>"Hạn pháp định “Quyết định kết nạp”"</summary>
    public static Text Name(TimeLimit limit, Definition? definition)
    {
        if (limit.Kind == LimitKind.WrittenVote)
            return new("Hạn cho ý kiến bằng văn bản", "Deadline for written responses");
        Text kind = limit.Statutory ? new("Hạn pháp định", "Statutory deadline") : new("Hạn", "Deadline");
        var span = definition?.Spans.FirstOrDefault(candidate =>
            limit.Kind == LimitKind.Span && candidate.Id == limit.Of
        );
        return span is null ? kind : new($"{kind.Vi} “{span.Name.Vi}”", $"{kind.En} “{span.Name.En}”");
    }

    /// <summary>
    /// The text after the days left, if the binding deadline is a statutory span and not the step's deadline.
    /// </summary>
    public static Text Suffix(TimeLimit limit) =>
        limit is { Kind: LimitKind.Span, Statutory: true } ? new(" (pháp định)", " (statutory)") : new("");

    /// <param name="days">working days, negative when overdue</param>
    public static Text DescribeDaysLeft(int days) =>
        days switch
        {
            < 0 => new($"Quá hạn {-days} ngày làm việc", $"{Plural.Format(-days, "working day")} overdue"),
            0 => new("Hạn hôm nay", "Due today"),
            _ => new($"Còn {days} ngày làm việc", $"{Plural.Format(days, "working day")} left"),
        };
}
