using Procedures.Campaigns;
using Procedures.Rules;

namespace Procedures.Workflows.Tests.Campaigns;

/// <summary>How many may be excellent: a fifth of those who are good or better, group by group.</summary>
public sealed class AllowanceTests
{
    private static readonly CapRule Fifth = new(1, 5, JoinBelow: 5);

    [Fact]
    public void Each_group_has_its_own_share_cut_off() =>
        Allowance
            .Of(Fifth, new Dictionary<string, int> { ["leaders"] = 9, ["others"] = 63 }, ["leaders", "others"])
            .ShouldBe(1 + 12);

    [Fact]
    public void Scenario_6_A_group_of_four_is_counted_with_the_next_of_thirty() =>
        Allowance
            .Of(Fifth, new Dictionary<string, int> { ["small"] = 4, ["next"] = 30 }, ["small", "next"])
            .ShouldBe(6);

    [Fact]
    public void Nobody_may_have_nothing() => Allowance.Of(Fifth, new Dictionary<string, int>(), []).ShouldBe(0);
}
