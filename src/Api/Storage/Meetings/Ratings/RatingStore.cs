using System.Collections.Concurrent;
using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Ratings;

namespace Procedures.Api.Storage.Meetings.Ratings;

/// <summary>A rating from the register, with the organisation where it was decided.</summary>
/// <param name="Grade">the grade, or the reason why there is none</param>
public sealed record StoredRating(
    long Id,
    PersonId? Person,
    OrganisationId Place,
    string Name,
    string Object,
    string Grade,
    decimal? Points,
    string? DecisionNo,
    DateOnly? DecidedOn,
    bool IsUnderReview
);

/// <summary>A row about somebody's rating, whether or not it still counts.</summary>
/// <param name="Grade">the grade, or the reason why there is none</param>
/// <param name="Cause">what wrote it: a case with its entry, an act, an import</param>
public sealed record RatingHistoryRow(
    int Year,
    string Object,
    string Grade,
    bool NotRated,
    string? Self,
    string? Cell,
    string? How,
    decimal? Points,
    string? DecisionNo,
    DateOnly? DecidedOn,
    string? State,
    DateOnly RecordedOn,
    string Cause
);

/// <summary>The ratings of one year.</summary>
/// <param name="All">each count with the path of the organisation where the ratings were decided</param>
public sealed record YearRatings(IReadOnlyList<(string Path, RatingCount Count)> All)
{
    public ILookup<OrganisationId, RatingCount> OfMembers { get; } =
        All.Select(entry => entry.Count).Where(count => count.Object == "member").ToLookup(count => count.Place);

    public IReadOnlySet<string> GradesOfMembers =>
        field ??= OfMembers.SelectMany(counts => counts).Select(count => count.Grade).ToHashSet();
}

/// <summary>Reads the register's ratings. Those that no longer count, or were replaced, are left out.</summary>
[Singleton]
public sealed class RatingStore(IDatabase database)
{
    private const string IsValidRating =
        "r.kind = 'rating' and (r.state is null or r.state = 'under-review') and not exists (select 1 from records n where n.replaces = r.id)";

    // reads only the index of ratings, in its order
    private static readonly Statement ReadCounts = new(
        """
        select r.unit_path, r.object, r.grade, count(*), count(r.state) from records r
        where r.kind = 'rating' and r.year = $1:int and r.grade is not null
            and (r.state is null or r.state = 'under-review') and r.id not in (select replaces from records where replaces is not null)
        group by r.unit_path, r.object, r.grade
        """
    );

    // Changes with every new record, also one that another host commits late. Whatever changes a record raises the version.
    private static readonly Statement ReadStamp = new(
        """
        select coalesce(max(id), 0), count(*), (select version from register_version where id = 1)
        from records where id between (select max(id) - 1000 from records) and (select max(id) from records)
        """
    );

    private const string SelectRatings = $"""
        select r.id, r.person, r.organisation, coalesce(p.name, o.name, ''), coalesce(r.object, 'member'), r.grade, r.data, r.state, r.unit_path from records r left join persons p on p.id = r.person left join organisations o on o.id = r.organisation
        where {IsValidRating} and r.year = $1:int and coalesce(r.object, 'member') = $2:text and ($3:text is null or r.grade = $3) and (r.state is not null or not $4:flag)
        """;

    private static readonly Statement ReadPlace = new(
        $"{SelectRatings} and r.unit_path = $5:text and r.id > $6:long order by r.id limit $7:int"
    );

    // no "order by" with many keys: it could make the database read all records in that order
    private static readonly ManyStatement ReadPlaces = new($"{SelectRatings} and r.unit_path in ($keys:text)");

    private static readonly ManyStatement ReadYears = new(
        $"select r.person, r.year, r.grade, r.data, r.state, r.id from records r where r.person in ($keys:int) and {IsValidRating} and r.year is not null and coalesce(r.object, 'member') <> 'leader'"
    );
    private static readonly ManyStatement ReadAwards = new(
        """
        select r.person, r.year, r.data from records r
        where r.person in ($keys:int) and r.kind = 'award' and r.state is null
        and r.id not in (select replaces from records where replaces is not null)
        and r.year is not null
        """
    );

    private static readonly Statement ReadGroups = new(
        $"select r.grade, r.data from records r where {IsValidRating} and r.year = $1:int and coalesce(r.object, 'member') = $2:text and r.unit_path >= $3:text and r.unit_path < $4:text and r.grade is not null"
    );

    private static readonly Statement ReadPerson = new(
        """
        select r.year, coalesce(r.object, 'member'), r.grade, r.data, r.state, r.recorded_at, r.cause from records r
        where r.person = $1:int and r.kind = 'rating' and r.year is not null and r.grade is not null order by r.year desc, r.id
        """
    );

    private readonly ConcurrentDictionary<int, ((long, long, long) Stamp, YearRatings Ratings)> countsByYear = [];

    /// <summary>Counts a year's ratings. They are counted again only when the records have changed.</summary>
    public async Task<YearRatings> CountAsync(int year, CancellationToken cancel = default)
    {
        var stamp = await database.SingleAsync(
            ReadStamp.With(),
            row => (row.Long(0), row.Long(1), row.Long(2)),
            cancel
        );
        if (countsByYear.TryGetValue(year, out var cached) && cached.Stamp == stamp)
            return cached.Ratings;
        var counts = new List<(string, RatingCount)>();
        await database.ReadAsync(cancel, new Query(ReadCounts.With(year), Add));
        var ratings = new YearRatings(counts);
        countsByYear[year] = (stamp, ratings);
        return ratings;

        void Add(Row row)
        {
            var path = row.Text(0);
            if (UnitPaths.LastOrNull(path) is { } place)
                counts.Add(
                    (path, new(place, row.TextOrNull(1) ?? "member", row.Text(2), (int)row.Long(3), (int)row.Long(4)))
                );
        }
    }

