namespace Procedures.Workflows.Tests;

public sealed class RecentTests
{
    [Fact]
    public void A_recently_used_key_is_not_computed_again()
    {
        var asked = new List<int>();
        var recent = new Recent<int, int>(4, number =>
        {
            asked.Add(number);
            return number * 2;
        });

        ((int[])[1, 2, 1, 5, 2, 1, -3]).Select(recent.Get).ToArray().ShouldBe([2, 4, 2, 10, 4, 2, -6]);
        asked.ShouldBe([1, 2, 5, 1, -3], "5 has taken the place of 1");
    }

    [Fact]
    public void Threads_that_share_one_slot_each_get_their_own_answer()
    {
        var recent = new Recent<int, int>(
            1,
            number => -number,
            EqualityComparer<int>.Create((left, right) => left == right, _ => 0)
        );
        ParallelEnumerable.Range(0, 200_000).Count(number => recent.Get(number % 3) != -(number % 3)).ShouldBe(0);
    }
}
