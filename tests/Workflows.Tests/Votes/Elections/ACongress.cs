using System.Collections.Immutable;
using System.Globalization;
using Procedures.Rules;
using Procedures.Votes;
using Procedures.Votes.Elections;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Votes.Elections;

/// <summary>A cell on the day of its congress, with the shipped rules of that day. People are numbers; "12" is full member 12.</summary>
internal sealed record ACongress
{
    public static readonly DateOnly Day = ShippedRules.Day("15-05-2027");

    public DateOnly On { get; init; } = Day;
    public int Officials { get; init; } = 20;
    public int Present { get; init; } = 17;
    public int Base { get; init; } = 17;
    public ImmutableArray<RollMember> Others { get; init; } = [];
    public ImmutableArray<int> Committee { get; init; } = [];
    public ImmutableArray<int>? Among { get; init; }

    public ImmutableArray<int> Posts { get; init; } = [];

    public static Threshold MoreThanHalf => ShippedRules.Book.GetValue("vote.election", Day).Threshold.Threshold;

    public ListRules Rules =>
        new(Rule("vote.election").Threshold.Threshold)
        {
            SeatsMin = Rule("committee.seats.min").Count,
            SeatsMax = Rule("committee.seats.max").Count,
            SurplusRequired = Rule("surplus.required").On,
            SurplusMax = Rule("surplus.max").Cap,
            Support = Rule("nomination.support").Threshold.Threshold,
            BindsCommittee = Rule("nomination.bound").On,
        };

    public Electorate Electorate =>
        new("Chi bộ thôn 3", On, [.. Enumerable.Range(1, Officials).Select(Official), .. Others], Present, Base)
        {
            Committee = Committee.Select(number => new PersonId(number)).ToHashSet(),
            Among = Among?.Select(number => new PersonId(number)).ToHashSet(),
            Posts = Posts.Select(number => new PersonId(number)).ToHashSet(),
        };

    public CandidateList List(int seats, int[] proposed, params FloorName[] floor) =>
        List(Sheet(seats, proposed, floor));

    public CandidateList List(ListSheet sheet) => CandidateList.From(sheet, Rules, Electorate);

    public ListSheet Sheet(int seats, int[] proposed, params FloorName[] floor) =>
        new(seats, [.. proposed.Select(number => new PersonId(number))])
        {
            Floor = [.. floor],
            For = Present,
            Board = [new(new(Officials), Head: true)],
        };

    public static RollMember Official(int number) =>
        new(
            new(number),
            string.Create(CultureInfo.InvariantCulture, $"Người {number:00}"),
            "official",
            ShippedRules.Day("01-01-2020"),
            false,
            false,
            false,
            false
        );

    public static FloorName Nominated(int who, int supporters, int by = 19) =>
        new(new(who), new PersonId(by), Agreed: true, supporters);

    /// <summary>An election before its first ballot. The candidates are numbered from 1.</summary>
    public static ElectionCourse Of(int seats, int names) =>
        new()
        {
            Seats = seats,
            Next = new(
                1,
                RoundKind.First,
                [.. Enumerable.Range(1, names).Select(number => new Candidate(new(number), Official(number).Name))],
                seats
            ),
            Stage = ElectionStage.Ballot,
        };

    private RuleValue Rule(string id) => ShippedRules.Book.GetValue(id, On);
}

internal static class Counting
{
    /// <summary>The round ahead with these votes, in the order of its names; every ballot given out is valid unless said otherwise.</summary>
    public static RoundCount Votes(this ElectionCourse election, int ballots, params int[] votes) =>
        new(
            ballots,
            ballots,
            ballots,
            ballots,
            [.. election.Next!.Names.Select((name, i) => new NameCount(name.Member, votes[i]))]
        );

    /// <summary>Counts a round whose numbers add up.</summary>
    public static ElectionCourse Votes(this ElectionCourse election, int @base, int ballots, int[] votes, int most = 0)
    {
        var count = election.Votes(ballots, votes);
        election.Next!.Check(count).ShouldBeEmpty();
        return election.WithCountedRound(count, @base, ACongress.MoreThanHalf, maxRounds: most);
    }

    public static int[] Numbers(this IEnumerable<Candidate> names) => [.. names.Select(name => name.Member.Value)];

    public static int[] Numbers(this IEnumerable<ElectedMember> elected) =>
        [.. elected.Select(winner => winner.Member.Value)];
}
