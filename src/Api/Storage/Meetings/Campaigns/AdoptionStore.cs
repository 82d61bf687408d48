using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Campaigns;
using Procedures.Running;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>A case that a campaign could count in place of opening another.</summary>
/// <param name="RowState">the state of its subject's row in the campaign; null: there is no row</param>
public sealed record AdoptableCase(
    CaseId Id,
    ScopeKey Key,
    string Number,
    string Name,
    OrganisationId Organisation,
    DateOnly OpenedOn,
    bool IsClosed,
    string? RowState
);

/// <summary>Which cases a campaign looks for.</summary>
/// <param name="Opens">the index of the procedure in the campaign</param>
/// <param name="Path">the path of the campaign's unit</param>
/// <param name="Period">null: the cases have no period. The search then finds those that are open, or have finished
/// since <paramref name="Since"/></param>
public sealed record AdoptionSearch(int Opens, string Procedure, string Path, string? Period, DateOnly Since);

/// <summary>Finds the cases that exist before a campaign opens its own. Restricted cases are never adopted.</summary>
[Singleton]
public sealed class AdoptionStore(IDatabase database)
{
    private static readonly string SubjectId =
        $"case when c.subject_kind = '{Subject.OrganisationKind}' then c.organisation else c.subject_person end";

    private static readonly Statement ReadInPeriod = BuildStatement("c.period = $7:text"),
        ReadWithoutPeriod = BuildStatement(
            "c.period is null and (c.status in ('running', 'suspended') or (c.status = 'finished' and c.closed_at >= $7:long))"
        );

    private static Statement BuildStatement(string condition) =>
        new(
            $"""
            select c.id, {SubjectId}, c.number, c.organisation, c.opened_at, c.closed_at, s.state, c.subject_name
            from {CaseRows.ForAnybody} c left join sub_cases s on s.parent = $1:case and s.step = $2:text and s."row" = $3:long + {SubjectId}
            where c.procedure = $4:text and c.unit_path >= $5:text and c.unit_path < $6:text and {condition}
            and (c.outcome is null or c.outcome <> '{ScopeChange.OutOfScope}') and (s.state is null or s.state in ('planned', 'excluded'))
            order by c.opened_at, c.number
            """
        );

    /// <summary>Returns the cases whose subjects have no case in the campaign and were not removed from it, the oldest first.</summary>
    /// <param name="campaign">null: it has no rows yet</param>
    public Task<List<AdoptableCase>> FindAsync(
        AdoptionSearch search,
        StoredCampaign? campaign,
        CancellationToken cancel
    )
    {
        object?[] values =
        [
            campaign?.Id ?? new CaseId(Guid.Empty),
            campaign?.Step ?? "",
            new ScopeKey(search.Opens, 0).Row,
            search.Procedure,
            search.Path,
            UnitPaths.EndOf(search.Path),
        ];
        var call = search.Period is { } period
            ? ReadInPeriod.With([.. values, period])
            : ReadWithoutPeriod.With([.. values, Instant.StartOf(search.Since)]);
        return database.ListAsync(
            call,
            row => new AdoptableCase(
                row.Case(0),
                new(search.Opens, row.Int(1)),
                row.Text(2),
                row.DecryptedText(7),
                row.Organisation(3),
                row.Instant(4).Day,
                IsClosed: !row.IsNull(5),
                row.TextOrNull(6)
            ),
            cancel
        );
    }
}
