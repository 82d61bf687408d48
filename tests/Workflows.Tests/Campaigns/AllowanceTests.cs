using Procedures.Campaigns;
using Procedures.Rules;

namespace Procedures.Workflows.Tests.Campaigns;

/// <summary>How many may be excellent: a fifth of those who are good or better, group by group.</summary>
public sealed class AllowanceTests
{
    private static readonly CapRule Fifth = new(1, 5, JoinBelow: 5);

    [Fact]
    public void The_allowance_is_rounded_down_for_each_group() =>
        Allowance
            .Compute(Fifth, new Dictionary<string, int> { ["leaders"] = 9, ["others"] = 63 }, ["leaders", "others"])
            .ShouldBe(1 + 12);

    [Fact]
    public void A_group_of_four_is_counted_with_the_next_of_thirty() =>
        Allowance
            .Compute(Fifth, new Dictionary<string, int> { ["small"] = 4, ["next"] = 30 }, ["small", "next"])
            .ShouldBe(6);

    [Fact]
    public void Without_any_group_the_allowance_is_zero() =>
        Allowance.Compute(Fifth, new Dictionary<string, int>(), []).ShouldBe(0);
}
