using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>Processes the <see cref="SearchQueue"/>, one block in each commit. It may be stopped at any point. Hosts take turns.</summary>
[Singleton]
public sealed class SearchIndexer(IDatabase database, CaseTextStore texts, NamedLocks locks, Quarantine quarantine)
{
    private const string LockName = "search index";

    private static readonly ManyStatement ReadPersons = new(
        $"select {IndexedText.PersonColumns} from persons where id in ($keys:int) order by id"
    );
    private static readonly ManyStatement ReadOfPersons = new(
        $"select {IndexRow.Columns} from search_texts where person in ($keys:int)"
    );
    private static readonly ManyStatement ReadOfCases = new(
        $"select {IndexRow.Columns} from search_texts where case_id in ($keys:case)"
    );
    private static readonly Statement Remove = new("delete from search_texts where kind = $1:int and id = $2:long");

    public async Task CatchUpAsync(CancellationToken cancel = default)
    {
        if (await quarantine.KeysDueForRetryAsync(WorkKind.Search, cancel) is [_, ..] failedBefore)
            await database.WriteAsync(
                [.. failedBefore.Select(key => StepStatements.QueueForSearch.With(new CaseId(Guid.Parse(key))))],
                cancel
            );
        if (await SearchQueue.FirstBlockAsync(database, cancel) is { Count: 0 })
            return;
        for (var blocks = 1; await locks.WithLockAsync(LockName, () => IndexBlockAsync(cancel)); blocks++)
        {
            cancel.ThrowIfCancellationRequested();
            // a query plan that was made while the table was small would scan the whole table now that it has grown
            if (blocks >= 4 && int.IsPow2(blocks))
                await database.UpdateStaleStatisticsAsync(cancel);
        }
    }

    /// <summary>Throws the index away. The next run builds it again.</summary>
    public Task ClearAsync() =>
        locks.WithLockAsync(LockName, () => database.WriteAsync(SearchQueue.BuildClearCalls(database)));

    /// <returns>whether more may be waiting</returns>
    private async Task<bool> IndexBlockAsync(CancellationToken cancel)
    {
        if (await SearchQueue.FirstBlockAsync(database, cancel) is not { } waiting)
        {
            await database.WriteAsync(SearchQueue.BuildRestartCalls(database), cancel);
            return true;
        }
        if (waiting.Count == 0)
            return false;

        CaseId[] cases = [.. waiting.Values.Select(key => key.Case).OfType<CaseId>().Distinct()];
        PersonId[] people = [.. waiting.Values.Select(key => key.Person).OfType<PersonId>()];
        var wanted = await TextsOfAsync(cases, cancel);
        var stored = new List<IndexRow>();
        await database.ReadAsync(
            cancel,
            [
                .. ReadPersons.BuildQueries(people, row => wanted.AddRange(IndexedText.ListForPerson(row))),
                .. ReadOfPersons.BuildQueries(people, row => stored.Add(IndexRow.Read(row))),
                .. ReadOfCases.BuildQueries(cases, row => stored.Add(IndexRow.Read(row))),
            ]
        );
        await database.WriteAsync(
            [.. BuildReplaceCalls(stored, wanted), .. SearchQueue.BuildRemoveCalls(waiting.Keys)],
            cancel
        );
        return waiting.Count == SearchQueue.BlockSize;
    }

    /// <summary>A row whose text has not changed stays.</summary>
    private IEnumerable<Call> BuildReplaceCalls(List<IndexRow> stored, List<IndexedText> wanted)
    {
        var unchanged = wanted
            .Join(stored, text => text.Head, row => row.Head, (text, row) => (Text: text, Row: row))
            .Where(pair => pair.Text.MatchesRow(pair.Row, database.Cipher))
            .ToArray();
        var removing = stored
            .Except(unchanged.Select(pair => pair.Row))
            .Select(row => Remove.With((int)row.Head.Kind, row.Id));
        var adding = wanted
            .Except(unchanged.Select(pair => pair.Text))
            .Select(text => text.BuildInsertCall(database.Cipher));
        return removing.Concat(JoinedCalls.Join(adding));
    }

    /// <summary>A case that is set aside gets no rows.</summary>
    private async Task<List<IndexedText>> TextsOfAsync(CaseId[] cases, CancellationToken cancel)
    {
        var wanted = new List<IndexedText>();
        var reading = new Batches<CaseId>(WorkKind.Search, id => $"{id}", ReadAsync) { Size = SearchQueue.BlockSize };
        await quarantine.RunAsync(reading, cases, cancel);
        return wanted;

        async Task ReadAsync(CaseId[] batch)
        {
            var found = await texts.ReadAsync(batch, withPapers: true, cancel);
            IndexedText[] ofBatch =
            [
                .. found.SelectMany(@case => IndexedText.ListForCase(@case.State, @case.Passages)),
            ];
            wanted.AddRange(ofBatch);
        }
    }
}
