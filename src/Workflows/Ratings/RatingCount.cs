namespace Procedures.Ratings;

/// <summary>The number of ratings of one kind with one grade in one place.</summary>
/// <param name="Object">member, leader, collective or organisation</param>
/// <param name="Grade">the grade, or the reason why somebody is not rated</param>
public sealed record RatingCount(OrganisationId Place, string Object, string Grade, int Count, int UnderReview);

/// <summary>Ratings of a year beside those of the year before, in one row of a table.</summary>
/// <param name="Key">an organisation, a kind, an area or a level; empty: all together</param>
public sealed record RatingRow(
    string Key,
    ImmutableSortedDictionary<string, int> Grades,
    ImmutableSortedDictionary<string, int> Before,
    int UnderReview
)
{
    public static readonly RatingRow Empty = new(
        "",
        ImmutableSortedDictionary<string, int>.Empty,
        ImmutableSortedDictionary<string, int>.Empty,
        0
    );

    /// <summary>Returns how many have one of the given grades.</summary>
    public static int CountWithGrades(ImmutableSortedDictionary<string, int> counts, IEnumerable<string> grades) =>
        grades.Sum(grade => counts.GetValueOrDefault(grade));
}

/// <summary>Adds up ratings into the rows of a table.</summary>
public static class RatingTable
{
    /// <param name="keyOf">returns the row for an organisation; null: it belongs to no row</param>
    public static ImmutableArray<RatingRow> Build(
        IEnumerable<RatingCount> year,
        IEnumerable<RatingCount> before,
        Func<OrganisationId, string?> keyOf
    )
    {
        var thisYear = year.ToLookup(count => keyOf(count.Place));
        var previousYear = before.ToLookup(count => keyOf(count.Place));
        return
        [
            .. thisYear
                .Select(group => group.Key)
                .Concat(previousYear.Select(group => group.Key))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Select(key => new RatingRow(
                    key,
                    Sum(thisYear[key]),
                    Sum(previousYear[key]),
                    thisYear[key].Sum(count => count.UnderReview)
                )),
        ];
    }

    private static ImmutableSortedDictionary<string, int> Sum(IEnumerable<RatingCount> counts) =>
        counts
            .GroupBy(count => count.Grade)
            .ToImmutableSortedDictionary(
                same => same.Key,
                same => same.Sum(count => count.Count),
                StringComparer.Ordinal
            );
}
