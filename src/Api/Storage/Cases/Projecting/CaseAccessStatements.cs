using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Projecting;

/// <summary>
/// The SQL that writes a case's access list with a step, and the one condition that decides
/// whether a person may know of a case.
/// </summary>
internal static class CaseAccessStatements
{
    /// <summary>
    /// The condition that the person $2, who holds the posts $3, may know of the case $1 at the moment $4. A statement that uses it reads
    /// nothing of a hidden case, so it takes no longer than for an unknown id. A case that passes may still be shown only in part.
    /// </summary>
    public static readonly string HasAccessSql = $"""
        exists (select 1 from {CaseRows.ForViewer} c where c.id = $1 and (c.{ByClass.Unrestricted} or exists (select 1 from work_item_assignees a where a.case_id = c.id and a.person = $2)
        or exists (select 1 from circle k where k.case_id = c.id and k.part <> 'involved' and k.since <= $4 and (k.until is null or k.until > $4) and (k.person = $2 or (k.person is null and $3 like '%|' || k.part || k.organisation || '|%')))))
        """;

    public static readonly Statement PutGrant = new(
        """
        insert into circle (case_id, number, person, name, role, organisation, part, step, since, until, why, "by") values ($1:case, $2:int, $3:int, $4:text, $5:text, $6:int, $7:text, $8:text, $9:long, $10:long, $11:text, $12:text)
        on conflict (case_id, number) do update set until = excluded.until
        """
    )
    {
        PutsRow = true,
    };

    // in a case with an access list, past work gives nobody continued access
    public static readonly Statement DropAssignee = new(
        "delete from work_item_assignees where case_id = $1:case and item = $2:int and person = $3:int"
    );
    private static readonly Statement DropPast = new(
        $"delete from work_item_assignees where case_id = $1:case and box = '{WorkItemAssigneeRow.Past}'"
    );
    private static readonly Statement ClearDoneBy = new("update work_items set done_by = null where case_id = $1:case");

    private static readonly Statement RenameInvolved = new(
        $"update circle set person = $3:int where case_id = $1:case and person = $2:int and part = '{AccessGrant.Involved}'"
    );

    public static IEnumerable<Call> BuildCalls(CaseState after, ProjectedRows rows, DataCipher cipher)
    {
        var @case = after.Id;
        foreach (var row in rows.AccessGrants)
            yield return PutGrant.With(
                row.CaseId,
                row.Number,
                row is { Part: AccessGrant.Involved, Person: { } involved }
                    ? StoredIdOf(involved, after, cipher)
                    : row.Person,
                cipher.Encrypt(row.Name),
                row.Role,
                row.Organisation,
                row.Part,
                row.Step,
                row.Since,
                row.Until,
                cipher.Encrypt(row.Why),
                row.By
            );
        foreach (var (item, person) in rows.FormerAssignees)
            yield return DropAssignee.With(@case, item, person);
        if (!rows.CreatesAccessList)
            yield break;
        yield return DropPast.With(@case);
        yield return ClearDoneBy.With(@case);
    }

    /// <summary>A case that is no longer restricted names its subject. Its rows must not show the alias of that person.</summary>
    public static IEnumerable<Call> BuildClassChangeCalls(CaseState before, CaseState after, DataCipher cipher)
    {
        if (!cipher.IsOn || before.Circle is null || before.Class.IsNeedToKnow() == after.Class.IsNeedToKnow())
            return [];
        return before
            .Circle.Values.Where(row => row.As == AccessGrant.Involved)
            .Select(row => row.Person)
            .OfType<PersonId>()
            .Select(person =>
                RenameInvolved.With(after.Id, StoredIdOf(person, before, cipher), StoredIdOf(person, after, cipher))
            );
    }

    private static PersonId StoredIdOf(PersonId involved, CaseState @case, DataCipher cipher) =>
        @case.Class.IsNeedToKnow() ? cipher.AliasOf(involved) : involved;

    /// <summary>"|inspects12||keeps15|": parameter $3 of <see cref="HasAccessSql"/>.</summary>
    public static string EncodePosts(ReadScope scope) =>
        string.Concat([
            .. scope.InspectionUnits.Select(at => $"|{AccessGrant.Inspects}{at}|"),
            .. scope.BoardUnits.Select(at => $"|{AccessGrant.Keeps}{at}|"),
        ]);
}
