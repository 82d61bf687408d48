using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Register;

/// <summary>A file of earlier records that was saved.</summary>
/// <param name="Undone">how many of its records were undone; null: it was not undone</param>
public sealed record RecordImport(int Number, string Kind, PersonId By, Instant At, int Records, int? Undone = null);

/// <summary>A record that a file wrote.</summary>
/// <param name="Former">the record that it replaced</param>
public sealed record ImportedRecord(int Subject, long Id, RegisterRecord? Former);

/// <summary>Remembers the files of earlier records, so that they can be undone.</summary>
public static class RecordImportStore
{
    private const string Select = "select number, kind, imported_by, imported_at, records, undone from record_imports";

    private static readonly Statement ReadOne = new($"{Select} where number = $1:int");
    private static readonly Statement ReadLatest = new(
        $"{Select} where kind = $1:text and imported_by = $2:int order by number desc limit 10"
    );
    private static readonly Statement Add = new(
        "insert into record_imports (number, kind, imported_by, imported_at, records) values ($1:int, $2:text, $3:int, $4:long, $5:int)"
    );
    private static readonly Statement Undo = new("update record_imports set undone = $2:int where number = $1:int");
    private static readonly Statement ReadRecords = new(
        """
        select coalesce(r.person, r.organisation), r.id, f.id, f.valid_from, f.valid_to, f.data
        from records r left join records f on f.id = r.replaces where r.kind = $1:text and r.cause = $2:text order by r.id
        """
    );

    public static Call BuildAddCall(RecordImport import) =>
        Add.With(import.Number, import.Kind, import.By, import.At, import.Records);

    public static Call BuildUndoCall(int number, int undone) => Undo.With(number, undone);

    public static Task<RecordImport?> FindAsync(ITransaction transaction, int number) =>
        transaction.OneAsync<RecordImport?>(ReadOne.With(number), Read);

    /// <summary>A person's latest files of one kind.</summary>
    public static async Task<IReadOnlyList<RecordImport>> LatestAsync(IDatabase database, string kind, PersonId by) =>
        await database.ListAsync(ReadLatest.With(kind, by), Read);

    /// <param name="recordKind">one of <see cref="RecordKinds"/></param>
    public static async Task<IReadOnlyList<ImportedRecord>> RecordsAsync(
        ITransaction transaction,
        int number,
        string recordKind
    )
    {
        return await transaction.ListAsync(
            ReadRecords.With(recordKind, EarlierRecordStore.CauseOf(number)),
            row => new ImportedRecord(row.Int(0), row.Long(1), FormerOf(row))
        );

        RegisterRecord? FormerOf(Row row) =>
            row.LongOrNull(2) is { } id
                ? new(id, recordKind, row.Day(3), row.DayOrNull(4), row.DecryptedJson(5))
                : null;
    }

    private static RecordImport Read(Row row) =>
        new(row.Int(0), row.Text(1), row.Person(2), row.Instant(3), row.Int(4), (int?)row.LongOrNull(5));
}
