using System.Text.RegularExpressions;
using Procedures.Api.Application.Rules.Regulations.Texts;

namespace Procedures.Api.Application.Rules.Regulations.Matching;

/// <summary>The quantity in a clause that is nearest to the words of a value's sentence.</summary>
/// <param name="IsDoubtful">a different quantity is almost as near</param>
internal sealed partial record QuantityChoice(StatedQuantity Stated, bool IsDoubtful)
{
    private const double CloseRunnerUpRatio = 0.9;
    private const double SharedTermFactor = 0.1;

    /// <summary>
    /// The score is multiplied by this if the value and the quantity have the same bound (such as "at most"), and
    /// divided by it if their bounds are opposite.
    /// </summary>
    private const double SameBoundFactor = 2;

    // distances, in letters
    private const double HalfWeightAt = 40;
    private const int AcrossComma = 20;
    private const int AcrossSentence = 120;
    private const int AcrossQuantity = 60;

    /// <summary>A clause with more quantities is a table, where the distance between words means nothing.</summary>
    private const int MaxCandidates = 100;

    /// <param name="neighbours">all values that are found in this clause</param>
    /// <returns>null if the clause has no quantity of this kind</returns>
    public static QuantityChoice? Find(
        RegulationText text,
        int clause,
        SoughtValue value,
        IEnumerable<SoughtValue> neighbours
    )
    {
        var candidates = CandidatesFor(value.Quantity, text.Quantities[clause]);
        if (candidates is [] or { Length: > MaxCandidates })
            return null;
        var clauseText = text.Clauses[clause].Text;
        var positions = PositionsIn(clauseText, candidates);
        var termPositions = Terms
            .SplitWithPositions(clauseText)
            .ToLookup(term => term.Text, term => positions[term.Start]);
        var rivals = neighbours.Where(other => other != value && other.Quantity?.HasSameScale(value.Quantity!) == true);
        var sharedTerms = rivals.SelectMany(other => Terms.Split(other.Sentence)).ToHashSet();
        string[] terms = [.. Terms.Split(value.Sentence).Distinct().Where(termPositions.Contains)];

        var statedInSentence = QuantityReader
            .Read(value.Sentence)
            .Where(stated => stated.Quantity.IsEquivalentTo(value.Quantity!));
        var bound = Math.Sign(statedInSentence.Sum(stated => BoundOf(stated, value.Sentence)));

        var ranked = candidates
            .Select(stated => (Stated: stated, Score: ScoreOf(stated)))
            .OrderByDescending(found => found.Score)
            .ToArray();
        var (best, bestScore) = ranked[0];
        var isDoubtful = ranked.Any(other =>
            other.Score >= CloseRunnerUpRatio * bestScore && !other.Stated.Quantity.IsEquivalentTo(best.Quantity)
        );
        return new(best, isDoubtful);

        double ScoreOf(StatedQuantity stated)
        {
            var (start, end) = (positions[stated.Start], positions[stated.End]);
            return Math.Pow(SameBoundFactor, bound * BoundOf(stated, clauseText))
                * terms.Sum(term =>
                {
                    var distance = termPositions[term].Min(place => Math.Max(0, Math.Max(start - place, place - end)));
                    return WeightOf(term) / (1 + distance / HalfWeightAt);
                });
        }

        // A word that another value of this clause also has does not help to choose between their quantities.
        double WeightOf(string term) => text.WeightOf(term) * (sharedTerms.Contains(term) ? SharedTermFactor : 1);
    }

    /// <summary>1 for an upper bound, -1 for a lower one, and 0 if the words before it say neither.</summary>
    private static int BoundOf(StatedQuantity stated, string text)
    {
        var match = BoundWords().Match(text, stated.Start);
        return match.Groups["upper"].Success ? 1
            : match.Success ? -1
            : 0;
    }

    [GeneratedRegex(
        @"((?<upper>đến|dưới|tối đa|nhiều nhất|không quá|không được quá)|từ|sau|ít nhất|tối thiểu)( đủ| là)? \G",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.RightToLeft
    )]
    private static partial Regex BoundWords();

    /// <summary>
    /// Returns the quantities on the value's scale. If there are none and the value is a time, returns all times,
    /// because the text may have changed the unit.
    /// </summary>
    private static StatedQuantity[] CandidatesFor(Quantity? value, ImmutableArray<StatedQuantity> stated)
    {
        if (value is null)
            return [];
        StatedQuantity[] alike = [.. stated.Where(candidate => value.HasSameScale(candidate.Quantity))];
        return alike.Length > 0 || !value.IsTime ? alike : [.. stated.Where(candidate => candidate.Quantity.IsTime)];
    }

    /// <summary>The distance of each letter from the beginning. Punctuation and other quantities make it longer.</summary>
    private static int[] PositionsIn(string text, StatedQuantity[] quantities)
    {
        var starts = quantities.Select(stated => stated.Start).ToHashSet();
        var positions = new int[text.Length + 1];
        for (var index = 0; index < text.Length; index++)
            positions[index + 1] =
                positions[index]
                + text[index] switch
                {
                    _ when starts.Contains(index) => AcrossQuantity,
                    '.' or ';' or '\n' => AcrossSentence,
                    ',' or '(' or ')' => AcrossComma,
                    _ => 1,
                };
        return positions;
    }
}
