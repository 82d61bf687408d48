using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports.Search;

public sealed record CaseWithTexts(CaseState State, CasePassage[] Passages);

/// <summary>Finds and reads the <see cref="CaseTexts"/> of cases. The caller checks access.</summary>
[Singleton]
public sealed class CaseTextStore(IDatabase database, ReferenceDataCache referenceData)
{
    private static readonly ManyStatement ReadPapers = new(
        $"select {FrozenPaperStore.Columns} from frozen_papers where case_id in ($keys:case) and is_open and listed = 0"
    );

    /// <summary>The cases that have all the words. The one whose text has changed last comes first.</summary>
    public async Task<CaseId[]> FindAsync(IndexQuery query, int maxResults) =>
        [.. (await SearchIndex.FindAsync(database, query, maxResults)).Select(key => key.Case!.Value)];

    /// <summary>Whether the index still lacks many texts, as after an upgrade.</summary>
    public async Task<bool> IsBehindAsync() => await SearchIndex.FewWaitingAsync(database) is null;

    /// <summary>A case whose history was destroyed is left out.</summary>
    public async Task<List<CaseWithTexts>> ReadAsync(CaseId[] ids, bool withPapers, CancellationToken cancel = default)
    {
        if (ids.Length == 0)
            return [];
        var histories = ids.ToDictionary(id => id, _ => new List<CaseEntry>());
        var papers = new List<FrozenPaper>();
        var readingHistories = StoredCases.ReadHistories.BuildQueries(ids, row =>
            histories[row.Case(row.LastColumn)].Add(Entries.Read(row))
        );
        var readingPapers = ReadPapers.BuildQueries(withPapers ? ids : [], row =>
            papers.Add(FrozenPaperStore.Read(row))
        );
        await database.ReadAsync(cancel, [.. readingHistories, .. readingPapers]);
        // another host may have published the version of one of these cases
        var definitions = (await referenceData.RefreshAsync(cancel)).Definitions;
        var papersOf = papers.ToLookup(paper => paper.Case);
        var found = new List<CaseWithTexts>();
        foreach (var id in ids.Where(id => histories[id].Count > 0))
        {
            if (StoredCases.Fold(histories[id]) is not { } state)
                continue;
            var passages = new CaseTexts(state, histories[id], definitions).Read(papersOf[id]);
            // use the id of the stored rows, because the entries may have been copied from another case
            found.Add(new(state with { Id = id }, passages));
        }
        return found;
    }
}
