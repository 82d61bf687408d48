using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Votes.Elections;

/// <summary>The purpose of a round: the first vote, a vote for the seats that are left, or a vote between tied candidates.</summary>
[JsonConverter(typeof(EnumNameConverter<RoundKind>))]
public enum RoundKind
{
    [JsonStringEnumMemberName("first")]
    First,

    [JsonStringEnumMemberName("next")]
    Next,

    [JsonStringEnumMemberName("tie")]
    Tie,
}

/// <summary>
/// The votes for one name. Without a surplus the ballot also has an "against" box. A ballot with both or neither box marked counts for
/// neither.
/// </summary>
public sealed record NameCount(PersonId Member, int For, int? Against = null);

/// <summary>The counts of one round. Only totals are stored, never a person's choice.</summary>
/// <param name="Present">members with a right to vote who are there when ballots are given out</param>
public sealed record RoundCount(int Present, int Issued, int Collected, int Valid, ImmutableArray<NameCount> Names);

/// <summary>The result of a round.</summary>
/// <param name="Needed">the votes needed to be elected; 0 in a tie round in which the most votes win</param>
/// <param name="Elected">by votes, most first</param>
/// <param name="Tied">the candidates who are tied for the last seat; only they stand in the next round</param>
public sealed record RoundResult(int Needed, ImmutableArray<NameCount> Elected, ImmutableArray<PersonId> Tied);

/// <summary>A round of voting: who stands, for how many seats.</summary>
/// <param name="Number">from 1; a voided round keeps its number</param>
public sealed record Round(int Number, RoundKind Kind, ImmutableArray<Candidate> Names, int Seats)
{
    /// <summary>
    /// With more names than seats, voters strike out the names that they do not want. Otherwise each name has a "for" and an "against" box.
    /// </summary>
    [JsonIgnore]
    public bool HasSurplus => Names.Length > Seats;

    /// <summary>
    /// Checks that the counts add up. With a surplus: each name ≤ valid ≤ sum of the names ≤ valid × seats. Without: for + against ≤ valid.
    /// </summary>
    public ImmutableArray<VoteProblem> Check(RoundCount count)
    {
        var problems = ImmutableArray.CreateBuilder<VoteProblem>();
        if (count.Issued > count.Present)
            problems.Add(
                VoteProblem.Create(
                    "issued",
                    $"Phát ra {count.Issued} phiếu nhưng chỉ {count.Present} đồng chí có mặt được bầu. Đồng chí kiểm tra lại.",
                    $"{Plural.Format(count.Issued, "ballot")} issued, but only {Plural.Format(count.Present, "eligible voter")} present. Check the numbers."
                )
            );
        if (count.Collected > count.Issued)
            problems.Add(
                VoteProblem.Create(
                    "collected",
                    $"Thu về {count.Collected} phiếu, phát ra {count.Issued}; đếm lại, vẫn thừa thì hủy lần bầu này.",
                    $"{Plural.Format(count.Collected, "ballot")} collected, but only {count.Issued} issued. Count again, and void the round if there are still too many."
                )
            );
        if (count.Valid > count.Collected)
            problems.Add(
                VoteProblem.Create(
                    "valid",
                    $"Hợp lệ {count.Valid} phiếu, nhiều hơn {count.Collected} phiếu thu về. Đồng chí đếm lại phiếu hợp lệ.",
                    $"{Plural.Format(count.Valid, "valid ballot")}, but only {count.Collected} collected. Count the valid ballots again."
                )
            );
        for (var i = 0; i < count.Names.Length; i++)
            if (ProblemOf(count.Names[i], count.Valid, $"counts[{i}]") is { } problem)
                problems.Add(problem);

        var sum = count.Names.Sum(name => (long)name.For);
        var most = (long)count.Valid * Seats;
        if (problems.Count == 0 && HasSurplus && (sum < count.Valid || sum > most))
            problems.Add(
                VoteProblem.Create(
                    "counts",
                    $"Cộng các tên được {sum}, phải từ {count.Valid} đến {most}.",
                    $"The votes add up to {sum}, but the total must be between {count.Valid} and {most}."
                )
            );
        return problems.ToImmutable();
    }

    private VoteProblem? ProblemOf(NameCount name, int valid, string path)
    {
        var who = Names.FirstOrDefault(candidate => candidate.Member == name.Member)?.Name ?? $"({name.Member})";
        if (name.For < 0 || name.Against < 0)
            return VoteProblem.Negative(path + ".for");
        if (name.For > valid)
            return VoteProblem.Create(
                path + ".for",
                $"{who} được {name.For} phiếu, nhiều nhất là {valid}.",
                $"{who} has {Plural.Format(name.For, "vote")}, but the maximum is {valid}."
            );
        return !HasSurplus && name.For + (long)(name.Against ?? 0) > valid
            ? VoteProblem.Create(
                path + ".against",
                $"{who}: đồng ý {name.For} và không đồng ý {name.Against} là {name.For + name.Against}, nhiều nhất là {valid}.",
                $"{who}: {name.For} for and {name.Against} against add up to {name.For + name.Against}, but the maximum is {valid}."
            )
            : null;
    }

    /// <summary>
    /// Finds who is elected by a count that has no problems. Candidates with the needed votes fill the seats, most votes first. Those tied
    /// for the last seat stand again in a round of their own. In a tie round the most votes are enough. Age and seniority never decide.
    /// </summary>
    /// <param name="mostVotesWinTie">whether the rules let the most votes win a tie round; otherwise the threshold applies as in every round</param>
    public RoundResult Result(RoundCount count, int @base, Threshold threshold, bool mostVotesWinTie = true)
    {
        var needed = Kind == RoundKind.Tie && mostVotesWinTie ? 0 : threshold.VotesNeeded(@base);
        var qualified = count
            .Names.Where(name => name.For >= needed)
            .OrderByDescending(name => name.For)
            .ToImmutableArray();
        if (qualified.Length <= Seats)
            return new(needed, qualified, []);
        var lastSeatVotes = qualified[Seats - 1].For;
        if (qualified[Seats].For < lastSeatVotes)
            return new(needed, qualified[..Seats], []);
        return new(
            needed,
            [.. qualified.Where(name => name.For > lastSeatVotes)],
            [.. qualified.Where(name => name.For == lastSeatVotes).Select(name => name.Member)]
        );
    }
}
