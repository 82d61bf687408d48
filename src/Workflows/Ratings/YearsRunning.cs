namespace Procedures.Ratings;

/// <summary>A year of somebody's ratings as a member.</summary>
/// <param name="Grade">null: not rated, for a reason</param>
public sealed record RatedYear(int Year, string? Grade, bool IsUnderReview = false);

/// <summary>Whether a member qualifies for an award for consecutive excellent years.</summary>
public enum AwardStanding
{
    /// <summary>There are not enough years: a lower grade, or a year used for an earlier award, ends the run.</summary>
    No,
    Due,

    /// <summary>One of the ratings is under review. The member is not proposed until the review ends.</summary>
    Waits,

    /// <summary>The member may qualify, but the register has no rating for one year in between.</summary>
    Incomplete,
}

/// <param name="Years">the consecutive excellent years up to the given year that no award has used</param>
/// <param name="Missing">the year that the register does not have</param>
public sealed record YearsRunning(AwardStanding Standing, int Years, int? Missing = null)
{
    public const string BestGrade = "excellent";

    /// <summary>Counts back from a year. A year without a row is a gap until somebody adds it, not an exemption.</summary>
    /// <param name="lastAwardYear">the last year that an earlier award of this kind covered</param>
    /// <param name="needed">the required number of consecutive years</param>
    public static YearsRunning Count(IEnumerable<RatedYear> ratings, int? lastAwardYear, int year, int needed)
    {
        var years = ratings.GroupBy(rated => rated.Year).ToDictionary(same => same.Key, same => same.Last());
        var run = RunFrom(year);
        if (run >= needed)
            return new(
                Enumerable.Range(year - run + 1, run).Any(runYear => years[runYear].IsUnderReview)
                    ? AwardStanding.Waits
                    : AwardStanding.Due,
                run
            );
        // checks whether one missing excellent rating would complete the run
        var gap = year - run;
        return
            !years.ContainsKey(gap)
            && !(gap <= lastAwardYear)
            && run + 1 + RunFrom(gap - 1) >= needed
            && years.Keys.Any(before => before < gap)
            ? new(AwardStanding.Incomplete, run, gap)
            : new(AwardStanding.No, run);

        int RunFrom(int last)
        {
            var count = 0;
            while (
                years.TryGetValue(last - count, out var rated)
                && rated.Grade == BestGrade
                && !(last - count <= lastAwardYear)
            )
                count++;
            return count;
        }
    }
}
