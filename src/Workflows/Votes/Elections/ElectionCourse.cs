using System.Text.Json.Serialization;

namespace Procedures.Votes.Elections;

/// <summary>Somebody elected.</summary>
/// <param name="Round">in which round</param>
/// <param name="Rank">the position by round, then by votes; people with equal votes in a round share a rank</param>
public sealed record ElectedMember(PersonId Member, string Name, int Votes, int Round, int Rank);

/// <summary>A round that was held, as its minutes have it.</summary>
/// <param name="Void">why it does not count; null: it does</param>
public sealed record HeldRound(Round Round, RoundCount Count, int Base, RoundResult? Result, string? Void = null);

/// <summary>The stage of an election, which says what the meeting has to do next.</summary>
[JsonConverter(typeof(Rules.EnumNameConverter<ElectionStage>))]
public enum ElectionStage
{
    /// <summary>A list has to be made.</summary>
    [JsonStringEnumMemberName("list")]
    List,

    /// <summary>A ballot is due.</summary>
    [JsonStringEnumMemberName("ballot")]
    Ballot,

    /// <summary>Seats are left: the meeting votes again or stops.</summary>
    [JsonStringEnumMemberName("asks")]
    Asks,

    [JsonStringEnumMemberName("complete")]
    Complete,

    [JsonStringEnumMemberName("incomplete")]
    Incomplete,
}

/// <summary>
/// The election of one office, from its list to the last seat: lists and rounds in their order. It is immutable, and past rounds never
/// change.
/// </summary>
public sealed record ElectionCourse
{
    public int Seats { get; init; }
    public ImmutableArray<HeldRound> Rounds { get; init; } = [];

    /// <summary>The upcoming round, or the one that would come if the meeting votes again.</summary>
    public Round? Next { get; init; }
    public ElectionStage Stage { get; init; } = ElectionStage.List;

    /// <summary>Who is elected so far, in the order of rounds and votes.</summary>
    [JsonIgnore]
    public ImmutableArray<ElectedMember> Elected
    {
        get
        {
            var elected = ImmutableArray.CreateBuilder<ElectedMember>();
            foreach (var held in Rounds)
            foreach (var count in held.Result?.Elected ?? [])
            {
                var rank =
                    elected.LastOrDefault() is { } before
                    && before.Round == held.Round.Number
                    && before.Votes == count.For
                        ? before.Rank
                        : elected.Count + 1;
                elected.Add(
                    new(
                        count.Member,
                        held.Round.Names.First(name => name.Member == count.Member).Name,
                        count.For,
                        held.Round.Number,
                        rank
                    )
                );
            }
            return elected.ToImmutable();
        }
    }

    /// <summary>Seats nobody is elected to yet.</summary>
    [JsonIgnore]
    public int Open => Seats - Rounds.Sum(held => held.Result?.Elected.Length ?? 0);

    /// <summary>Rounds that count.</summary>
    [JsonIgnore]
    public int Held => Rounds.Count(held => held.Void is null);

    /// <summary>Those of the last list who were not elected; the next list begins with them.</summary>
    [JsonIgnore]
    public ImmutableArray<Candidate> NotElected => Rounds.IsEmpty ? [] : NotElectedIn(Rounds[^1]);

    /// <summary>A list was agreed to: the first one, or a reopened one for the seats that are left.</summary>
    public ElectionCourse WithList(CandidateList list) =>
        this with
        {
            Seats = Rounds.IsEmpty ? list.Seats : Seats,
            Next = new(
                Rounds.Length + 1,
                Rounds.IsEmpty ? RoundKind.First : RoundKind.Next,
                list.Names,
                Rounds.IsEmpty ? list.Seats : Open
            ),
            Stage = ElectionStage.Ballot,
        };

    /// <summary>The upcoming round was held and counted.</summary>
    /// <param name="maxRounds">the number of rounds after which the election ends with seats unfilled; 0: the meeting
    /// decides</param>
    public ElectionCourse WithCountedRound(
        RoundCount count,
        int @base,
        Threshold threshold,
        bool mostVotesWinTie = true,
        int maxRounds = 0
    )
    {
        var round = Next ?? throw new InvalidOperationException("there is no further round");
        var held = new HeldRound(round, count, @base, round.Result(count, @base, threshold, mostVotesWinTie));
        var after = this with { Rounds = Rounds.Add(held) };
        if (after.Open == 0)
            return after with { Next = null, Stage = ElectionStage.Complete };
        var tied = held.Result!.Tied;
        if (!tied.IsEmpty)
        {
            var tie = new Round(
                round.Number + 1,
                RoundKind.Tie,
                [.. round.Names.Where(name => tied.Contains(name.Member))],
                after.Open
            );
            return after with
            {
                Next = tie,
                Stage = round.Kind == RoundKind.Tie ? ElectionStage.Asks : ElectionStage.Ballot,
            };
        }
        return maxRounds > 0 && after.Held >= maxRounds
            ? after with
            {
                Next = null,
                Stage = ElectionStage.Incomplete,
            }
            : after with
            {
                Next = new(round.Number + 1, RoundKind.Next, NotElectedIn(held), after.Open),
                Stage = ElectionStage.Asks,
            };
    }

    /// <summary>The upcoming round does not count; one of the same kind with the same names follows.</summary>
    public ElectionCourse WithVoidedRound(RoundCount count, int @base, string reason)
    {
        var round = Next ?? throw new InvalidOperationException("there is no further round");
        return this with
        {
            Rounds = Rounds.Add(new(round, count, @base, null, reason)),
            Next = round with { Number = round.Number + 1 },
            Stage = ElectionStage.Ballot,
        };
    }

    /// <summary>
    /// Starts another vote for the seats that are left, with those who were not elected or with a new list. A tie round never gets a new
    /// list.
    /// </summary>
    public ElectionCourse VoteAgain(bool newList) =>
        this with
        {
            Stage = newList && Next?.Kind != RoundKind.Tie ? ElectionStage.List : ElectionStage.Ballot,
        };

    /// <summary>Seats are left and the meeting stops.</summary>
    public ElectionCourse Stop() => this with { Next = null, Stage = ElectionStage.Incomplete };

    private static ImmutableArray<Candidate> NotElectedIn(HeldRound held) =>
        [.. held.Round.Names.Where(name => held.Result?.Elected.Any(count => count.Member == name.Member) != true)];
}
