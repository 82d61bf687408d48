using Procedures.Organisations;
using Procedures.Simulation;

namespace Procedures.Workflows.Tests.Organisations;

public sealed class CountedTests
{
    private static readonly Instant Now = Instant.StartOf(new(2027, 3, 15));
    private static readonly DateOnly Joined = new(2026, 1, 5);

    private static MemberRow Row(int cell, DateOnly from, DateOnly? to = null) =>
        SceneTree.OfficialRow(ATree.Person(1), ATree.Id(cell), from, Instant.StartOf(new(2026, 1, 5))) with
        {
            ValidTo = to,
        };

    [Fact]
    public void A_member_who_changes_cell_is_counted_on_every_day()
    {
        Counted.FirstDayWithoutCell([Row(6, Joined)], ATree.Directory(), Now).ShouldBeNull();
        Counted
            .FirstDayWithoutCell([Row(6, Joined, new(2027, 3, 1)), Row(7, new(2027, 3, 2))], ATree.Directory(), Now)
            .ShouldBeNull();
    }

    [Fact]
    public void A_gap_between_two_cells_is_found() =>
        Counted
            .FirstDayWithoutCell([Row(6, Joined, new(2027, 3, 1)), Row(7, new(2027, 3, 4))], ATree.Directory(), Now)
            .ShouldBe(new DateOnly(2027, 3, 2));

    [Fact]
    public void A_member_of_a_dissolved_cell_or_of_no_cell_is_found()
    {
        var directory = ATree.Directory();
        var ended = directory.With(
            new TreeChange([directory.Get(ATree.Id(6)) with { Dissolved = new(2027, 1, 31) }], [], [])
        );
        Counted.FirstDayWithoutCell([Row(6, Joined)], ended, Now).ShouldBe(new DateOnly(2027, 2, 1));
        Counted
            .FirstDayWithoutCell([Row(6, Joined, new(2027, 1, 31)), Row(7, new(2027, 2, 1))], ended, Now)
            .ShouldBeNull();
        Counted.FirstDayWithoutCell([Row(3, Joined)], directory, Now).ShouldNotBeNull();
    }
}
