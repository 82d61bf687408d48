using Procedures.Rules;

namespace Procedures.Votes.Grades;

/// <summary>A grade that is listed on a ballot.</summary>
/// <param name="Needed">how many votes of its own make it the result</param>
/// <param name="Decides">the body may decide it; else it only proposes it</param>
public sealed record BallotGrade(Grade Grade, int Needed, bool Decides);

/// <summary>Votes added up from the first grade to this one.</summary>
public readonly record struct RunningSum(Grade Grade, int Sum);

/// <summary>The result of a ballot with several grades.</summary>
/// <param name="Result">null: no grade was reached</param>
/// <param name="How"><see cref="GradedCounting.Majority"/> or <see cref="GradedCounting.Accumulated"/>; null without a result</param>
/// <param name="Sum">the votes that made it the result; without one, all that were added up</param>
/// <param name="Running">the running sums, when no grade had enough votes of its own</param>
public sealed record GradedResult(BallotGrade? Result, string? How, int Sum, ImmutableArray<RunningSum> Running);

/// <summary>Finds the result of a ballot on which one of several grades is marked.</summary>
public static class GradedCounting
{
    public const string Majority = "majority",
        Accumulated = "accumulated";

    /// <summary>
    /// Finds the result: a grade that has enough votes of its own. If there is none, votes are added up from the first grade on. The first
    /// grade whose sum is enough is then the result, unless that grade may not be reached by adding up. Spoilt and missing ballots count
    /// for no grade.
    /// </summary>
    /// <param name="ballot">in the order in which votes are added up</param>
    /// <param name="votes">the votes by grade; a missing grade has no votes</param>
    /// <param name="needed">the sum of votes that is needed when votes are added up</param>
    public static GradedResult Count(
        ImmutableArray<BallotGrade> ballot,
        IReadOnlyDictionary<string, int> votes,
        int needed
    )
    {
        int VotesFor(BallotGrade option) => votes.GetValueOrDefault(option.Grade.Id);
        if (ballot.FirstOrDefault(option => VotesFor(option) >= option.Needed) is { } winner)
            return new(winner, Majority, VotesFor(winner), []);

        var sum = 0;
        var running = ImmutableArray.CreateBuilder<RunningSum>();
        foreach (var option in ballot)
        {
            sum += VotesFor(option);
            running.Add(new(option.Grade, sum));
            if (option.Grade.Accumulates == Accumulates.Never || sum < needed)
                continue;
            // if the body may only propose this grade, votes for other grades cannot make it the result; the whole tally goes to the level
            // above
            if (option.Grade.Accumulates == Accumulates.Deciding && !option.Decides)
                break;
            return new(option, Accumulated, sum, running.ToImmutable());
        }
        return new(null, null, sum, running.ToImmutable());
    }
}
