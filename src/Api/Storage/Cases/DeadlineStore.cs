using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <param name="Late">true: overdue; false: not overdue; null: all</param>
/// <param name="Today">the day of the case clock</param>
public sealed record DeadlineFilter(
    OrganisationId? Organisation = null,
    bool? Late = null,
    string? Cursor = null,
    int Size = 50,
    DateOnly? Today = null
)
{
    /// <summary>Only the cases of the organisation itself.</summary>
    public bool Itself { get; init; }

    /// <summary>Only the statutory deadlines that <see cref="NearLimitStore"/> counts.</summary>
    public bool IsNear { get; init; }
}

public sealed record DeadlineListRow(CaseId Case, string Procedure, int Deadline, string Of, DateOnly Due);

public sealed record DeadlineListing(ImmutableArray<DeadlineListRow> Items, string? Next);

/// <summary>
/// Reads open deadlines through the access filter. Waits and scheduled emails do not count as deadlines.
/// </summary>
[Singleton]
public sealed class DeadlineStore(IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>Earliest first.</summary>
    public async Task<DeadlineListing> ListAsync(
        ReadScope scope,
        DeadlineFilter filter,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var cases = db.CasesVisibleTo(scope);
        if (filter.Organisation is { } organisation)
        {
            var directory = referenceData.Current.Directory;
            if (directory.Find(organisation) is null)
                return new([], null);
            var within = AccessFilter.Within<CaseRow>(directory.PathPrefixAt(organisation, clock.Today), row =>
                row.UnitPath
            );
            cases = filter.Itself
                ? cases.Where(row => row.Organisation == organisation).Where(within)
                : cases.Where(within);
        }
        var secretCases = AccessFilter.CasesWithRestrictedAccess(db, scope);
        var rows = db
            .Deadlines.Where(row =>
                !row.IsWait
                && !row.IsReminder
                && (row.Class < NeedToKnow.LowestRestrictedClass || scope.IsSystem || secretCases.Contains(row.CaseId))
            )
            .Join(cases, row => row.CaseId, row => row.Id, (deadline, @case) => new { deadline, @case });
        // the few cases of a unit are found first, not every deadline of the province
        if (
            !scope.SeesEverywhere
            || filter.Organisation is not null && filter.Organisation != referenceData.Current.Directory.Root
        )
        {
            var ids = cases.Select(row => row.Id);
            rows = rows.Where(row => ids.Contains(row.deadline.CaseId));
        }
        var today = filter.Today ?? clock.Today;
        string[] automaticSpans = [.. referenceData.Current.Definitions.AutomaticSpans];
        rows = rows.Where(row =>
            !row.deadline.IsSpan || row.deadline.Due >= today || !automaticSpans.Contains(row.deadline.Of)
        );
        if (filter.IsNear)
        {
            var lastDay = today.AddDays(NearLimitStore.DaysAhead);
            rows = rows.Where(row => row.deadline.Due >= today && row.deadline.Due <= lastDay)
                .Where(row => row.deadline.Statutory && !row.deadline.Resting && row.@case.Status == CaseStatus.Running)
                .Where(row => !row.deadline.IsSpan || !automaticSpans.Contains(row.deadline.Of));
        }
        if (filter.Late is true)
            rows = rows.Where(row => row.deadline.Due < today && !row.deadline.Resting);
        if (filter.Late is false)
            rows = rows.Where(row => row.deadline.Due >= today || row.deadline.Resting);
        if (
            Cursor.Read(filter.Cursor, 3) is [var day, var id, var number]
            && int.TryParse(day, NumberStyles.None, CultureInfo.InvariantCulture, out var dayNumber)
            && Guid.TryParse(id, out var key)
            && int.TryParse(number, CultureInfo.InvariantCulture, out var last)
        )
        {
            var due = DateOnly.FromDayNumber(Math.Min(dayNumber, DateOnly.MaxValue.DayNumber));
            var @case = new CaseId(key);
            rows = rows.Where(row =>
                row.deadline.Due >= due
                && (
                    row.deadline.Due > due
                    || row.deadline.CaseId.CompareTo(@case) > 0
                    || (row.deadline.CaseId == @case && row.deadline.Deadline > last)
                )
            );
        }
        var size = Cursor.ClampSize(filter.Size);
        var page = await rows.OrderBy(row => row.deadline.Due)
            .ThenBy(row => row.deadline.CaseId)
            .ThenBy(row => row.deadline.Deadline)
            .Take(size + 1)
            .Select(row => new DeadlineListRow(
                row.@case.Id,
                row.@case.Procedure,
                row.deadline.Deadline,
                row.deadline.Of,
                row.deadline.Due
            ))
            .ToListAsync(cancel);
        return new(
            [.. page.Take(size)],
            page.Count > size
                ? Cursor.Write(page[size - 1].Due.DayNumber, page[size - 1].Case, page[size - 1].Deadline)
                : null
        );
    }
}

public sealed record DueDeadline(CaseId Case, int Deadline, Instant At);

/// <summary>
/// Gives due deadlines to the job that acts on them. Several hosts share the work: what one has claimed, the others skip for a while.
/// </summary>
[Singleton]
public sealed class DueDeadlineStore(IDatabase database, TimeProvider time)
{
    private static readonly Statement ReadNext = new(
        "select min(next_at) from deadlines where next_at is not null and next_at <= $1:long and (claimed_until is null or claimed_until < $2:long)"
    );

    private readonly Statement claim = new(
        $"""
        update deadlines set claimed_until = $2:long where (case_id, deadline) in (select case_id, deadline from deadlines
        where next_at is not null and next_at <= $1:long and (claimed_until is null or claimed_until < $3:long) order by next_at, case_id limit $4:int{database.SkipLocked})
        returning case_id, deadline, next_at
        """
    );

    /// <summary>
    /// Claims what fell due by <paramref name="now"/> (case time), the earliest first. What is not acted on within half a minute can be
    /// claimed again.
    /// </summary>
    public async Task<ImmutableArray<DueDeadline>> ClaimAsync(
        Instant now,
        int limit,
        CancellationToken cancel = default
    )
    {
        var realNow = Instant.From(time.GetUtcNow());
        var due = await database.WriteReturningAsync(
            claim.With(now, realNow + Lease.Length, realNow, limit),
            row => new DueDeadline(row.Case(0), row.Int(1), row.Instant(2)),
            cancel
        );
        return [.. due.OrderBy(row => row.At).ThenBy(row => row.Case.Value).ThenBy(row => row.Deadline)];
    }

    /// <summary>
    /// Returns the earliest instant at or before <paramref name="now"/> that has unclaimed work. A movable clock steps from one such
    /// instant to the next.
    /// </summary>
    public async Task<Instant?> NextAsync(Instant now, CancellationToken cancel = default) =>
        await database.OneAsync(
            ReadNext.With(now, Instant.From(time.GetUtcNow())),
            row => row.InstantOrNull(0),
            cancel
        );
}
