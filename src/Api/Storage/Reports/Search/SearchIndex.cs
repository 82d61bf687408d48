using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>Asks for the texts of one kind that have all these words.</summary>
public sealed record IndexQuery(TextKind Kind, string Words)
{
    /// <summary>False: in a name or title, each word need only begin a word.</summary>
    public bool AreWhole { get; init; }

    /// <summary>Null: any.</summary>
    public OrganisationId[]? Organisations { get; init; }

    public DateOnly? From { get; init; }

    public DateOnly? To { get; init; }
}

/// <summary>Reads the full-text index: FTS5 in SQLite, and GIN in PostgreSQL. Both return the newest rows that match.</summary>
internal static class SearchIndex
{
    private const string Vector = "array_to_tsvector(string_to_array(terms, ' '))";

    private const int MaxCandidates = 100;

    /// <summary>Up to this many organisations are asked for as terms. More are compared row by row.</summary>
    private const int MaxPlaceTerms = 200;

    private const string InTime = "($3:day is null or day >= $3) and ($4:day is null or day <= $4)";
    private const string AtPlaces =
        "($2:text is null or organisation in (select json_array_elements_text($2::json)::int))";

    private static readonly int[] RecentRowLimits = [250, 10_000];

    private static readonly Statement InSqlite = new(
        $"""
        select case_id, person from search_terms cross join search_texts on id = search_terms.rowid
        where search_terms match $1:text and ($2:text is null or organisation in (select value from json_each($2))) and {InTime}
        order by search_terms.rowid desc limit $5:int
        """
    );

    private static readonly Statement InPostgres = new(
        $"""
        select case_id, person from search_texts where {Vector} @@ cast($1:text as tsquery) and {AtPlaces} and {InTime}
        order by id desc limit $5:int
        """
    );

    private static readonly Statement AmongNewest = new(
        $"""
        select case_id, person from (select * from search_texts where kind = $6:int order by id desc limit $7:int) newest
        where ' ' || terms || ' ' like all ((select string_to_array($1:text, ','))::text[]) and {AtPlaces} and {InTime}
        order by id desc limit $5:int
        """
    );

    /// <summary>What waits for the indexer. Null if the backlog is large.</summary>
    public static async Task<IndexKey[]?> FewWaitingAsync(IDatabase database) =>
        await SearchQueue.FirstBlockAsync(database) is { Count: < SearchQueue.BlockSize } waiting
            ? [.. waiting.Values]
            : null;

    /// <summary>
    /// The hits, and whatever waits for the indexer. The caller compares their words, so a new name is found at once.
    /// Null if the index is far behind: the caller must then compare all rows.
    /// </summary>
    public static async Task<IndexKey[]?> CandidatesAsync(IDatabase database, IndexQuery query) =>
        await FewWaitingAsync(database) is { } waiting
            ? [.. waiting, .. await FindAsync(database, query, MaxCandidates)]
            : null;

    public static async Task<List<IndexKey>> FindAsync(IDatabase database, IndexQuery query, int maxResults)
    {
        var terms = new SearchTerms(database.Cipher, query.Kind);
        var ofName = SearchPatterns
            .WordsOf(query.Words)
            .Select(word => query.AreWhole ? terms.WholeWordTerm(word) : terms.PrefixTerm(word));
        string[] words = [.. terms.UsesPrefixes ? ofName : terms.OfText(query.Words)];
        if (words.Length == 0 || query.Organisations is [])
            return [];
        string[] places =
            !terms.UsesPrefixes && query.Organisations is { Length: <= MaxPlaceTerms } few
                ? [.. few.Select(terms.OrganisationTerm)]
                : [];
        var organisations = query.Organisations is { } some ? $"[{string.Join(',', some)}]" : null;
        object?[] filters = [organisations, query.From, query.To, maxResults];

        if (database is SqliteStore)
            return await database.ListAsync(
                InSqlite.With([BuildMatchExpression(" AND ", " OR "), .. filters]),
                IndexKey.Read
            );

        // GIN has no order, so it would read every row of a common word. So the newest rows are scanned first: they
        // have enough matches for such a word.
        var patterns = string.Join(',', words.Select(word => $"% {word} %"));
        foreach (var rowLimit in places.Length == 0 ? RecentRowLimits : [])
        {
            var found = await database.ListAsync(
                AmongNewest.With([patterns, .. filters, (int)query.Kind, rowLimit]),
                IndexKey.Read
            );
            if (found.Count == maxResults)
                return found;
            var expectedInMostRows = found.Count * RecentRowLimits[^1] / rowLimit;
            if (expectedInMostRows < maxResults)
                break;
        }
        return await database.ListAsync(
            InPostgres.With([BuildMatchExpression(" & ", " | "), .. filters]),
            IndexKey.Read
        );

        string BuildMatchExpression(string and, string or) =>
            string.Join(and, places.Length == 0 ? words : words.Append($"({string.Join(or, places)})"));
    }
}
