using Procedures.Ratings;

namespace Procedures.Workflows.Tests.Ratings;

/// <summary>Who is due an award after five consecutive excellent years.</summary>
public sealed class YearsRunningTests
{
    private const int Needed = 5;

    [Fact]
    public void Five_consecutive_excellent_years_earn_the_award() => Of(2022, 2026).ShouldBe(new(AwardStanding.Due, 5));

    [Fact]
    public void A_missing_year_is_reported_and_blocks_the_award_until_it_is_added()
    {
        var rows = Years(2022, 2026).Where(rated => rated.Year != 2024).ToList();
        YearsRunning.Count(rows, null, 2026, Needed).ShouldBe(new(AwardStanding.Incomplete, 2, 2024));
        rows.Add(new(2024, YearsRunning.BestGrade));
        YearsRunning.Count(rows, null, 2026, Needed).Standing.ShouldBe(AwardStanding.Due);
    }

    [Fact]
    public void Years_used_for_one_award_do_not_count_towards_the_next()
    {
        Of(2021, 2026, lastAward: 2025).ShouldBe(new(AwardStanding.No, 1));
        YearsRunning.Count(Years(2021, 2029), 2025, 2029, Needed).Standing.ShouldBe(AwardStanding.No);
        YearsRunning.Count(Years(2021, 2030), 2025, 2030, Needed).ShouldBe(new(AwardStanding.Due, 5));
    }

    [Fact]
    public void While_a_year_is_under_review_the_award_waits() =>
        YearsRunning
            .Count(
                Years(2022, 2026).Select(rated => rated with { IsUnderReview = rated.Year == 2026 }),
                null,
                2026,
                Needed
            )
            .Standing.ShouldBe(AwardStanding.Waits);

    [Fact]
    public void A_lower_grade_an_unrated_year_or_too_few_years_earn_no_award()
    {
        YearsRunning
            .Count(
                Years(2022, 2026).Select(rated => rated.Year == 2024 ? rated with { Grade = "good" } : rated),
                null,
                2026,
                Needed
            )
            .ShouldBe(new(AwardStanding.No, 2));
        YearsRunning
            .Count(
                Years(2022, 2026).Select(rated => rated.Year == 2024 ? rated with { Grade = null } : rated),
                null,
                2026,
                Needed
            )
            .ShouldBe(new(AwardStanding.No, 2));
        Of(2024, 2026).ShouldBe(new(AwardStanding.No, 3));
    }

    private static YearsRunning Of(int from, int to, int? lastAward = null) =>
        YearsRunning.Count(Years(from, to), lastAward, to, Needed);

    private static IEnumerable<RatedYear> Years(int from, int to) =>
        Enumerable.Range(from, to - from + 1).Select(year => new RatedYear(year, YearsRunning.BestGrade));
}
