namespace Procedures.Ratings;

/// <summary>A year of somebody's ratings as a member.</summary>
/// <param name="Grade">null: not rated, for a reason</param>
public sealed record RatedYear(int Year, string? Grade, bool IsUnderReview = false);

/// <summary>How somebody stands with an award for years running.</summary>
public enum AwardStanding
{
    /// <summary>A grade below the best, or a year that an earlier award has used, comes before there are enough.</summary>
    No,
    Due,

    /// <summary>One of the ratings is being looked at again: until then nobody proposes him.</summary>
    Waits,

    /// <summary>He may be due: the register has no rating of a year in between.</summary>
    Incomplete,
}

/// <param name="Years">excellent ones up to the year, without a gap, that no award has used</param>
/// <param name="Missing">the year that the register does not have</param>
public sealed record YearsRunning(AwardStanding Standing, int Years, int? Missing = null)
{
    public const string Best = "excellent";

    /// <summary>Counts back from a year. A year without a row is a gap until somebody adds it, not an exemption.</summary>
    /// <param name="lastAward">the last year of those for which he has had such an award</param>
    /// <param name="needed">so many years running</param>
    public static YearsRunning Of(IEnumerable<RatedYear> ratings, int? lastAward, int year, int needed)
    {
        var years = ratings.GroupBy(rated => rated.Year).ToDictionary(same => same.Key, same => same.Last());
        var run = RunFrom(year);
        if (run >= needed)
            return new(
                Enumerable.Range(year - run + 1, run).Any(index => years[index].IsUnderReview)
                    ? AwardStanding.Waits
                    : AwardStanding.Due,
                run
            );
        // one more row would do, if it is as good as the others
        var gap = year - run;
        return
            !years.ContainsKey(gap)
            && !(gap <= lastAward)
            && run + 1 + RunFrom(gap - 1) >= needed
            && years.Keys.Any(before => before < gap)
            ? new(AwardStanding.Incomplete, run, gap)
            : new(AwardStanding.No, run);

        int RunFrom(int last)
        {
            var count = 0;
            while (
                years.TryGetValue(last - count, out var rated) && rated.Grade == Best && !(last - count <= lastAward)
            )
                count++;
            return count;
        }
    }
}
