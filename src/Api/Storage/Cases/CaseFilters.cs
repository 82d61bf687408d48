using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>Conditions on cases, written so that both databases choose the right index.</summary>
internal static class CaseFilters
{
    private static readonly CaseStatus[] Statuses = Enum.GetValues<CaseStatus>();

    /// <summary>Drops no row. It lets SQLite read the newest cases of each status from an index, not sort them all.</summary>
    public static IQueryable<CaseRow> InAnyStatus(this IQueryable<CaseRow> rows, bool isOfWholeProvince) =>
        isOfWholeProvince ? rows.Where(row => Statuses.Contains(row.Status)) : rows;

    public static IQueryable<CaseRow> Newest(this IQueryable<CaseRow> rows, int count) =>
        rows.OrderByDescending(row => row.OpenedAt).ThenByDescending(row => row.Number).Take(count);

    /// <summary>Does for PostgreSQL what <see cref="InAnyStatus"/> does for SQLite.</summary>
    public static IQueryable<CaseRow> NewestOfEachStatus(this IQueryable<CaseRow> rows, int count) =>
        Statuses.Select(status => rows.NewestIn(status, count)).Aggregate(Queryable.Concat);

    /// <summary>
    /// The status is written as a range on purpose. With "equals", PostgreSQL may use the index of opening days
    /// instead. It then scans every newer case of all other procedures.
    /// </summary>
    private static IQueryable<CaseRow> NewestIn(this IQueryable<CaseRow> rows, CaseStatus status, int count) =>
        rows.Where(row => row.Status >= EF.Constant(status) && row.Status <= EF.Constant(status))
            .OrderByDescending(row => row.Status)
            .ThenByDescending(row => row.OpenedAt)
            .ThenByDescending(row => row.Number)
            .Take(count);

    public static IQueryable<CaseRow> OpenedWithin(this IQueryable<CaseRow> rows, DateOnly? first, DateOnly? last)
    {
        if (first is not null)
        {
            var start = Instant.StartOf(first.Value);
            rows = rows.Where(row => row.OpenedAt >= start);
        }
        if (last is not null)
        {
            var end = ReadScope.EndOf(last.Value);
            rows = rows.Where(row => row.OpenedAt <= end);
        }
        return rows;
    }

    /// <summary>Applies the search, except for its words: see <see cref="RestrictedWords"/>.</summary>
    public static IQueryable<CaseRow> MatchingSearch(
        this IQueryable<CaseRow> rows,
        CaseSearch search,
        ProceduresDb db,
        bool isOfWholeProvince
    )
    {
        if (search.Numbers is { } numbers)
            rows = rows.Where(row => EF.Parameter(numbers).Contains(row.Number));
        if (search.Subjects is { } subjects)
        {
            var stored = subjects.Union(subjects.Select(db.Cipher.AliasOf)).ToArray();
            rows = rows.Where(row => stored.Contains(row.SubjectPerson!.Value));
        }
        var all = db.CasesVisibleTo(ReadScope.ForSystem);
        if (search.Period is var (period, procedures))
            rows = isOfWholeProvince
                ? rows.Among(
                    all.Where(row => EF.Parameter(procedures).Contains(row.Procedure) && row.Period == period)
                        .FilterByPlace(search)
                )
                : rows.Where(row => row.Period + "" == period);
        return rows.FilterByPlace(search);
    }

    /// <summary>Keeps the cases in which each search word is the start of a word in the search column.</summary>
    public static IQueryable<CaseRow> WithWordPrefixes(
        this IQueryable<CaseRow> rows,
        string? words,
        ProceduresDb db,
        bool isOfWholeProvince
    )
    {
        if (words is null)
            return rows;
        // Nearly all cases of a province recur. They are found by their member, unit, procedure or period.
        var nonRecurring = db.CasesVisibleTo(ReadScope.ForSystem).Where(row => row.Period == null);
        return isOfWholeProvince
            ? rows.Among(nonRecurring.WithWords(words, row => row.Search, whole: false))
            : rows.WithWords(words, row => row.Search, whole: false);
    }

    /// <summary>Matches the cases about a person. A restricted case stores only the person's alias.</summary>
    public static Expression<Func<CaseRow, bool>> About(PersonId person, DataCipher cipher)
    {
        var alias = cipher.AliasOf(person);
        return alias == person
            ? row => row.SubjectPerson == person
            : row => row.SubjectPerson == person || row.SubjectPerson == alias;
    }

    /// <summary>As a subquery, so that the database finds the few cases first and sorts them afterwards.</summary>
    private static IQueryable<CaseRow> Among(this IQueryable<CaseRow> rows, IQueryable<CaseRow> subset)
    {
        var ids = subset.Select(row => row.Id);
        return rows.Where(row => ids.Contains(row.Id));
    }

    private static IQueryable<CaseRow> FilterByPlace(this IQueryable<CaseRow> rows, CaseSearch search) =>
        search.Places switch
        {
            null => rows,
            var places when search.HasFewPlaces => rows.Where(row => EF.Parameter(places).Contains(row.UnitPath)),
            // This avoids the index of units: the newest cases are read until a page is full.
            // PostgreSQL looks a row up in a hash of the places only if they are a subquery inside an "or".
            var places => rows.Where(row =>
                EF.Parameter(places).Select(path => path + "").Contains(row.UnitPath) || row.Version < 0
            ),
        };
}
