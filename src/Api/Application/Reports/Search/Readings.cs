using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>Separates the words that name a place from the others: "mất thẻ thôn 3" is "mất thẻ" at "thôn 3".</summary>
internal static class Readings
{
    /// <summary>Each reading that is tried costs some queries.</summary>
    private const int MaxReadings = 3;

    /// <summary>Returns the readings with a place at the end or at the beginning. The one with the longest place comes first.</summary>
    public static IEnumerable<Reading> WithPlace(string typed, OrganisationId[] candidates, ViewContext context)
    {
        var words = typed.Split(' ');
        var lengths = Enumerable.Range(1, words.Length - 1).ToArray();
        var atEnd = WhilePlaceMatches(
            lengths.Select(length => (words[..^length], words[^length..])),
            StartsAtNameBoundary
        );
        var atBeginning = WhilePlaceMatches(
            lengths.Select(length => (words[length..], words[..length])),
            EndsAtNameBoundary
        );
        return atEnd.Concat(atBeginning).OrderBy(reading => reading.What.Count(' ')).Take(MaxReadings);

        IEnumerable<Reading> WhilePlaceMatches(
            IEnumerable<(string[] What, string[] Where)> splits,
            Func<string[], OrganisationId, ViewContext, bool> isBorderWordInPlaceName
        )
        {
            var places = candidates;
            foreach (var (what, where) in splits.Where(split => char.IsLetter(split.Where[0][0])))
            {
                var name = string.Join(' ', where);
                places = [.. OrganisationSearch.Find(places, name, context)];
                if (places.Length == 0)
                    yield break;
                var placeWords = SearchWords.Split(name);
                if (placeWords.Length < 2 || places.Any(place => isBorderWordInPlaceName(placeWords, place, context)))
                    yield return new(string.Join(' ', what), name, places);
            }
        }
    }

    /// <summary>
    /// A place must not take a word from the person's name beside it. In "Huỳnh Thị thôn 3", "Thị" is not the beginning of a commune
    /// "Phú Thịnh", and in "Lê Thị Kim thôn 3", "Kim" is not half of "Kim Sơn". So the word at the border must be a whole word of the
    /// place's own name, or be next to the same word in the names of the place and its parents.
    /// </summary>
    private static bool StartsAtNameBoundary(string[] words, OrganisationId place, ViewContext context) =>
        OrganisationSearch.HasOwnWord(place, words[0], context)
        || OrganisationSearch
            .WordPairsOf(place, context)
            .Any(pair => pair.First == words[0] && SearchWords.Matches(words[1], pair.Second));

    /// <summary>The same as <see cref="StartsAtNameBoundary"/>, for a place that is typed first.</summary>
    private static bool EndsAtNameBoundary(string[] words, OrganisationId place, ViewContext context) =>
        OrganisationSearch.HasOwnWord(place, words[^1], context)
        || OrganisationSearch.WordPairsOf(place, context).Contains((words[^2], words[^1]));
}
