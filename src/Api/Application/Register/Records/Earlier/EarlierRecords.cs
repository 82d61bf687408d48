using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <param name="IsOfCase">a case wrote it, so it cannot be changed here</param>
public sealed record EarlierRecordView(long Id, string Words, bool IsOfCase);

/// <param name="Name">the name of the member or the organisation</param>
public sealed record EarlierRecordsView(string Name, IReadOnlyList<EarlierRecordView> Items);

/// <summary>Lists, enters and removes earlier records. One commit stores the records and their entries in the audit log.</summary>
[Singleton]
public sealed class EarlierRecords(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    TwoPersonRule twoPersonRule
)
{
    public const int MaxRows = 5_000;
    private static readonly Refusal WrongCount = new(
        "invalid",
        $"Mỗi lần ghi được từ 1 đến {Numbers.Format(MaxRows).Vi} dòng.",
        $"Submit between 1 and {Plural.Format(MaxRows, "row")} at a time."
    );

    private static readonly Refusal ChangedSincePreview = new(
        "changed-meanwhile",
        "Chưa ghi, vì sổ đã thay đổi sau khi xem trước. Đề nghị chọn lại tệp để xem trước lần nữa.",
        "Nothing was saved, because the register has changed since the preview. Choose the file again."
    );

    private static readonly Refusal AlreadyUndone = new(
        "already-done",
        "Tệp này đã được hoàn tác.",
        "This file has already been undone."
    );

    public EarlierKind[] Kinds => EarlierKinds.All(referenceData.Current, clock.Today);

    public EarlierKind? Find(string? id) => Array.Find(Kinds, kind => kind.Id == id);

    /// <summary>Null if the viewer may not enter records about the subject.</summary>
    public async Task<EarlierRecordsView?> ListAsync(Viewer viewer, EarlierKind kind, int subject, Language language)
    {
        var plan = await PlanAsync(viewer, kind, [subject]);
        var records = plan.RecordsOf(subject)
            .Select(row => new EarlierRecordView(row.Record.Id, kind.Describe(row.Record, language), row.IsOfCase));
        return plan.FindSubject(subject) is { } found ? new(found.Name, [.. records]) : null;
    }

    /// <summary>Stores all rows, or none.</summary>
    /// <param name="keepsStored">an empty value keeps the stored one</param>
    public async Task<Refusal?> EnterAsync(Viewer by, EarlierKind kind, EarlierRow[] rows, bool keepsStored = false) =>
        rows.Length is 0 or > MaxRows
            ? WrongCount
            : await WriteAsync(by, new([new(kind.Id, rows)]) { KeepsStored = keepsStored });

    /// <summary>Stores the rows of a file so that they can be undone together.</summary>
    /// <param name="previewFingerprint">the fingerprint of the preview that the user has read</param>
    public async Task<Refusal?> ImportAsync(
        Viewer by,
        EarlierKind kind,
        EarlierRow[] rows,
        string? previewFingerprint
    ) =>
        rows.Length is 0 or > MaxRows
            ? WrongCount
            : await WriteAsync(
                by,
                new([new(kind.Id, rows)])
                {
                    KeepsStored = true,
                    IsFile = true,
                    Seen = previewFingerprint,
                }
            );

    /// <summary>Stores the rows of several kinds, all or none.</summary>
    internal Task<Refusal?> EnterAsync(Viewer by, (EarlierKind Kind, EarlierRow[] Rows)[] lists) =>
        WriteAsync(by, new([.. lists.Select(list => new EarlierEdit(list.Kind.Id, list.Rows))]));

    public Task<Refusal?> RemoveAsync(Viewer by, EarlierKind kind, int subject, long id) =>
        WriteAsync(by, new([new(kind.Id, [new(subject, null)]) { Removes = id }]));

    /// <summary>The viewer's latest files of a kind.</summary>
    public Task<IReadOnlyList<RecordImport>> ImportsAsync(Viewer viewer, EarlierKind kind) =>
        RecordImportStore.LatestAsync(database, kind.Id, viewer.Person);

    /// <summary>Restores what a file of the viewer has replaced, and removes what it has added.</summary>
    public Task<Refusal?> UndoAsync(Viewer by, EarlierKind kind, int import) =>
        WriteAsync(by, new([new(kind.Id, [])]) { Undoes = import });

    internal Task<EarlierPlan> PlanAsync(Viewer viewer, EarlierKind kind, IEnumerable<int> subjects) =>
        EarlierPlan.LoadAsync(
            queries => database.ReadAsync(default, queries),
            kind,
            subjects,
            viewer,
            referenceData.Current.Directory
        );

    internal Task<Refusal?> WriteAsync(Viewer by, GuardedEarlierRecords act) =>
        twoPersonRule.GuardAsync(ActingUser.From(by), guard =>
            database.RunAsync(transaction => WriteAsync(by, act, guard, transaction), alone: true)
        );

    private async Task<Refusal?> WriteAsync(
        Viewer by,
        GuardedEarlierRecords act,
        AccessGuard guard,
        ITransaction transaction
    )
    {
        await guard.BeginAsync(transaction);
        // waits for other edits of the register, so that two officers cannot enter the same record twice
        var number = await AuditLog.LockAsync(transaction);
        var changes = new List<(EarlierChange Change, EarlierKind Kind)>();
        foreach (var edit in act.Edits)
        {
            var kind = Find(edit.KindId)!;
            var planned = act.Undoes is { } import
                ? await PlanUndoAsync(by, kind, import, transaction)
                : await PlanAsync(by, kind, edit, act, transaction);
            if (planned.IsRefused)
                return planned.Refusal;
            changes.AddRange(planned.Value.Select(change => (change, kind)));
        }
        if (changes.Count == 0 && act.Undoes is null)
            return null;
        if (guard.Check(act, RequestFor(changes, guard)) is { } guardRefusal)
            return guardRefusal;

        List<Call> calls =
        [
            .. changes.Select(entry => BuildAddCall(entry.Change, entry.Kind, act.IsFile ? number : null)),
        ];
        if (act.IsFile)
            calls.Add(
                RecordImportStore.BuildAddCall(new(number, act.Edits[0].KindId, by.Person, clock.Now, changes.Count))
            );
        if (act.Undoes is { } undone)
            calls.Add(RecordImportStore.BuildUndoCall(undone, changes.Count));
        var logged = changes.Select(entry => AuditEntryOf(entry.Change, entry.Kind));
        calls.AddRange(await AuditLog.BuildAddCallsAsync(transaction, clock.Now, by.Person, by.Name, [.. logged]));
        await transaction.CommitAsync(calls);
        return null;
    }

    private async Task<Result<List<EarlierChange>>> PlanAsync(
        Viewer by,
        EarlierKind kind,
        EarlierEdit edit,
        GuardedEarlierRecords act,
        ITransaction transaction
    )
    {
        var plan = await PlanAsync(by, kind, edit.Rows.Select(row => row.Subject), transaction);
        foreach (var row in edit.Rows)
        {
            var refusal = edit.Removes is { } id
                ? plan.Remove(row.Subject, id)
                : plan.Enter(act.KeepsStored ? plan.WithStoredValues(row) : row);
            if (refusal is not null)
                return refusal;
        }
        var isStale = act.Seen is not null && act.Seen != plan.Fingerprint() && plan.Changes.Count > 0;
        return isStale ? ChangedSincePreview : plan.Changes;
    }

    private async Task<Result<List<EarlierChange>>> PlanUndoAsync(
        Viewer by,
        EarlierKind kind,
        int number,
        ITransaction transaction
    )
    {
        var import = await RecordImportStore.FindAsync(transaction, number);
        if (import is null || import.By != by.Person || import.Kind != kind.Id)
            return Refusals.NotFound;
        if (import.Undone is not null)
            return AlreadyUndone;

        var written = await RecordImportStore.RecordsAsync(transaction, number, kind.Record);
        var plan = await PlanAsync(by, kind, written.Select(record => record.Subject), transaction);
        foreach (var record in written)
            plan.Undo(record);
        return plan.Changes;
    }

    private Task<EarlierPlan> PlanAsync(
        Viewer by,
        EarlierKind kind,
        IEnumerable<int> subjects,
        ITransaction transaction
    ) => EarlierPlan.LoadAsync(transaction.ReadAsync, kind, subjects, by, referenceData.Current.Directory);

    /// <summary>Who manages a member's post decides which body may discipline them, so that record needs a second person.</summary>
    private static AccessChange? RequestFor(List<(EarlierChange Change, EarlierKind Kind)> changes, AccessGuard guard)
    {
        var guarded = changes.FindAll(entry => entry.Kind.Record == RecordKinds.PostManagement);
        if (guarded.Count == 0)
            return null;
        return new(
            guarded[0].Kind.Name,
            [.. guarded.Select(entry => entry.Change.Describe(entry.Kind))],
            guard.CommonAncestor(guarded.Select(entry => entry.Change.Subject.Place)),
            [.. guarded.Select(entry => entry.Change.Subject.Person).OfType<PersonId>().Distinct()]
        );
    }

    private Call BuildAddCall(EarlierChange change, EarlierKind kind, int? import)
    {
        var (subject, record, _) = change;
        var path = referenceData.Current.Directory.PathAt(subject.Place, clock.Today);
        return EarlierRecordStore.BuildAddCall(
            record,
            subject.Person,
            kind.OfOrganisations ? subject.Place : null,
            path,
            clock.Now,
            import
        );
    }

    private static (AuditAct, AuditLogEntry) AuditEntryOf(EarlierChange change, EarlierKind kind)
    {
        var (subject, record, former) = change;
        var before = former is null ? "" : $"{kind.Describe(former, Language.Vietnamese)} → ";
        var entry = new AuditLogEntry(
            subject.Person ?? default,
            subject.Name,
            Organisation: subject.Place,
            Detail: $"{kind.Name.Vi}. {before}{kind.Describe(record, Language.Vietnamese)}"
        );
        return (record.Counts ? RegisterAudit.RecordEntered : RegisterAudit.RecordRemoved, entry);
    }
}

/// <param name="Removes">the id of a record to remove from the one row's subject</param>
internal sealed record EarlierEdit(string KindId, EarlierRow[] Rows, long? Removes = null);

/// <summary>One commit of earlier records.</summary>
internal sealed record GuardedEarlierRecords(EarlierEdit[] Edits) : GuardedAct(GuardedKind.EarlierRecords)
{
    /// <summary>An empty value keeps the stored one.</summary>
    public bool KeepsStored { get; init; }
    public bool IsFile { get; init; }

    /// <summary>The fingerprint of the file's preview.</summary>
    public string? Seen { get; init; }

    /// <summary>The number of the file to undo.</summary>
    public int? Undoes { get; init; }
}
