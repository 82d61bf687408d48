using Procedures.Ratings;

namespace Procedures.Workflows.Tests.Ratings;

/// <summary>Scenario 12: who is due for an award for five years running.</summary>
public sealed class YearsRunningTests
{
    private const int Needed = 5;

    [Fact]
    public void Excellent_from_2022_to_2026_is_due() => Of(2022, 2026).ShouldBe(new(AwardStanding.Due, 5));

    [Fact]
    public void Without_a_row_for_2024_he_is_off_the_list_and_the_year_is_named_until_it_is_added()
    {
        var rows = Years(2022, 2026).Where(rated => rated.Year != 2024).ToList();
        YearsRunning.Of(rows, null, 2026, Needed).ShouldBe(new(AwardStanding.Incomplete, 2, 2024));
        rows.Add(new(2024, YearsRunning.Best));
        YearsRunning.Of(rows, null, 2026, Needed).Standing.ShouldBe(AwardStanding.Due);
    }

    [Fact]
    public void Years_that_an_award_for_2021_to_2025_has_used_count_again_from_2026_to_2030()
    {
        Of(2021, 2026, lastAward: 2025).ShouldBe(new(AwardStanding.No, 1));
        YearsRunning.Of(Years(2021, 2029), 2025, 2029, Needed).Standing.ShouldBe(AwardStanding.No);
        YearsRunning.Of(Years(2021, 2030), 2025, 2030, Needed).ShouldBe(new(AwardStanding.Due, 5));
    }

    [Fact]
    public void While_a_year_is_under_review_he_waits() =>
        YearsRunning
            .Of(
                Years(2022, 2026).Select(rated => rated with { IsUnderReview = rated.Year == 2026 }),
                null,
                2026,
                Needed
            )
            .Standing.ShouldBe(AwardStanding.Waits);

    [Fact]
    public void Another_grade_or_a_year_without_one_ends_the_run_and_who_is_new_lacks_nothing()
    {
        YearsRunning
            .Of(
                Years(2022, 2026).Select(rated => rated.Year == 2024 ? rated with { Grade = "good" } : rated),
                null,
                2026,
                Needed
            )
            .ShouldBe(new(AwardStanding.No, 2));
        YearsRunning
            .Of(
                Years(2022, 2026).Select(rated => rated.Year == 2024 ? rated with { Grade = null } : rated),
                null,
                2026,
                Needed
            )
            .ShouldBe(new(AwardStanding.No, 2));
        Of(2024, 2026).ShouldBe(new(AwardStanding.No, 3));
    }

    private static YearsRunning Of(int from, int to, int? lastAward = null) =>
        YearsRunning.Of(Years(from, to), lastAward, to, Needed);

    private static IEnumerable<RatedYear> Years(int from, int to) =>
        Enumerable.Range(from, to - from + 1).Select(year => new RatedYear(year, YearsRunning.Best));
}
