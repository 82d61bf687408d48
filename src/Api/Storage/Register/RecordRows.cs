using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>A row of the records table, reduced to its cause, its state and the row that it replaces.</summary>
internal sealed record RecordLink(long Id, long? Replaces, string Cause, string? State);

/// <summary>
/// Undoes records, or moves them to the kept entry when two entries of the same person are merged. Rows are only ever
/// added.
/// </summary>
public static class RecordRows
{
    private const string Insert =
        "insert into records (kind, person, organisation, unit_path, valid_from, valid_to, recorded_at, cause, state, replaces, data, personal_key, card_key)";

    private static readonly Statement ReadOfPerson = new(
        "select id, replaces, cause, state from records where person in ($1:int, $2:int)"
    );
    private static readonly Statement ReadOfOrganisation = new(
        "select id, replaces, cause, state from records where organisation = $1:int"
    );

    private static readonly Statement Replace = new(
        $"{Insert} select kind, person, organisation, unit_path, valid_from, valid_to, $2:long, $3:text, $4:text, $5:long, data, personal_key, card_key from records where id = $1:long"
    );

    // if both entries have a rating of the same year, the rating of the kept entry counts; $5 is the alias of $2
    private static readonly Statement Copy = new(
        $"""
        {Insert} select r.kind, case when r.kind = '{RecordKinds.Sanction}' then $5:int else $2:int end, null, coalesce((select p.unit_path from persons p where p.id = $2), r.unit_path),
        r.valid_from, r.valid_to, $3:long, $4:text, r.state, null, r.data, r.personal_key, r.card_key from records r
        where r.id = $1:long and not exists (select 1 from records k where k.person in ($2, $5) and k.kind = r.kind and k.cause <> $4
        and (k.valid_from = r.valid_from and k.data = r.data or r.kind = '{RecordKinds.Rating}' and k.year = r.year and k.object = r.object))
        """
    );

    /// <summary>Copies a person's valid records to the kept entry, and then annuls them.</summary>
    public static async Task<List<Call>> BuildMergeCallsAsync(
        FactLoader loader,
        PersonId person,
        PersonId survivor,
        Instant now,
        string cause
    )
    {
        var calls = new List<Call>();
        foreach (
            var row in Unreplaced(await ListAsync(loader, person)).Where(row => row.State != RegisterRecord.Annulled)
        )
        {
            calls.Add(Copy.With(row.Id, survivor, now, cause, Concealed.Alias(survivor)));
            calls.Add(Replace.With(row.Id, now, cause, RegisterRecord.Annulled, row.Id));
        }
        calls.AddRange(HeldNumbers.BuildRestoredRecordCalls([person, survivor]));
        return calls;
    }

    /// <summary>Checks whether a person has any valid record.</summary>
    public static async Task<bool> HasValidRecordAsync(FactLoader loader, PersonId person) =>
        Unreplaced(await ListAsync(loader, person)).Any(row => row.State != RegisterRecord.Annulled);

    internal static Task<List<RecordLink>> ListAsync(FactLoader loader, PersonId person) =>
        ReadAsync(loader, ReadOfPerson.With(person, Concealed.Alias(person)));

    internal static Task<List<RecordLink>> ListAsync(FactLoader loader, OrganisationId organisation) =>
        ReadAsync(loader, ReadOfOrganisation.With(organisation));

    /// <summary>
    /// Undoes the records that these causes wrote: each is replaced by its predecessor, or annulled. A record that another cause has since
    /// replaced is left alone.
    /// </summary>
    internal static IEnumerable<Call> BuildUndoCalls(
        List<RecordLink> rows,
        HashSet<string> undoneCauses,
        Instant now,
        string cause
    )
    {
        var byId = rows.ToDictionary(row => row.Id);
        foreach (var row in Unreplaced(rows).Where(row => undoneCauses.Contains(row.Cause)))
        {
            var earlier = row;
            while (earlier is not null && undoneCauses.Contains(earlier.Cause))
                earlier = earlier.Replaces is { } replaced ? byId.GetValueOrDefault(replaced) : null;
            yield return earlier is null
                ? Replace.With(row.Id, now, cause, RegisterRecord.Annulled, row.Id)
                : Replace.With(earlier.Id, now, cause, earlier.State, row.Id);
        }
    }

    private static IEnumerable<RecordLink> Unreplaced(List<RecordLink> rows) =>
        rows.ExceptBy(rows.Select(row => row.Replaces), row => row.Id);

    private static Task<List<RecordLink>> ReadAsync(FactLoader loader, Call call) =>
        DatabaseExtensions.ListAsync<RecordLink>(loader.ReadAsync, call, row =>
            new(row.Long(0), row.LongOrNull(1), row.Text(2), row.TextOrNull(3))
        );
}
