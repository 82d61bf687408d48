using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// Compares the search index with the cases and the register. Cases and people that are still queued for the indexer
/// may differ.
/// </summary>
internal sealed class IndexVerification(IDatabase database)
{
    public const string Advice = "run \"reindex\" to fix it";

    private const int BlockSize = 5_000;

    private static readonly Statement ReadPersons = new(
        $"select {IndexedText.PersonColumns} from persons where id > $1:int order by id limit $2:int"
    );
    private static readonly Statement ReadRows = new(
        $"select {IndexRow.Columns} from search_texts where person between $1:int and $2:int"
    );
    private static readonly Statement IsQueued = new(
        "select 1 from search_queue where case_id = $1:case or person = $2:int limit 1"
    );
    private static readonly Statement CountMissingInSqlite = new(
        $"select (select count(*) from search_texts) - count(*) from search_terms where search_terms match '{IndexedText.CommonTerm}'"
    );

    /// <summary>
    /// The keys that were in the indexer's queue when the verification began. Null if indexing has not started.
    /// </summary>
    private HashSet<IndexKey>? queuedAtStart;

    public async Task BeginAsync(CancellationToken cancel) =>
        queuedAtStart = (await SearchQueue.AllAsync(database, cancel))?.Values.ToHashSet();

    public async Task<bool> AgreesAsync(CaseAsStored stored, CaseState state, DefinitionCatalogue definitions)
    {
        var key = new IndexKey(stored.Id, Person: null);
        if (queuedAtStart?.Contains(key) != false || stored.AlteredPapers.Count > 0)
            return true;
        var passages = new CaseTexts(state, stored.History, definitions).Read(stored.IntactPapers);
        IndexedText[] expected = [.. IndexedText.ListForCase(state, passages)];
        return IndexedText.AreStored(expected, stored.Indexed, database.Cipher) || await IsQueuedAsync(key);
    }

    /// <summary>The faults that belong to no case.</summary>
    public async Task<List<string>> OtherFaultsAsync(CancellationToken cancel)
    {
        var faults = new List<string>();
        if (queuedAtStart is null)
            return faults;
        var people = await ReadPeopleAsync(after: int.MinValue, BlockSize, cancel);
        for (; people.Count > 0; people = await ReadPeopleAsync(people[^1].Id.Value, BlockSize, cancel))
        {
            foreach (var (id, _) in people.Where(person => !person.Agrees))
            {
                // the indexer may have done its work between the two reads
                if (
                    !await IsQueuedAsync(new(Case: null, id))
                    && await ReadPeopleAsync(id.Value - 1, 1, cancel) is [{ Agrees: false }, ..]
                )
                    faults.Add($"the search index is incorrect for person {id}; {Advice}");
            }
        }
        // PostgreSQL maintains its index automatically, while SQLite's depends on our triggers
        if (
            database is SqliteStore
            && await database.SingleAsync(CountMissingInSqlite.With(), row => row.Long(0), cancel) != 0
        )
            faults.Add($"the search index is missing rows; {Advice}");
        return faults;
    }

    private async Task<List<(PersonId Id, bool Agrees)>> ReadPeopleAsync(int after, int count, CancellationToken cancel)
    {
        var people = await database.ListAsync(
            ReadPersons.With(after, count),
            row => (Id: row.Person(0), Texts: IndexedText.ListForPerson(row)),
            cancel
        );
        if (people.Count == 0)
            return [];
        var rows = await database.ListAsync(ReadRows.With(people[0].Id, people[^1].Id), IndexRow.Read, cancel);
        var rowsOf = rows.ToLookup(row => row.Head.Owner);
        return
        [
            .. from person in people
            let key = new IndexKey(Case: null, person.Id)
            select (
                person.Id,
                queuedAtStart!.Contains(key) || IndexedText.AreStored(person.Texts, rowsOf[key], database.Cipher)
            ),
        ];
    }

    private Task<bool> IsQueuedAsync(IndexKey key) => database.AnyAsync(IsQueued.With(key.Case, key.Person));
}
