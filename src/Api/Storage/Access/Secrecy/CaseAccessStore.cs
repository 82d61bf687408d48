using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>One person's accesses to a case within an hour.</summary>
public sealed record AccessLogEntry(PersonId Person, Instant First, Instant Last, int Times);

/// <param name="Next">cursor of the next page; null on the last</param>
public sealed record AccessLogListing(ImmutableArray<AccessLogEntry> Items, string? Next);

/// <summary>What the head of the handling body can see of a case without opening it.</summary>
public sealed record OverseenCase(CaseId Id, string Number, Instant OpenedAt, Instant? ClosedAt);

/// <summary>
/// Reads who has or had access to a restricted case, and who has opened it. The caller checks the permission first.
/// </summary>
[Singleton]
public sealed class CaseAccessStore(IDatabase database)
{
    private static readonly Statement ReadAccessList = new(
        """select number, person, name, role, organisation, part, step, since, until, why, "by" from circle where case_id = $1:case order by since desc, number"""
    );

    // the bodies that handle a case now; for a closed case, those that handled it at its end
    private const string HandlingBodies = $"""
        circle k join {CaseRows.ForSystem} c on c.id = k.case_id
        where k.part not in ('{AccessGrant.Asked}', '{AccessGrant.Involved}') and (k.until is null or k.until > coalesce(c.closed_at, $2:long))
        """;
    private static readonly Statement ReadPosts = new(
        $"select k.role, k.organisation from {HandlingBodies} and k.case_id = $1:case"
    );
    private static readonly Statement ReadHandled = new(
        $"""
        select distinct c.id, c.number, c.opened_at, c.closed_at, k.role from {HandlingBodies}
        and k.organisation = $1:int and c.{ByClass.NeedToKnow}
        and not exists (select 1 from circle i where i.case_id = c.id and i.person in ($3:int, $4:int) and i.part = '{AccessGrant.Involved}')
        """
    );
    private static readonly Statement ReadPath = new(
        $"select unit_path from {CaseRows.ForSystem} where id = $1:case and status in ('running', 'suspended')"
    );
    private static readonly Statement ReadAccesses = new(
        """
        select person, min(first_at), max(last_at), cast(sum(times) as integer), hour from looks
        where case_id = $1:case and hour <= $2:long and (hour < $2 or person > $3:int)
        group by hour, person order by hour desc, person limit $4:int
        """
    );

    /// <summary>Every past and present row of the access list, newest first. Some rows exclude an involved person.</summary>
    public async Task<ImmutableArray<AccessGrant>> ListGrantsAsync(CaseId id, CancellationToken cancel = default) =>
        [
            .. await database.ListAsync(
                ReadAccessList.With(id),
                row => new AccessGrant(
                    row.Int(0),
                    row.RevealedPersonOrNull(1),
                    row.DecryptedText(2),
                    row.Text(3),
                    row.Organisation(4),
                    row.Text(5),
                    row.TextOrNull(6),
                    row.Instant(7)
                )
                {
                    Until = row.InstantOrNull(8),
                    Why = row.DecryptedTextOrNull(9),
                    By = row.Text(10),
                },
                cancel
            ),
        ];

    /// <summary>
    /// Checks whether one of these posts heads a body that handles the case. An unknown case gets the same "no", just as fast.
    /// </summary>
    public async Task<bool> IsHeadedByAsync(
        CaseId id,
        IReadOnlyCollection<(string Role, OrganisationId Organisation)> posts,
        Roles roles,
        Instant now,
        CancellationToken cancel = default
    )
    {
        var handling = await database.ListAsync(
            ReadPosts.With(id, now),
            row => (Role: row.Text(0), Organisation: row.Organisation(1)),
            cancel
        );
        return handling.Exists(body =>
            posts.Any(post => post.Organisation == body.Organisation && roles.IsHeadOf(post.Role, body.Role))
        );
    }

    /// <summary>
    /// Returns the cases whose handling body a person heads through this post, except those in which that person is involved.
    /// </summary>
    public async Task<IEnumerable<OverseenCase>> ListHeadedByAsync(
        PersonId head,
        string role,
        OrganisationId organisation,
        Roles roles,
        Instant now
    )
    {
        var rows = await database.ListAsync(ReadHandled.With(organisation, now, head, Concealed.Alias(head)), row =>
            (Case: new OverseenCase(row.Case(0), row.Text(1), row.Instant(2), row.InstantOrNull(3)), Role: row.Text(4))
        );
        return rows.Where(row => roles.IsHeadOf(role, row.Role)).Select(row => row.Case);
    }

    /// <summary>
    /// Checks whether the case is open at or below one of these organisations. The engine decides whether somebody there may take it over.
    /// </summary>
    /// <param name="paths">the paths of the organisations, such as "/1/12/"</param>
    public async Task<bool> IsOpenWithinAsync(
        CaseId id,
        IReadOnlyCollection<string> paths,
        CancellationToken cancel = default
    )
    {
        if (paths.Count == 0)
            return false;
        var casePath = await database.OneAsync(ReadPath.With(id), row => row.Text(0), cancel);
        return casePath is not null && paths.Any(path => casePath.StartsWith(path, StringComparison.Ordinal));
    }

    /// <summary>Lists who opened the case, the latest hour first.</summary>
    public async Task<AccessLogListing> AccessLogAsync(
        CaseId id,
        string? cursor = null,
        int size = 50,
        CancellationToken cancel = default
    )
    {
        var (hour, person) =
            Cursor.Read(cursor, 2) is [var hourText, var personText]
            && long.TryParse(hourText, CultureInfo.InvariantCulture, out var ms)
            && int.TryParse(personText, CultureInfo.InvariantCulture, out var last)
                ? (ms, last)
                : (long.MaxValue, 0);
        size = Cursor.ClampSize(size);
        var accesses = await database.ListAsync<(AccessLogEntry Entry, long Hour)>(
            ReadAccesses.With(id, hour, person, size + 1),
            row => (new(row.Person(0), row.Instant(1), row.Instant(2), row.Int(3)), row.Long(4)),
            cancel
        );
        return new(
            [.. accesses.Take(size).Select(access => access.Entry)],
            accesses.Count > size ? Cursor.Write(accesses[size - 1].Hour, accesses[size - 1].Entry.Person) : null
        );
    }
}
