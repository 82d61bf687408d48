using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>Separates the words that name a place from the others: "mất thẻ thôn 3" is "mất thẻ" at "thôn 3".</summary>
internal static class Readings
{
    /// <summary>Each reading that is tried costs some queries.</summary>
    private const int MaxReadings = 3;

    /// <summary>Returns the readings with a place at the end or at the beginning. The one with the longest place comes first.</summary>
    public static IEnumerable<Reading> WithPlace(string typed, OrganisationId[] among, ViewContext context)
    {
        var words = typed.Split(' ');
        var lengths = Enumerable.Range(1, words.Length - 1).ToArray();
        var atEnd = WhilePlaceMatches(lengths.Select(length => (words[..^length], words[^length..])));
        var atBeginning = WhilePlaceMatches(lengths.Select(length => (words[length..], words[..length])));
        return atEnd.Concat(atBeginning).OrderBy(reading => reading.What.Count(' ')).Take(MaxReadings);

        IEnumerable<Reading> WhilePlaceMatches(IEnumerable<(string[] What, string[] Where)> splits)
        {
            var places = among;
            foreach (var (what, where) in splits.Where(split => char.IsLetter(split.Where[0][0])))
            {
                var name = string.Join(' ', where);
                places = [.. OrganisationSearch.Find(places, name, context)];
                if (places.Length == 0)
                    yield break;
                yield return new(string.Join(' ', what), name, places);
            }
        }
    }
}