    /// <summary>Returns the next page of ratings in one organisation, after a given record.</summary>
    /// <param name="path">the path as <see cref="CountAsync"/> returns it</param>
    /// <param name="grade">null: all</param>
    public async Task<List<StoredRating>> ListAsync(
        int year,
        string path,
        string @object,
        string? grade,
        bool underReview,
        long after,
        int count,
        CancellationToken cancel = default
    ) =>
        await database.ListAsync(
            ReadPlace.With(year, @object, grade, underReview, path, after, count),
            ReadRating,
            cancel
        );

    /// <summary>Returns all ratings that were decided in these organisations, by path.</summary>
    public async Task<ILookup<string, StoredRating>> ListAsync(
        int year,
        IReadOnlyCollection<string> paths,
        string @object,
        string? grade,
        bool underReview,
        CancellationToken cancel = default
    )
    {
        var ratings = new List<(string Path, StoredRating Rating)>();
        var queries = ReadPlaces.BuildQueries(
            paths,
            row => ratings.Add((row.Text(8), ReadRating(row))),
            year,
            @object,
            grade,
            underReview
        );
        await database.ReadAllAsync(queries, cancel);
        return ratings.OrderBy(rating => rating.Rating.Id).ToLookup(rating => rating.Path, rating => rating.Rating);
    }

    private static StoredRating ReadRating(Row row)
    {
        using var data = JsonDocument.Parse(row.Text(6));
        return new(
            row.Long(0),
            row.PersonOrNull(1),
            row.OrganisationOrNull(2) ?? UnitPaths.LastOrNull(row.Text(8))!.Value,
            row.Text(3),
            row.Text(4),
            row.Text(5),
            Value.GetValue(data.RootElement, "points").Number,
            Value.GetValue(data.RootElement, "decisionNo").Print() is { Length: > 0 } number ? number : null,
            Value.GetValue(data.RootElement, "decisionDate").Day,
            !row.IsNull(7)
        );
    }

    /// <summary>
    /// Returns the ratings below a unit that were given within a group of similar posts. A raised rating comes from a review after the list
    /// was decided.
    /// </summary>
    public async Task<List<(string Group, string Grade, bool IsRaised)>> ListByGroupAsync(
        int year,
        string @object,
        string path,
        CancellationToken cancel = default
    )
    {
        var rated = new List<(string, string, bool)>();
        await database.ReadAsync(cancel, new Query(ReadGroups.With(year, @object, path, UnitPaths.EndOf(path)), row =>
            {
                using var data = JsonDocument.Parse(row.Text(1));
                if (Value.GetValue(data.RootElement, "group").Print() is { Length: > 0 } group)
                    rated.Add((group, row.Text(0), Value.GetValue(data.RootElement, "how").Print() == "review"));
            }));
        return rated;
    }

    /// <summary>Returns all rated years of these people, and the last year in which each got an award for consecutive years.</summary>
    public async Task<Dictionary<PersonId, (List<RatedYear> Years, int? LastAward)>> YearsAsync(
        IEnumerable<PersonId> persons,
        CancellationToken cancel = default
    )
    {
        PersonId[] ids = [.. persons.Distinct()];
        var years = new List<(PersonId Person, long Id, RatedYear Year)>();
        var awards = new Dictionary<PersonId, int>();
        Query[] queries = [.. ReadYears.BuildQueries(ids, row =>
            {
                using var data = JsonDocument.Parse(row.Text(3));
                years.Add(
                    (
                        row.Person(0),
                        row.Long(5),
                        new(
                            row.Int(1),
                            Value.GetValue(data.RootElement, "notRated").IsEmpty ? row.TextOrNull(2) : null,
                            !row.IsNull(4)
                        )
                    )
                );
            }), .. ReadAwards.BuildQueries(ids, row =>
            {
                using var data = JsonDocument.Parse(row.Text(2));
                if (Value.GetValue(data.RootElement, "kind").Print() == "five-years")
                    awards[row.Person(0)] = Math.Max(row.Int(1), awards.GetValueOrDefault(row.Person(0)));
            })];
        await database.ReadAllAsync(queries, cancel);
        var rated = years
            .OrderBy(year => year.Year.Year)
            .ThenBy(year => year.Id)
            .ToLookup(year => year.Person, year => year.Year);
        return ids.ToDictionary(
            person => person,
            person => (rated[person].ToList(), awards.TryGetValue(person, out var last) ? last : (int?)null)
        );
    }

    /// <summary>Returns every rating row of a person, the latest year first. Within a year the rows are in writing order.</summary>
    public async Task<List<RatingHistoryRow>> ListForPersonAsync(PersonId person, CancellationToken cancel = default) =>
        await database.ListAsync(ReadPerson.With(person), HistoryRowOf, cancel);

    private static RatingHistoryRow HistoryRowOf(Row row)
    {
        using var data = JsonDocument.Parse(row.Text(3));
        string? TextAt(string name) =>
            Value.GetValue(data.RootElement, name).Print() is { Length: > 0 } word ? word : null;
        return new(
            row.Int(0),
            row.Text(1),
            row.Text(2),
            TextAt("grade") is null,
            TextAt("self"),
            TextAt("cell"),
            TextAt("how"),
            Value.GetValue(data.RootElement, "points").Number,
            TextAt("decisionNo"),
            Value.GetValue(data.RootElement, "decisionDate").Day,
            row.TextOrNull(4),
            row.Instant(5).Day,
            row.Text(6)
        );
    }
}
