using Procedures.Votes.Elections;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Votes.Elections.ACongress;

namespace Procedures.Workflows.Tests.Votes.Elections;

/// <summary>Rounds of an election.</summary>
public sealed class ElectionTests
{
    [Fact]
    public void Three_are_elected_and_the_fourth_lacks_one_vote()
    {
        var election = Of(seats: 3, names: 4).Votes(17, 17, [16, 14, 11, 8]);
        election.Stage.ShouldBe(ElectionStage.Complete);
        election
            .Elected.Select(winner => (winner.Member.Value, winner.Votes, winner.Round, winner.Rank))
            .ShouldBe([(1, 16, 1, 1), (2, 14, 1, 2), (3, 11, 1, 3)]);
        election.Rounds.Single().Result!.Needed.ShouldBe(9);
        ElectionWords
            .Describe(election, ShippedRules.Book.GetValue("vote.election", Day))
            .Vi.ShouldBe(
                "Trúng cử 3/3: Người 01 16, Người 02 14, Người 03 11 (cần 9/17 phiếu, trên 1/2 đảng viên được tính – 190-QĐ/TW ngày 10-10-2024, điều 30)"
            );
    }

    [Fact]
    public void A_single_candidate_is_elected_by_votes_in_favour()
    {
        var election = Of(seats: 1, names: 1);
        var count = new RoundCount(17, 17, 17, 17, [new(new(1), For: 16, Against: 1)]);
        election.Next!.Check(count).ShouldBeEmpty();
        election.WithCountedRound(count, 17, MoreThanHalf).Stage.ShouldBe(ElectionStage.Complete);
    }

    [Fact]
    public void A_tie_for_the_last_seat_leads_to_a_run_off_that_the_most_votes_win()
    {
        var tied = Of(seats: 3, names: 4).Votes(17, 17, [15, 12, 10, 10]);
        tied.Elected.Numbers().ShouldBe([1, 2]);
        tied.Stage.ShouldBe(ElectionStage.Ballot);
        (tied.Next!.Kind, tied.Next.Seats).ShouldBe((RoundKind.Tie, 1));
        tied.Next.Names.Numbers().ShouldBe([3, 4]);
        ElectionWords
            .Describe(tied, ShippedRules.Book.GetValue("vote.election", Day))
            .Vi.ShouldEndWith("Người 03, Người 04 cùng 10 phiếu: bầu lại riêng giữa những người này, lấy 1 người");

        var decided = tied.Votes(17, 15, [8, 7]);
        decided.Stage.ShouldBe(ElectionStage.Complete);
        decided.Elected.Numbers().ShouldBe([1, 2, 3]);
        decided.Elected[^1].Round.ShouldBe(2);
    }

    [Fact]
    public void A_second_tie_elects_nobody_and_the_meeting_chooses_whether_to_continue()
    {
        var equal = Of(seats: 3, names: 4).Votes(17, 17, [15, 12, 10, 10]).Votes(17, 16, [8, 8]);
        equal.Stage.ShouldBe(ElectionStage.Asks);
        equal.Elected.Numbers().ShouldBe([1, 2]);
        equal.VoteAgain(newList: false).Next!.Names.Numbers().ShouldBe([3, 4]);
        equal.VoteAgain(newList: true).Stage.ShouldBe(ElectionStage.Ballot, "nobody new stands between equals");
        var stopped = equal.Stop();
        (stopped.Stage, stopped.Open).ShouldBe((ElectionStage.Incomplete, 1));
    }

    [Fact]
    public void Too_few_have_enough_votes_and_a_seat_stays_open()
    {
        var four = Of(seats: 5, names: 6).Votes(20, 20, [19, 17, 14, 11, 10, 9]);
        (four.Stage, four.Elected.Length, four.Open).ShouldBe((ElectionStage.Asks, 4, 1));
        four.Next!.Names.Numbers().ShouldBe([5, 6]);

        var again = four.VoteAgain(newList: false).Votes(20, 20, [10, 10]);
        again.Next!.Kind.ShouldBe(RoundKind.Next, "10 of 20 are not enough, so there is no tie round");
        var stopped = again.Stop();
        (stopped.Stage, stopped.Elected.Length, stopped.Open, stopped.Held).ShouldBe(
            (ElectionStage.Incomplete, 4, 1, 2)
        );
    }

    [Fact]
    public void A_latecomer_affects_only_later_rounds()
    {
        MoreThanHalf.VotesNeeded(17).ShouldBe(9);
        var committee = Of(seats: 3, names: 4).Votes(17, 17, [16, 14, 11, 8]);
        var secretary = Of(seats: 1, names: 2).Votes(18, 18, [9, 9]);
        committee.Rounds[0].Result!.Needed.ShouldBe(9);
        (secretary.Rounds[0].Result!.Needed, secretary.Stage).ShouldBe((10, ElectionStage.Asks));
    }

    [Fact]
    public void More_ballots_than_were_issued_void_the_round_and_it_is_held_again()
    {
        var election = Of(seats: 3, names: 4);
        var surplus = election.Votes(17, 16, 14, 11, 8) with { Collected = 18 };
        election
            .Next!.Check(surplus)
            .Single()
            .Vi.ShouldBe("Thu về 18 phiếu, phát ra 17; đếm lại, vẫn thừa thì hủy lần bầu này.");

        var voided = election.WithVoidedRound(surplus, 17, "Thừa một phiếu sau hai lần đếm");
        voided.Rounds.Single().Void.ShouldBe("Thừa một phiếu sau hai lần đếm");
        (voided.Next!.Number, voided.Next.Kind, voided.Held).ShouldBe((2, RoundKind.First, 0));
        voided.Votes(17, 17, [16, 14, 11, 8]).Elected.ShouldAllBe(winner => winner.Round == 2);
    }

