using Procedures.Deadlines;
using Procedures.Rules;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Rules;

/// <summary>The shipped rule values for the yearly ratings.</summary>
public sealed class RatingRulesTests
{
    private static readonly DateOnly Year2026 = Day("31-12-2026"),
        Year2027 = Day("31-12-2027");

    [Theory]
    [InlineData("the former cell comments", "sla.rating.former-cell", "05-11-2026", "12-11-2026")]
    [InlineData("the local cell answers", "rating.residence.answer", "09-11-2026", "23-11-2026")]
    [InlineData("one may complain", "rating.complaint", "13-12-2026", "25-01-2027")]
    [InlineData("the complaint is answered", "rating.complaint.answer", "05-01-2027", "23-02-2027")]
    [InlineData("a quarter is decided", "leader.quarter.due", "30-09-2026", "14-10-2026")]
    public void Each_rating_deadline_falls_on_the_expected_date(string what, string id, string from, string due) =>
        DeadlineArithmetic
            .Due(Day(from), Book.GetValue(id, Day(from)).Duration.Duration, Calendar)
            .ShouldBe(Day(due), what);

    [Fact]
    public void A_score_of_78_is_good_in_2026_and_completed_from_2027()
    {
        Book.GetValue("rating.bands", Year2026).Bands.Find(78)!.Id.ShouldBe("good");
        Book.GetValue("rating.bands", Year2027).Bands.Find(78)!.Id.ShouldBe("completed");
        Book.GetValue("rating.bands", Year2027).Bands.Find(80)!.Id.ShouldBe("good");
    }

    [Fact]
    public void A_fifth_of_those_rated_good_may_be_excellent_and_small_groups_are_combined()
    {
        var quota = Book.GetValue("rating.quota", Year2026).Cap;
        quota.Allowed(63).ShouldBe(12);
        (quota with { Of = CapRule.Others }).Allowed(63).ShouldBe(10);
        quota.Allowed(4).ShouldBe(0);
        quota.MergeSmallGroups([4, 30]).ShouldHaveSingleItem();
        quota.Allowed(34).ShouldBe(6);
    }

    [Theory]
    [InlineData("rating.criteria.collective")]
    [InlineData("rating.criteria.2a")]
    [InlineData("rating.criteria.2b")]
    [InlineData("rating.criteria.2c")]
    public void Points_are_30_general_and_70_for_results(string id)
    {
        foreach (var year in new[] { Year2026, Year2027 })
        foreach (var (group, points) in new[] { ("general", 30m), ("results", 70m) })
            Book.GetValue(id, year)
                .Criteria.Criteria.Where(criterion => criterion.Group == group)
                .Sum(criterion => criterion.Max)
                .ShouldBe(points, group);
    }

    [Fact]
    public void A_rating_needs_a_majority_of_a_base_that_includes_the_rated_member()
    {
        var vote = Book.GetValue("vote.rating.cell", Year2026).Threshold;
        vote.Threshold.VotesNeeded(20).ShouldBe(11);
        // 294-QĐ/TW, 9.3.2
        Book.GetValue(vote.Base, Year2026).Items.ShouldBe(Book.GetValue("vote.base.cell", Year2026).Items.ToArray());
        Book.GetValue(vote.Base, Year2026).Items.ShouldContain("with-person-concerned");
    }
}
