using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Query;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>Limits cases to those that a reader may see. Every EF Core query that lists cases begins here.</summary>
internal static class AccessFilter
{
    public static IQueryable<CaseRow> CasesVisibleTo(this ProceduresDb db, ReadScope scope)
    {
        var cases = db.Set<CaseRow>();
        if (scope.IsSystem)
            return cases;
        var casesWithWork = AssignmentsGivingAccess(db, scope).Select(row => row.CaseId);
        var grantedCases = GrantedExplicitly(db, scope);
        // no path filter for a reader who sees the whole province, so lists are read in their own order and stop at the page's end
        var inUnits = scope.SeesEverywhere ? _ => true : WithinAny<CaseRow>(scope.UnitPaths, row => row.UnitPath);
        Expression<Func<CaseRow, bool>> notSecret = row => row.Class < NeedToKnow.LowestRestrictedClass;
        if (db is PostgresDb && !scope.SeesEverywhere)
        {
            // PostgreSQL answers "in my units, or I have access" by reading every case. Each half of a union has its
            // index.
            var ofUnits = Both(notSecret, inUnits);
            var accessibleCases = scope.HidesRestricted ? casesWithWork : casesWithWork.Concat(grantedCases);
            var others = cases.Where(Not(ofUnits)).Where(row => accessibleCases.Contains(row.Id));
            return cases.Where(ofUnits).Concat(scope.HidesRestricted ? others.Where(notSecret) : others);
        }
        if (scope.HidesRestricted)
            return cases.Where(notSecret).Where(Either(inUnits, row => casesWithWork.Contains(row.Id)));
        Expression<Func<CaseRow, bool>> hasAccess = row =>
            casesWithWork.Contains(row.Id) || grantedCases.Contains(row.Id);
        return cases.Where(Either(Both(notSecret, inUnits), hasAccess));
    }

    /// <summary>Does for EF Core what <see cref="CaseRows.NotMistaken"/> does in SQL.</summary>
    public static IQueryable<CaseRow> NotMistaken(this IQueryable<CaseRow> cases) =>
        cases.Where(row => row.Outcome != CaseEnds.Discarded && row.Outcome != ClosingReasons.OpenedByMistake);

    /// <summary>
    /// Returns the cases to which the person has access: those in which they have or had work, and those whose access
    /// list currently includes them.
    /// </summary>
    public static IQueryable<CaseId> CasesWithAccess(ProceduresDb db, ReadScope scope) =>
        scope.HidesRestricted
            ? AssignmentsGivingAccess(db, scope)
                .Select(row => row.CaseId)
                .Where(id => db.Set<CaseRow>().Any(row => row.Id == id && row.Class < NeedToKnow.LowestRestrictedClass))
            : AssignmentsGivingAccess(db, scope).Select(row => row.CaseId).Concat(GrantedExplicitly(db, scope));

    /// <summary>Returns the cases that the person may see because their access lists include that person.</summary>
    private static IQueryable<CaseId> GrantedExplicitly(ProceduresDb db, ReadScope scope)
    {
        var person = scope.Person;
        var now = scope.Now;
        var inspectionUnits = scope.InspectionUnits.ToArray();
        var boardUnits = scope.BoardUnits.ToArray();
        var alias = db.Cipher.AliasOf(person);
        var unitsByPost = inspectionUnits.Union(boardUnits).ToArray();
        // a commission's post gives no access to a case in which its holder is involved
        var rows =
            unitsByPost.Length == 0
                ? db.Circle.Where(row => row.Person == person)
                : db.Circle.Where(row =>
                    row.Person == person
                    || (
                        row.Person == null
                        && unitsByPost.Contains(row.Organisation)
                        && (
                            row.Part == AccessGrant.Keeps
                                ? boardUnits.Contains(row.Organisation)
                                : inspectionUnits.Contains(row.Organisation)
                        )
                        && !db.Circle.Any(grant =>
                            grant.CaseId == row.CaseId
                            && (grant.Person == person || grant.Person == alias)
                            && grant.Part == AccessGrant.Involved
                        )
                    )
                );
        rows = rows.Where(row =>
            row.Part != AccessGrant.Involved && row.Since <= now && (row.Until == null || row.Until > now)
        );
        foreach (var (role, organisation) in scope.LostPosts)
            rows = rows.Where(row => row.Person == null || row.Role != role || row.Organisation != organisation);
        return rows.Select(row => row.CaseId);
    }

