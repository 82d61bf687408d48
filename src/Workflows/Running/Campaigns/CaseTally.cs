using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Totals of a procedure's cases in a part of the tree.</summary>
/// <param name="Ended">how many ended with which result</param>
/// <param name="Attended">how many people attended their meetings, out of <paramref name="Expected"/></param>
/// <param name="Score">the mean of their meetings' points, cut off after one decimal; null: none was scored</param>
public sealed record CaseTally(
    int Count,
    ImmutableSortedDictionary<string, int> Ended,
    int Attended,
    int Expected,
    decimal? Score
)
{
    /// <param name="cases">how each ended (null: it is open), and what is kept of its last meeting</param>
    public static CaseTally From(IReadOnlyCollection<(string? Result, JsonElement? Meeting)> cases)
    {
        JsonElement[] heldMeetings =
        [
            .. cases.Where(@case => @case.Result == Meeting.Held).Select(@case => @case.Meeting).OfType<JsonElement>(),
        ];
        decimal[] points =
        [
            .. heldMeetings.Select(sheet => Value.GetValue(sheet, VoteSheetFields.Score).Number).OfType<decimal>(),
        ];
        return new(
            cases.Count,
            cases
                .Select(@case => @case.Result)
                .OfType<string>()
                .CountBy(result => result)
                .ToImmutableSortedDictionary(StringComparer.Ordinal),
            Sum(VoteSheetFields.Attended),
            Sum(VoteSheetFields.Expected),
            points.Length == 0 ? null : decimal.Truncate(points.Sum() * 10 / points.Length) / 10
        );

        int Sum(string field) => heldMeetings.Sum(sheet => Value.GetValue(sheet, field).Whole ?? 0);
    }
}
