using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>The cases of one person or of a few organisations, newest first, as far as the reader may know them.</summary>
[Singleton]
public sealed class SubjectCaseStore(IDatabase database, CaseStore cases)
{
    public Task<CaseState[]> AboutAsync(ReadScope scope, PersonId person) =>
        ReadAsync(scope, CaseFilters.About(person, database.Cipher));

    /// <param name="paths">the paths of the organisations themselves; cases further below are left out</param>
    public Task<CaseState[]> ListAsync(ReadScope scope, string[] paths, string[] procedures, DateOnly since)
    {
        var first = Instant.StartOf(since);
        return ReadAsync(scope, row =>
            paths.Contains(row.UnitPath)
            && row.OpenedAt >= first
            && procedures.Contains(row.Procedure)
            && row.Outcome != CaseEnds.Discarded
            && row.Outcome != ClosingReasons.OpenedByMistake
        );
    }

    private async Task<CaseState[]> ReadAsync(ReadScope scope, Expression<Func<CaseRow, bool>> filter)
    {
        CaseId[] ids;
        await using (var db = database.Open())
            ids = await db.CasesVisibleTo(scope).Where(filter).Select(row => row.Id).ToArrayAsync();
        var states = await cases.StatesAsync(scope, ids);
        return
        [
            .. states
                .Values.OrderByDescending(state => state.OpenedAt)
                .ThenByDescending(state => state.Number, StringComparer.Ordinal),
        ];
    }
}
