using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <summary>An earlier record as it was typed.</summary>
/// <param name="Subject">the id of the member or the organisation</param>
/// <param name="Values">by the ids of the kind's fields</param>
public sealed record EarlierRow(int Subject, IReadOnlyDictionary<string, string?>? Values);

/// <summary>A record to write. If it has an id, it replaces that row.</summary>
internal sealed record EarlierChange(EarlierSubject Subject, RegisterRecord Record, RegisterRecord? Former)
{
    /// <summary>A new record in full, or the values that change: "Năm: 2024; Xếp loại: Hoàn thành → Hoàn thành tốt"</summary>
    public Text Describe(EarlierKind kind) =>
        new(Describe(kind, Language.Vietnamese), Describe(kind, Language.English));

    private string Describe(EarlierKind kind, Language language)
    {
        var words = $"{Subject.Name}. {kind.Describe(Record, language, Former)}";
        return Record.Counts ? words : $"{words}: {language.Say("bỏ", "removed")}";
    }
}

/// <summary>Compares typed records with the stored ones. The preview of a file and the command both use it.</summary>
internal sealed class EarlierPlan(
    EarlierKind kind,
    Dictionary<int, EarlierSubject> subjects,
    ILookup<int, StoredRecord> stored,
    DateOnly today
)
{
    private static readonly Refusal NotAllowed = new(
        Refusal.NotAllowed.Code,
        "Đồng chí chỉ ghi được cho đảng viên, tổ chức thuộc phạm vi của mình, và không ghi cho chính mình.",
        "You can enter records only within your own organisations, and not about yourself."
    );

    private static readonly Refusal DecidedByCase = new(
        "decided-by-case",
        "Mục này do một hồ sơ ghi vào sổ. Muốn sửa thì mở lại hồ sơ đó.",
        "This record was created by a case. Reopen that case to change it."
    );

    private static readonly Refusal Duplicate = new(
        "listed-twice",
        "Mục này đã có ở một dòng phía trên.",
        "An earlier row has the same record."
    );

    private readonly HashSet<(int Subject, string Key)> enteredKeys = [];

    public List<EarlierChange> Changes { get; } = [];

    public static async Task<EarlierPlan> LoadAsync(
        Func<Query[], Task> read,
        EarlierKind kind,
        IEnumerable<int> ids,
        Viewer viewer,
        OrganisationDirectory directory
    )
    {
        var subjects = await EarlierSubject.FindAsync(read, kind, ids, viewer, directory);
        var stored =
            subjects.Count == 0
                ? []
                : await EarlierRecordStore.ReadAsync(read, kind.Record, kind.OfOrganisations, subjects.Keys);
        return new(
            kind,
            subjects,
            stored.Where(row => kind.Includes(row.Record)).ToLookup(row => row.Subject),
            viewer.Today
        );
    }

    /// <summary>
    /// A hash of the records that the plan replaces. It changes if the same rows would now replace other records.
    /// </summary>
    public string Fingerprint()
    {
        var replaced = Changes.Select(change => $"{change.Subject.Person}/{change.Subject.Place}/{change.Former?.Id}");
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', replaced))));
    }

    /// <summary>Null if the viewer may not enter records about this member or organisation.</summary>
    public EarlierSubject? FindSubject(int id) => subjects.GetValueOrDefault(id);

    public IEnumerable<StoredRecord> RecordsOf(int subject) => stored[subject];

    /// <summary>Fills the empty values of a row from the record that it corrects, so that they erase nothing.</summary>
    public EarlierRow WithStoredValues(EarlierRow row)
    {
        foreach (var existing in stored[row.Subject])
        {
            var values = kind.Fields.ToDictionary(input => input.Id, input => TypedOrStored(input.Id, existing.Record));
            if (kind.Read(values, today).Value is { } record && kind.KeyOf(record) == kind.KeyOf(existing.Record))
                return row with { Values = values };
        }
        return row;

        string? TypedOrStored(string field, RegisterRecord record)
        {
            var typed = row.Values?.GetValueOrDefault(field);
            return string.IsNullOrWhiteSpace(typed) && !kind.Keys.Contains(field)
                ? EarlierKind.ValueOf(record, field)
                : typed;
        }
    }

    /// <summary>
    /// Undoes a record that a file has imported. The record stays if it was changed since, or if the viewer may no
    /// longer edit its subject.
    /// </summary>
    public void Undo(ImportedRecord imported)
    {
        var current = stored[imported.Subject].FirstOrDefault(existing => existing.Record.Id == imported.Id)?.Record;
        if (current is null || FindSubject(imported.Subject) is not { } subject)
            return;
        Changes.Add(
            imported.Former is { } former
                ? new(subject, former with { Id = current.Id }, current)
                : new(subject, current with { State = RegisterRecord.Annulled }, Former: null)
        );
    }

    /// <summary>Adds the row to the changes, unless the register has it already.</summary>
    public Refusal? Enter(EarlierRow row)
    {
        if (FindSubject(row.Subject) is not { } subject)
            return NotAllowed;
        var recordResult = kind.Read(row.Values ?? ImmutableDictionary<string, string?>.Empty, today);
        if (recordResult.IsRefused)
            return recordResult.Refusal;
        var record = recordResult.Value;
        var key = kind.KeyOf(record);
        if (!enteredKeys.Add((row.Subject, key)))
            return Duplicate;

        var former = stored[row.Subject].FirstOrDefault(existing => kind.KeyOf(existing.Record) == key);
        if (
            former is not null
            && kind.Describe(former.Record, Language.Vietnamese) == kind.Describe(record, Language.Vietnamese)
        )
            return null;
        if (former is { IsOfCase: true })
            return DecidedByCase;
        Changes.Add(new(subject, record with { Id = former?.Record.Id ?? 0 }, former?.Record));
        return null;
    }

    /// <summary>Plans the removal of a record. It is not an error if the record was already removed.</summary>
    public Refusal? Remove(int subjectId, long id)
    {
        if (FindSubject(subjectId) is not { } subject)
            return NotAllowed;
        var found = stored[subjectId].FirstOrDefault(existing => existing.Record.Id == id);
        if (found is { IsOfCase: true })
            return DecidedByCase;
        if (found is not null)
            Changes.Add(new(subject, found.Record with { State = RegisterRecord.Annulled }, Former: null));
        return null;
    }
}