    [Theory]
    [InlineData(9, 6, true)]
    [InlineData(8, 7, false)]
    public void A_name_marked_in_both_boxes_or_none_counts_neither_way(int votesFor, int against, bool elected)
    {
        var election = Of(seats: 1, names: 1);
        var count = new RoundCount(17, 17, 17, 17, [new(new(1), votesFor, against)]);
        election.Next!.Check(count).ShouldBeEmpty();
        election.WithCountedRound(count, 17, MoreThanHalf).Elected.Length.ShouldBe(elected ? 1 : 0);
    }

    [Fact]
    public void The_election_of_a_secretary_stops_after_three_failed_rounds()
    {
        var most = ShippedRules.Book.GetValue("election.secretary.rounds", Day).Count;
        var first = Of(seats: 1, names: 2).Votes(8, 8, [4, 4], most);
        first.Stage.ShouldBe(ElectionStage.Asks);
        var second = first.VoteAgain(newList: false).Votes(8, 7, [4, 3], most);
        second.Stage.ShouldBe(ElectionStage.Asks);
        var alone = second
            .VoteAgain(newList: true)
            .WithList(new CandidateList(1, [second.NotElected[0]], [], null, [], []));
        var third = alone.WithCountedRound(new(8, 8, 8, 8, [new(new(1), 4, 4)]), 8, MoreThanHalf, maxRounds: most);
        (third.Stage, third.Open, third.Held).ShouldBe((ElectionStage.Incomplete, 1, 3));
        ElectionWords
            .Describe(third, ShippedRules.Book.GetValue("vote.election", Day))
            .Vi.ShouldContain(
                "Đã bầu 3 lần, chưa đồng chí nào đủ số phiếu. Đề nghị dừng bầu và báo cáo cấp trên xem xét, chỉ định"
            );
    }

    [Fact]
    public void A_base_of_eight_needs_five_votes() => MoreThanHalf.VotesNeeded(8).ShouldBe(5);

    [Theory]
    [InlineData(new[] { 18, 14, 11, 8 }, "counts[0].for", "Người 01 được 18 phiếu, nhiều nhất là 17.")]
    [InlineData(new[] { 17, 17, 17, 1 }, "counts", "Cộng các tên được 52, phải từ 17 đến 51.")]
    [InlineData(new[] { 5, 5, 5, 1 }, "counts", "Cộng các tên được 16, phải từ 17 đến 51.")]
    public void Counts_that_the_ballots_cannot_produce_are_refused(int[] votes, string path, string refused)
    {
        var election = Of(seats: 3, names: 4);
        var problem = election.Next!.Check(election.Votes(17, votes)).Single();
        (problem.Path, problem.Vi).ShouldBe((path, refused));
    }

    [Fact]
    public void Without_a_surplus_both_boxes_of_a_name_stay_within_the_valid_ballots() =>
        Of(seats: 1, names: 1)
            .Next!.Check(new(17, 17, 17, 16, [new(new(1), 10, 7)]))
            .Single()
            .Vi.ShouldBe("Người 01: đồng ý 10 và không đồng ý 7 là 17, nhiều nhất là 16.");

    [Fact]
    public void Of_three_tied_candidates_for_two_seats_the_first_is_elected_and_the_others_stand_again()
    {
        var tied = Of(seats: 2, names: 3).Votes(20, 20, [12, 12, 12]);
        (tied.Elected.Length, tied.Next!.Names.Length, tied.Next.Seats).ShouldBe((0, 3, 2));
        var afterRunOff = tied.Votes(20, 20, [14, 10, 10]);
        afterRunOff.Elected.Numbers().ShouldBe([1]);
        (afterRunOff.Next!.Names.Length, afterRunOff.Next.Seats).ShouldBe((2, 1));
    }

    [Fact]
    public void A_reopened_list_and_its_surplus_are_based_on_the_remaining_seats()
    {
        var four = Of(seats: 5, names: 6).Votes(20, 20, [19, 17, 14, 11, 10, 9]).VoteAgain(newList: true);
        four.Stage.ShouldBe(ElectionStage.List);
        var congress = new ACongress { Present = 20, Base = 20 };
        var list = CandidateList.From(
            congress.Sheet(four.Open, four.NotElected.Numbers(), Nominated(7, 12)),
            congress.Rules with
            {
                SeatsMin = null,
                SeatsMax = null,
            },
            congress.Electorate
        );
        (list.Most, list.Names.Length).ShouldBe((2, 2), "one seat and one more; those who stood before go first");
        var next = four.WithList(list).Next!;
        (next.Kind, next.Seats, next.Number).ShouldBe((RoundKind.Next, 1, 2));
    }

    [Fact]
    public void Elected_candidates_with_equal_votes_share_a_rank() =>
        Of(seats: 3, names: 4).Votes(17, 17, [15, 12, 12, 5]).Elected.Select(winner => winner.Rank).ShouldBe([1, 2, 2]);
}
