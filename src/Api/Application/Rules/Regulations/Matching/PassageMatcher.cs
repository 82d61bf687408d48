using Procedures.Api.Application.Rules.Regulations.Texts;

namespace Procedures.Api.Application.Rules.Regulations.Matching;

/// <summary>
/// Finds the passage of each value in a text, and compares the value with the quantity there. The value's number is
/// never used to choose the passage, and a doubtful match is never reported as the same.
/// </summary>
public static class PassageMatcher
{
    private const int MaxSuggestions = 3;

    // factors of a clause's score
    private const double CitedFactor = 1.8;
    private const double LikeQuantityFactor = 1.8;

    /// <summary>
    /// A match is doubtful if another clause reaches this share of the best score and states a different quantity.
    /// </summary>
    private const double CloseRunnerUpRatio = 0.88;

    /// <summary>A clause that is not cited must have this share of the value's words.</summary>
    private const double MinCoverage = 0.4;

    private sealed record Candidate(int Clause, double Score, double Coverage, bool IsCited);

    /// <returns>a match for each value, in their order</returns>
    public static ImmutableArray<ValueMatch> Match(RegulationText text, IReadOnlyList<SoughtValue> values)
    {
        Candidate[][] ranked = [.. values.Select(value => Rank(text, value))];
        var valuesByClause = values
            .Zip(ranked, (value, candidates) => (Value: value, candidates.FirstOrDefault()?.Clause))
            .ToLookup(found => found.Clause, found => found.Value);
        return [.. values.Zip(ranked, (value, candidates) => Compare(text, value, candidates, valuesByClause))];
    }

    /// <summary>The indexes of the clauses that best fit some typed words, or that have the typed number.</summary>
    public static int[] Search(RegulationText text, string typed, int count)
    {
        var scored = text.Score(Terms.Split(typed).ToHashSet()).OrderByDescending(clause => clause.Value.Score);
        return [.. text.FindCited(typed).Concat(scored.Select(clause => clause.Key)).Distinct().Take(count)];
    }

    public static bool HaveSameWords(Clause one, Clause other) =>
        one.Text.Length == other.Text.Length && one.Text.Replace('\n', ' ') == other.Text.Replace('\n', ' ');

    private static Candidate[] Rank(RegulationText text, SoughtValue value)
    {
        var cited = CitedPaths.Parse(value.Citation);
        var scores = text.Score(Terms.Split($"{value.Sentence}. {value.Earlier?.Text}").ToHashSet());
        var ranked = scores
            .Select(found => Weigh(found.Key, found.Value))
            .OrderByDescending(candidate => IsUnchanged(text, value, candidate.Clause))
            .ThenByDescending(candidate => candidate.Score)
            .ThenBy(candidate => candidate.Clause);
        Candidate[] chosen = value.Chosen is { } clause
            ? [new(clause, double.MaxValue, Coverage: 1, IsCited: true)]
            : [];
        return
        [
            .. chosen
                .Concat(ranked.DistinctBy(candidate => candidate.Clause).Take(MaxSuggestions))
                .DistinctBy(candidate => candidate.Clause),
        ];

        Candidate Weigh(int index, ClauseScore score)
        {
            var isCited = cited.Any(text.Clauses[index].IsWithin);
            // a clause may only explain a quantity that the clause above it states
            var statingClause =
                !HasLikeQuantity(index) && text.Clauses[index].Parent is { } parent && HasLikeQuantity(parent)
                    ? parent
                    : index;
            var factor = (isCited ? CitedFactor : 1) * (HasLikeQuantity(statingClause) ? LikeQuantityFactor : 1);
            return new(statingClause, score.Score * factor, score.Coverage, isCited);
        }

        bool HasLikeQuantity(int index) =>
            text.Quantities[index].Any(stated => value.Quantity?.HasSameScale(stated.Quantity) == true);
    }

    private static ValueMatch Compare(
        RegulationText text,
        SoughtValue value,
        Candidate[] candidates,
        ILookup<int?, SoughtValue> valuesByClause
    )
    {
        var unmatched = value.Quantity is null ? MatchResult.NoNumber : MatchResult.NotFound;
        if (candidates is not [var best, .. var others])
            return new(unmatched, [], null, 0);
        var choice = Choose(best);
        return new(Result(), [.. candidates.Select(candidate => candidate.Clause)], choice?.Stated, best.Coverage);

        MatchResult Result()
        {
            var agrees = choice is not null && value.Quantity!.IsEquivalentTo(choice.Stated.Quantity);
            var isConfirmed = value.IsPinned && IsUnchanged(text, value, best.Clause);
            if (isConfirmed && (choice is null || agrees))
                return MatchResult.Same;
            if (choice is null || (!best.IsCited && best.Coverage < MinCoverage))
                return unmatched;
            if (!agrees)
                return MatchResult.Different;
            var isDoubtful = choice.IsDoubtful || best.Coverage < MinCoverage || others.Any(DisagreesClosely);
            return isDoubtful ? MatchResult.NotFound : MatchResult.Same;
        }

        bool DisagreesClosely(Candidate other) =>
            other.Score >= CloseRunnerUpRatio * best.Score
            && Choose(other) is { } rival
            && !value.Quantity!.IsEquivalentTo(rival.Stated.Quantity);

        QuantityChoice? Choose(Candidate candidate) =>
            QuantityChoice.Find(text, candidate.Clause, value, valuesByClause[candidate.Clause]);
    }

    private static bool IsUnchanged(RegulationText text, SoughtValue value, int clause) =>
        value.Earlier is { } earlier && HaveSameWords(earlier, text.Clauses[clause]);
}
