using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <param name="Subject">the id of the person or the organisation</param>
/// <param name="IsOfCase">a case wrote it, so only that case can change it</param>
public sealed record StoredRecord(int Subject, RegisterRecord Record, bool IsOfCase);

/// <summary>
/// Reads and adds the records that an officer enters without a case. It is never used for restricted kinds.
/// </summary>
public static class EarlierRecordStore
{
    private const string EnteredCause = "entered";
    private const string SeededCause = "seed";

    private static readonly ManyStatement ReadForPeople = ValidRecordsOf("person");
    private static readonly ManyStatement ReadForOrganisations = ValidRecordsOf("organisation");

    /// <summary>Returns the valid records of a kind, the latest first.</summary>
    public static async Task<List<StoredRecord>> ReadAsync(
        Func<Query[], Task> read,
        string kind,
        bool ofOrganisations,
        IEnumerable<int> subjects
    )
    {
        var found = new List<StoredRecord>();
        await read([.. (ofOrganisations ? ReadForOrganisations : ReadForPeople).BuildQueries(subjects, Add, kind)]);
        return found;

        void Add(Row row)
        {
            var record = new RegisterRecord(row.Long(1), kind, row.Day(2), row.DayOrNull(3), row.DecryptedJson(4));
            found.Add(new(row.Int(0), record, IsOfCase: !IsByHand(row.Text(5))));
        }
    }

    /// <param name="record">it replaces the row that has its id, unless that is 0</param>
    /// <param name="path">the path of the organisation, or of the person's cell</param>
    /// <param name="import">the number of the import that contains it; null: it was entered by hand</param>
    public static Call BuildAddCall(
        RegisterRecord record,
        PersonId? person,
        OrganisationId? organisation,
        string path,
        Instant now,
        int? import
    ) =>
        StepStatements.AddRecord.With(
            record.Kind,
            Concealed.PersonOf(record.Kind, person),
            organisation,
            path,
            record.From,
            record.To,
            now,
            import is { } number ? CauseOf(number) : EnteredCause,
            record.State,
            record.Id > 0 ? record.Id : null,
            Concealed.DataOf(record.Kind, record.Data.GetRawText())
        );

    internal static string CauseOf(int import) =>
        string.Create(CultureInfo.InvariantCulture, $"{EnteredCause} {import}");

    private static bool IsByHand(string cause) =>
        cause == SeededCause || cause.StartsWith(EnteredCause, StringComparison.Ordinal);

    private static ManyStatement ValidRecordsOf(string subjectColumn) =>
        new(
            $"""
            select r.{subjectColumn}, r.id, r.valid_from, r.valid_to, r.data, r.cause from records r
            where r.{subjectColumn} in ($keys:int) and r.kind = $1:text and (r.state is null or r.state = '{RegisterRecord.UnderReview}')
            and not exists (select 1 from records n where n.{subjectColumn} = r.{subjectColumn} and n.kind = $1 and n.replaces = r.id)
            order by r.valid_from desc, r.id desc
            """
        );
}
