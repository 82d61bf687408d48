using System.Text.RegularExpressions;
using Procedures.Api.Application.Rules.Regulations.Matching;
using Procedures.Api.Application.Rules.Regulations.Texts;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Finds the time limits in a regulation that match no rule value.</summary>
internal static partial class UnusedLimits
{
    private const int WordsAround = 12;

    /// <summary>
    /// Enough letters for the words around a limit. A text without clause numbers is one clause, which is too long to
    /// split for each limit.
    /// </summary>
    private const int LettersAround = 300;

    public static UnusedLimitView[] List(RegulationCheck check, Language language)
    {
        // A limit also counts as used if its match is doubtful but its quantity agrees with the value.
        var found = check.Values.Where(value =>
            value.Match.Result != MatchResult.NotFound
            || value.Match.Stated is { } stated && value.Sought.Quantity?.IsEquivalentTo(stated.Quantity) == true
        );
        var usedLimits = found.Select(value => (value.Passage, value.Match.Stated)).ToHashSet();
        return
        [
            .. from index in Enumerable.Range(0, check.Text.Clauses.Length)
            let clause = check.Text.Clauses[index]
            from stated in check.Text.Quantities[index]
            where IsLimit(stated, clause.Text) && !usedLimits.Contains((index, stated))
            select new UnusedLimitView(
                stated.Quantity.Words.In(language),
                index,
                clause.Label,
                WordsBefore(clause.Text, stated.Start),
                WordsAfter(clause.Text, stated.End)
            ),
        ];
    }

    private static string WordsBefore(string text, int end) =>
        string.Join(' ', text[Math.Max(0, end - LettersAround)..end].Split(' ', '\n').TakeLast(WordsAround));

    private static string WordsAfter(string text, int start) =>
        string.Join(' ', text[start..Math.Min(text.Length, start + LettersAround)].Split(' ', '\n').Take(WordsAround));

    /// <summary>
    /// Days are always a limit. Months and years may also be a length of service or similar, so the words before them
    /// decide.
    /// </summary>
    private static bool IsLimit(StatedQuantity stated, string text) =>
        stated.Quantity.Unit is QuantityUnit.WorkingDays or QuantityUnit.Days
        || (stated.Quantity.IsTime && LimitWords().IsMatch(text, stated.Start));

    [GeneratedRegex(
        @"(thời hạn|thời gian|trong|vòng|chậm nhất|ít nhất|tối đa|tối thiểu|quá|sau|trước|dưới|hết)( là)? \G",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.RightToLeft
    )]
    private static partial Regex LimitWords();
}
