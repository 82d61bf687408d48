using Procedures.Rules;

namespace Procedures.Workflows.Tests.Rules;

public sealed class CapRuleTests
{
    [Theory]
    [InlineData(20, 4)]
    [InlineData(24, 4)]
    [InlineData(4, 1)] // a fifth of four rounds down to zero, but one is allowed
    [InlineData(0, 1)]
    public void A_fifth_is_rounded_down_to_whole_people_and_one_is_always_allowed(int count, int allowed) =>
        new CapRule(1, 5, AtLeast: 1).Allowed(count).ShouldBe(allowed);

    [Theory]
    [InlineData(12)]
    [InlineData(23)]
    [InlineData(24)]
    [InlineData(57)]
    public void A_cap_relative_to_the_others_allows_the_largest_number_within_that_share(int count)
    {
        var allowed = new CapRule(1, 5, Of: CapRule.Others).Allowed(count);
        (allowed * 5).ShouldBeLessThanOrEqualTo(count - allowed);
        ((allowed + 1) * 5).ShouldBeGreaterThan(count - allowed - 1);
    }

    [Fact]
    public void Small_groups_are_counted_with_the_next_one_and_the_last_with_the_one_before()
    {
        var cap = new CapRule(1, 5, JoinBelow: 5);
        Joined(2, 3, 8, 1).ShouldBe(["0 1", "2 3"]);
        Joined(9, 5).ShouldBe(["0", "1"]);
        Joined(1, 1).ShouldBe(["0 1"]);
        Joined().ShouldBeEmpty();

        string[] Joined(params int[] sizes) =>
            [.. cap.MergeSmallGroups(sizes).Select(group => string.Join(' ', group))];
    }
}