    private static IQueryable<WorkItemAssigneeRow> AssignmentsGivingAccess(ProceduresDb db, ReadScope scope)
    {
        var rows = db.WorkItemAssignees.Where(row => row.Person == scope.Person);
        foreach (var (role, organisation) in scope.LostPosts)
            rows = rows.Where(row =>
                row.How == WorkItemAssigneeRow.ByName || row.Role != role || row.Organisation != organisation
            );
        return rows;
    }

    /// <summary>Returns the cases in which the person may see the secret steps.</summary>
    public static IQueryable<CaseId> CasesWithRestrictedAccess(ProceduresDb db, ReadScope scope) =>
        scope.HidesRestricted
            ? db.Set<CaseRow>().Where(_ => false).Select(row => row.Id)
            : AssignmentsGivingAccess(db, scope)
                .Join(
                    db.WorkItems,
                    row => new { row.CaseId, row.Item },
                    item => new { item.CaseId, item.Item },
                    (row, item) => item
                )
                .Where(item => item.Class >= NeedToKnow.LowestRestrictedClass)
                .Select(item => item.CaseId)
                .Concat(GrantedExplicitly(db, scope));

    /// <summary>Matches the rows of units at or below any of these paths. It uses the column's sort order.</summary>
    public static Expression<Func<T, bool>> WithinAny<T>(IEnumerable<string> paths, Expression<Func<T, string>> column)
    {
        Expression<Func<T, bool>>? any = null;
        foreach (var path in paths)
        {
            var within = Within(path, column);
            any = any is null ? within : Either(any, within);
        }
        return any ?? (_ => false);
    }

    /// <summary>
    /// Matches the rows at or below a path. A path ends in "/", so they sort between the path and the same text ending in "0", the next
    /// character.
    /// </summary>
    public static Expression<Func<T, bool>> Within<T>(string path, Expression<Func<T, string>> column)
    {
        // do not use the path index for the whole province: it would be read from end to end
        if (path == OrganisationDirectory.Everywhere)
            return _ => true;
        var first = path;
        var end = UnitPaths.EndOf(path);
#pragma warning disable CA1309 // becomes SQL, where the column's collation compares byte by byte
        Expression<Func<string, bool>> range = text =>
            string.Compare(text, first) >= 0 && string.Compare(text, end) < 0;
#pragma warning restore CA1309
        return Filter(column, range);
    }

    public static IQueryable<T> Matching<T>(this IQueryable<T> rows, string? query, Expression<Func<T, string>> column)
    {
        foreach (var pattern in SearchPatterns.Create(query))
        {
            // SQLite examines the escape character again for every row
            Expression<Func<string, bool>> matches = pattern.Contains('\\', StringComparison.Ordinal)
                ? text => EF.Functions.Like(text, pattern, "\\")
                : text => EF.Functions.Like(text, pattern);
            rows = rows.Where(Filter(column, matches));
        }
        return rows;
    }

    /// <summary>Rows in which each word of the query is a word of the column, or begins one.</summary>
    public static IQueryable<T> WithWords<T>(
        this IQueryable<T> rows,
        string? query,
        Expression<Func<T, string>> column,
        bool whole
    )
    {
        // the plain patterns are cheaper, so they drop most rows first
        rows = rows.Matching(query, column);
        foreach (var pattern in SearchPatterns.OfWords(query, whole))
            rows = rows.Where(Filter(column, text => EF.Functions.Like(" " + text + " ", pattern, "\\")));
        return rows;
    }

    private static Expression<Func<T, bool>> Filter<T>(
        Expression<Func<T, string>> column,
        Expression<Func<string, bool>> test
    ) => Expression.Lambda<Func<T, bool>>(BodyWith(test, column.Body), column.Parameters);

    private static Expression<Func<T, bool>> Either<T>(Expression<Func<T, bool>> a, Expression<Func<T, bool>> b) =>
        Expression.Lambda<Func<T, bool>>(Expression.OrElse(a.Body, BodyWith(b, a.Parameters[0])), a.Parameters);

    private static Expression<Func<T, bool>> Both<T>(Expression<Func<T, bool>> a, Expression<Func<T, bool>> b) =>
        Expression.Lambda<Func<T, bool>>(Expression.AndAlso(a.Body, BodyWith(b, a.Parameters[0])), a.Parameters);

    private static Expression<Func<T, bool>> Not<T>(Expression<Func<T, bool>> test) =>
        Expression.Lambda<Func<T, bool>>(Expression.Not(test.Body), test.Parameters);

    /// <summary>Returns the body of a lambda, with the argument in place of its parameter.</summary>
    private static Expression BodyWith(LambdaExpression lambda, Expression argument) =>
        ReplacingExpressionVisitor.Replace(lambda.Parameters[0], argument, lambda.Body);
}
