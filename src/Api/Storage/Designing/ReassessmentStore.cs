using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Designing;

/// <summary>A case that other rule values judge differently, as far as its reader may know.</summary>
public sealed record ReassessedCase(FoundCase Case, ImmutableArray<Reassessed> Findings);

/// <summary>Reads the histories of cases, to judge them again. It writes nothing but the log of access to restricted cases.</summary>
[Singleton]
public sealed class ReassessmentStore(IDatabase database, CaseStore cases)
{
    private const int BlockSize = 200;

    /// <summary>The reader's cases of some procedures that were not yet closed on a day, the newest first.</summary>
    public async Task<IReadOnlyList<CaseId>> CandidatesAsync(
        ReadScope scope,
        string[] procedures,
        DateOnly from,
        CancellationToken cancel
    )
    {
        var since = Instant.StartOf(from);
        await using var db = database.Open();
        return await db.CasesVisibleTo(scope)
            .Where(row => procedures.Contains(row.Procedure) && (row.ClosedAt == null || row.ClosedAt >= since))
            .OrderByDescending(row => row.OpenedAt)
            .ThenByDescending(row => row.Number)
            .Select(row => row.Id)
            .ToListAsync(cancel);
    }

    /// <param name="referenceData">holds the rule values to judge by</param>
    public async IAsyncEnumerable<ReassessedCase> JudgeAsync(
        ReadScope scope,
        IEnumerable<CaseId> candidates,
        ReferenceData referenceData,
        IReadOnlySet<string> rules,
        DateOnly today,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var reassessment = new Reassessment(referenceData.Rules, rules, referenceData.Province);
        foreach (var block in candidates.Chunk(BlockSize))
        {
            var histories = block.ToDictionary(id => id, _ => new List<CaseEntry>());
            var queries = StoredCases.ReadHistories.BuildQueries(block, row =>
                histories[row.Case(row.LastColumn)].Add(Entries.Read(row))
            );
            await database.ReadAllAsync(queries, cancel);
            foreach (var id in block)
            {
                if (
                    histories[id] is []
                    || StoredCases.Fold(histories[id]) is not { } whole
                    || Judge(whole, histories[id]).IsEmpty
                )
                    continue;
                // judge again on what this reader sees, because the finding may be in a step that is hidden from them
                if (
                    await cases.FindAsync(scope, id, cancel) is { } found
                    && Judge(found.State, found.Entries) is [_, ..] findings
                )
                    yield return new(found, findings);
            }
        }

        ImmutableArray<Reassessed> Judge(CaseState state, IEnumerable<CaseEntry> history) =>
            referenceData.Definitions.Find(state.DefinitionVersion) is { } definition
                ? reassessment.Reassess(state, history, definition, referenceData.CalendarOf(state.Organisation, today))
                : [];
    }
}
