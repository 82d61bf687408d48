using FsCheck;
using FsCheck.Fluent;
using Procedures.Votes.Elections;
using static Procedures.Workflows.Tests.Votes.Elections.ACongress;

namespace Procedures.Workflows.Tests.Votes.Elections;

/// <summary>Random congresses that vote at random until every seat is filled or they stop.</summary>
public sealed class ElectionModelTests
{
    [Fact]
    public void In_random_elections_the_most_votes_win_and_nobody_is_elected_twice() =>
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(12, 29).WithMaxTest(500),
            Prop.ForAll(Gen.Choose(0, int.MaxValue - 1).ToArbitrary(), (int seed) => Hold(seed))
        );

    private static void Hold(int seed)
    {
        var chance = new Random(seed);
        var seats = chance.Next(1, 8);
        var election = Of(seats, seats + chance.Next(0, 4));
        for (var round = 0; round < 12 && election.Stage is ElectionStage.Ballot; round++)
        {
            var ahead = election.Next!;
            var @base = chance.Next(3, 31);
            var count = Cast(ahead, @base, chance);
            ahead.Check(count).ShouldBeEmpty($"seed {seed}");
            if (chance.Next(10) == 0)
            {
                election = election.WithVoidedRound(count, @base, "Thừa phiếu");
                election.Next!.Names.ShouldBe(ahead.Names);
                continue;
            }
            election = election.WithCountedRound(count, @base, MoreThanHalf);
            Agree(ahead, count, @base, election, $"seed {seed}, round {ahead.Number}");
            if (election.Stage == ElectionStage.Asks)
                election = chance.Next(4) == 0 ? election.Stop() : election.VoteAgain(newList: false);
        }
        election.Elected.Length.ShouldBe(seats - election.Open, $"seed {seed}");
        election.Elected.Select(candidate => candidate.Member).ShouldBeUnique();
    }

    /// <summary>Casts ballots one by one, so that the totals are possible.</summary>
    private static RoundCount Cast(Round round, int @base, Random chance)
    {
        var ballots = chance.Next(1, @base + 1);
        var votesFor = new int[round.Names.Length];
        var against = new int[round.Names.Length];
        for (var ballot = 0; ballot < ballots; ballot++)
            if (round.HasSurplus)
                foreach (
                    var name in Enumerable
                        .Range(0, round.Names.Length)
                        .OrderBy(_ => chance.Next())
                        .Take(chance.Next(1, round.Seats + 1))
                )
                    votesFor[name]++;
            else
                for (var name = 0; name < round.Names.Length; name++)
                    if (chance.Next(8) is var mark and < 7)
                        (mark < 5 ? votesFor : against)[name]++;
        return new(
            ballots,
            ballots,
            ballots,
            ballots,
            [
                .. round.Names.Select(
                    (name, i) => new NameCount(name.Member, votesFor[i], round.HasSurplus ? null : against[i])
                ),
            ]
        );
    }

    private static void Agree(Round round, RoundCount count, int @base, ElectionCourse after, string where)
    {
        var elected = after.Rounds[^1].Result!.Elected;
        var notElected = count.Names.Where(name => elected.All(candidate => candidate.Member != name.Member)).ToArray();
        elected.Length.ShouldBeLessThanOrEqualTo(round.Seats, where);
        if (round.Kind != RoundKind.Tie)
            elected.ShouldAllBe(candidate => candidate.For * 2 > @base, where);
        if (elected.Length > 0 && notElected.Length > 0)
            elected
                .Min(candidate => candidate.For)
                .ShouldBeGreaterThan(notElected.Max(candidate => candidate.For), where);
        // a seat stays open only because nobody else has enough, or because of a tie
        if (after.Open > 0 && after.Next!.Kind != RoundKind.Tie)
            notElected.ShouldAllBe(candidate => candidate.For * 2 <= @base, where);
        if (after.Next is { Kind: RoundKind.Tie } tie)
            tie.Names.Select(name => count.Names.First(candidate => candidate.Member == name.Member).For)
                .Distinct()
                .Count()
                .ShouldBe(1, where);
    }
}
