using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>The data that a calendar needs of one case, or of a group of similar cases.</summary>
public sealed record YearCase(string Procedure, OrganisationId Organisation, string? Period, string? Outcome)
{
    /// <summary>Null if the row only counts cases.</summary>
    public CaseId? Id { get; init; }
    public string Version { get; init; } = "";
    public int Count { get; init; } = 1;
    public bool IsOpen { get; init; }
    public PersonId? Person { get; init; }
    public string Name { get; init; } = "";
    public Instant OpenedAt { get; init; }

    /// <summary>The day of the last meeting that the case has recorded.</summary>
    public DateOnly? MetOn { get; init; }

    /// <summary>The earliest of its running deadlines.</summary>
    public DateOnly? Due { get; init; }
}

/// <summary>
/// Reads the cases of a unit's year through the access filter. Nothing restricted is read, whoever asks.
/// </summary>
[Singleton]
public sealed class YearCaseStore(IDatabase database, ReferenceDataCache referenceData)
{
    /// <summary>Returns the cases that are open, and those of these procedures that were opened since a day.</summary>
    /// <param name="withBelow">also the cases of these procedures in the organisations below</param>
    public async Task<List<YearCase>> ListAsync(
        ReadScope scope,
        string path,
        bool withBelow,
        string[] procedures,
        DateOnly since,
        CancellationToken cancel
    )
    {
        await using var db = database.Open();
        var first = Instant.StartOf(since);
        // a span that ends automatically, such as a probation, is not a deadline
        string[] automaticSpans = [.. referenceData.Current.Definitions.AutomaticSpans];
        var cases = withBelow ? Within(db, scope, path) : Unrestricted(db, scope).Where(row => row.UnitPath == path);
        return await cases
            .Where(row => row.Status != CaseStatus.Withdrawn)
            .Where(row =>
                procedures.Contains(row.Procedure) && (row.OpenedAt >= first || row.ClosedAt == null)
                || row.UnitPath == path
                    && row.Status == CaseStatus.Running
                    && row.SubjectKind == Subject.OrganisationKind
            )
            .OrderBy(row => row.OpenedAt)
            .Select(row => new YearCase(row.Procedure, row.Organisation, row.Period, row.Outcome)
            {
                Id = row.Id,
                Version = row.DefinitionVersion,
                IsOpen = row.Status != CaseStatus.Finished,
                Person = row.SubjectPerson,
                Name = row.SubjectName,
                OpenedAt = row.OpenedAt,
                MetOn = db
                    .Meetings.Where(meeting =>
                        meeting.CaseId == row.Id && meeting.Class < NeedToKnow.LowestRestrictedClass
                    )
                    .OrderByDescending(meeting => meeting.Entry)
                    .Select(meeting => (DateOnly?)meeting.Day)
                    .FirstOrDefault(),
                Due = db
                    .Deadlines.Where(deadline =>
                        deadline.CaseId == row.Id && deadline.Class < NeedToKnow.LowestRestrictedClass
                    )
                    .Where(deadline => !deadline.IsWait && !deadline.IsReminder && !deadline.Resting)
                    .Where(deadline => !deadline.IsSpan || !automaticSpans.Contains(deadline.Of))
                    .OrderBy(deadline => deadline.Due)
                    .Select(deadline => (DateOnly?)deadline.Due)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancel);
    }

    /// <summary>Counts the cases of these periods in the organisations below. It reads only an index.</summary>
    public async Task<IEnumerable<YearCase>> CountBelowAsync(
        ReadScope scope,
        string path,
        string[] procedures,
        string[] periods,
        CancellationToken cancel
    )
    {
        await using var db = database.Open();
        var counts = await Within(db, scope, path)
            .Where(row => procedures.Contains(row.Procedure) && row.Period != null && periods.Contains(row.Period))
            .Where(row => row.UnitPath != path)
            .GroupBy(row => new
            {
                row.Procedure,
                row.Period,
                row.UnitPath,
                row.Outcome,
            })
            .Select(alike => new { alike.Key, Count = alike.Count() })
            .ToListAsync(cancel);
        return from row in counts
            let key = row.Key
            select new YearCase(key.Procedure, UnitPaths.Last(key.UnitPath), key.Period, key.Outcome)
            {
                Count = row.Count,
                IsOpen = key.Outcome is null,
            };
    }

    /// <summary>Returns the open cases of these procedures in the organisations below, without their days.</summary>
    public async Task<List<YearCase>> OpenBelowAsync(
        ReadScope scope,
        string path,
        string[] procedures,
        CancellationToken cancel
    )
    {
        await using var db = database.Open();
        // the unit is wide, so the database must begin with the open cases of the procedures, and not with the path
        return await Unrestricted(db, scope)
            .Where(AccessFilter.Within<CaseRow>(path, row => row.UnitPath + ""))
            .Where(row => procedures.Contains(row.Procedure) && row.UnitPath != path)
            .Where(row => row.Status == CaseStatus.Running || row.Status == CaseStatus.Suspended)
            .Select(row => new YearCase(row.Procedure, row.Organisation, row.Period, row.Outcome)
            {
                Id = row.Id,
                IsOpen = true,
                Person = row.SubjectPerson,
            })
            .ToListAsync(cancel);
    }

    private static IQueryable<CaseRow> Within(ProceduresDb db, ReadScope scope, string path) =>
        Unrestricted(db, scope).Where(AccessFilter.Within<CaseRow>(path, row => row.UnitPath));

    private static IQueryable<CaseRow> Unrestricted(ProceduresDb db, ReadScope scope) =>
        db.CasesVisibleTo(scope with { HidesRestricted = true }).NotMistaken();
}
