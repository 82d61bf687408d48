using System.Collections.Immutable;
using Procedures.Rules;

namespace Procedures.Votes.Grades;

/// <summary>A grade that stands on a ballot.</summary>
/// <param name="Needed">how many votes of its own make it the result</param>
/// <param name="Decides">the body may decide it; else it only proposes it</param>
public sealed record BallotGrade(Grade Grade, int Needed, bool Decides);

/// <summary>Votes added up from the first grade to this one.</summary>
public readonly record struct RunningSum(Grade Grade, int Sum);

/// <summary>What a ballot of several grades came to.</summary>
/// <param name="Result">null: no grade was reached</param>
/// <param name="How"><see cref="GradedCounting.Majority"/> or <see cref="GradedCounting.Accumulated"/>; null without a result</param>
/// <param name="Sum">the votes that made it the result; without one, all that were added up</param>
/// <param name="Running">what was added up, where no grade reached it alone</param>
public sealed record GradedResult(BallotGrade? Result, string? How, int Sum, ImmutableArray<RunningSum> Running);

/// <summary>Finds the result of a ballot on which one of several grades is marked.</summary>
public static class GradedCounting
{
    public const string Majority = "majority",
        Accumulated = "accumulated";

    /// <summary>
    /// A grade that has enough votes of its own; else votes are added up from the first grade on, and the first whose sum is enough is the result, unless no sum may end there. Spoilt and
    /// missing ballots are for no grade.
    /// </summary>
    /// <param name="ballot">in the order in which votes are added up</param>
    /// <param name="votes">by grade; who is not named has none</param>
    /// <param name="needed">how many make a result of votes that are added up</param>
    public static GradedResult Count(
        ImmutableArray<BallotGrade> ballot,
        IReadOnlyDictionary<string, int> votes,
        int needed
    )
    {
        int Own(BallotGrade on) => votes.GetValueOrDefault(on.Grade.Id);
        if (ballot.FirstOrDefault(on => Own(on) >= on.Needed) is { } alone)
            return new(alone, Majority, Own(alone), []);

        var (sum, running) = (0, ImmutableArray.CreateBuilder<RunningSum>());
        foreach (var on in ballot)
        {
            sum += Own(on);
            running.Add(new(on.Grade, sum));
            if (on.Grade.Accumulates == Accumulates.Never || sum < needed)
                continue;
            // what may only be proposed is not made of votes that were for something else: the whole tally goes up
            if (on.Grade.Accumulates == Accumulates.Deciding && !on.Decides)
                break;
            return new(on, Accumulated, sum, running.ToImmutable());
        }
        return new(null, null, sum, running.ToImmutable());
    }
}
