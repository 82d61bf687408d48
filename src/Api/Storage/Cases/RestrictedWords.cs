using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Cases;

/// <summary>
/// The search index has no words of restricted cases, and with Database:Key SQL cannot read them.
/// A reader has access to few of these cases, so they are searched in memory.
/// </summary>
internal static class RestrictedWords
{
    /// <summary>Keeps the cases whose number, title or subject has every word of the query.</summary>
    public static Task<IQueryable<CaseRow>> MatchingAsync(
        this IQueryable<CaseRow> rows,
        ProceduresDb db,
        ReadScope scope,
        string? query
    ) =>
        rows.AddRestrictedMatchesAsync(db, scope, query, rows.Matching(query, row => row.Search), words =>
            SearchPatterns.Match(query, words)
        );

    /// <summary>Keeps the cases in which every word of the query begins a word.</summary>
    public static Task<IQueryable<CaseRow>> WithWordPrefixesAsync(
        this IQueryable<CaseRow> rows,
        ProceduresDb db,
        ReadScope scope,
        string? query,
        bool isOfWholeProvince
    ) =>
        rows.AddRestrictedMatchesAsync(db, scope, query, rows.WithWordPrefixes(query, db, isOfWholeProvince), words =>
            SearchPatterns.MatchBeginnings(query, words)
        );

    /// <summary>
    /// Keeps the cases in which every word of the query begins a word. The search index has already narrowed down the
    /// ordinary cases.
    /// </summary>
    public static async Task<IQueryable<CaseRow>> WithWordPrefixesAmongAsync(
        this IQueryable<CaseRow> rows,
        ProceduresDb db,
        ReadScope scope,
        string? query,
        CaseId[] indexed
    )
    {
        var candidates = db.CasesVisibleTo(ReadScope.ForSystem)
            .Where(row => indexed.Contains(row.Id) && row.Period == null);
        CaseId[] found =
        [
            .. indexed.Length == 0 ? [] : await MatchingIdsAsync(candidates, db, Matches),
            .. await MatchingIdsAsync(AccessibleRestrictedCases(db, scope), db, Matches),
        ];
        return rows.Where(row => found.Contains(row.Id));

        bool Matches(string words) => SearchPatterns.MatchBeginnings(query, words);
    }

    /// <param name="foundBySql">those of the rows whose stored words match</param>
    private static async Task<IQueryable<CaseRow>> AddRestrictedMatchesAsync(
        this IQueryable<CaseRow> rows,
        ProceduresDb db,
        ReadScope scope,
        string? query,
        IQueryable<CaseRow> foundBySql,
        Func<string, bool> matches
    )
    {
        if (!db.Cipher.IsOn || !SearchPatterns.Create(query).Any())
            return foundBySql;
        // an encrypted text may contain a short word by chance
        var ordinary = foundBySql.Where(row => !EF.Functions.Like(row.Search, DataCipher.TextMark + "%"));
        var found = await MatchingIdsAsync(AccessibleRestrictedCases(db, scope), db, matches);
        return found.Length == 0 ? ordinary : ordinary.Concat(rows.Where(row => found.Contains(row.Id)));
    }

    private static IQueryable<CaseRow> AccessibleRestrictedCases(ProceduresDb db, ReadScope scope)
    {
        var restricted = db.CasesVisibleTo(ReadScope.ForSystem)
            .Where(row => row.Class >= NeedToKnow.LowestRestrictedClass);
        if (scope.IsSystem)
            return restricted;
        var accessible = AccessFilter.CasesWithAccess(db, scope);
        return restricted.Where(row => accessible.Contains(row.Id));
    }

    private static async Task<CaseId[]> MatchingIdsAsync(
        IQueryable<CaseRow> cases,
        ProceduresDb db,
        Func<string, bool> matches
    )
    {
        var rows = await cases.Select(row => new { row.Id, row.Search }).ToListAsync();
        return [.. rows.Where(row => matches(db.Cipher.Decrypt(row.Search))).Select(row => row.Id)];
    }
}
