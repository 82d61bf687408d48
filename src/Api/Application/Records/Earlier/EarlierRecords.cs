using Procedures.Api.Application.Auditing;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Records.Earlier;

/// <param name="IsOfCase">a case wrote it, so it cannot be changed here</param>
public sealed record EarlierRecordView(long Id, string Words, bool IsOfCase);

/// <param name="Name">of the member or the organisation</param>
public sealed record EarlierRecordsView(string Name, IReadOnlyList<EarlierRecordView> Items);

/// <summary>Lists, enters and removes earlier records. One commit stores the records and their entries in the audit log.</summary>
public sealed class EarlierRecords(IDatabase database, ReferenceDataCache referenceData, CaseClock clock)
{
    public const int MostRows = 5_000;
    private static readonly Refusal WrongCount = new(
        "invalid",
        $"Mỗi lần ghi được từ 1 đến {Numbers.Of(MostRows).Vi} dòng.",
        $"Submit between 1 and {Plural.Of(MostRows, "row")} at a time."
    );

    public EarlierKind[] Kinds => EarlierKinds.All(referenceData.Current, clock.Today);

    public EarlierKind? Find(string? id) => Array.Find(Kinds, kind => kind.Id == id);

    /// <summary>Null if the viewer may not enter records about the subject.</summary>
    public async Task<EarlierRecordsView?> ListAsync(Viewer viewer, EarlierKind kind, int subject, Language language)
    {
        var plan = await PlanAsync(viewer, kind, [subject]);
        var records = plan.RecordsOf(subject)
            .Select(row => new EarlierRecordView(row.Record.Id, kind.Describe(row.Record, language), row.IsOfCase));
        return plan.Subject(subject) is { } found ? new(found.Name, [.. records]) : null;
    }

    /// <summary>Stores all rows, or none.</summary>
    public async Task<Refusal?> EnterAsync(Viewer by, EarlierKind kind, EarlierRow[] rows)
    {
        if (rows.Length is 0 or > MostRows)
            return WrongCount;
        return await EnterAsync(by, [(kind, rows)]);
    }

    /// <summary>Stores the rows of several kinds, all or none.</summary>
    internal Task<Refusal?> EnterAsync(Viewer by, (EarlierKind Kind, EarlierRow[] Rows)[] lists) =>
        WriteAsync(
            by,
            [
                .. lists.Select(list => new Edit(list.Kind, list.Rows.Select(row => row.Subject), plan =>
                    list.Rows.Select(plan.Enter).OfType<Refusal>().FirstOrDefault()
                )),
            ]
        );

    public Task<Refusal?> RemoveAsync(Viewer by, EarlierKind kind, int subject, long id) =>
        WriteAsync(by, [new(kind, [subject], plan => plan.Remove(subject, id))]);

    internal Task<EarlierPlan> PlanAsync(Viewer viewer, EarlierKind kind, IEnumerable<int> subjects) =>
        EarlierPlan.LoadAsync(
            queries => database.ReadAsync(default, queries),
            kind,
            subjects,
            viewer,
            referenceData.Current.Directory
        );

    private sealed record Edit(EarlierKind Kind, IEnumerable<int> Subjects, Func<EarlierPlan, Refusal?> Decide);

    private Task<Refusal?> WriteAsync(Viewer by, Edit[] edits) =>
        database.RunAsync(
            async transaction =>
            {
                // waits for other edits of the register, so that two officers cannot enter the same record twice
                await AuditLog.LockAsync(transaction);
                var changes = new List<(EarlierChange Change, EarlierKind Kind)>();
                foreach (var (kind, subjects, decide) in edits)
                {
                    var plan = await EarlierPlan.LoadAsync(
                        transaction.ReadAsync,
                        kind,
                        subjects,
                        by,
                        referenceData.Current.Directory
                    );
                    if (decide(plan) is { } refusal)
                        return refusal;
                    changes.AddRange(plan.Changes.Select(change => (change, kind)));
                }
                if (changes.Count > 0)
                {
                    var logged = changes.Select(entry => AuditEntryOf(entry.Change, entry.Kind));
                    await transaction.CommitAsync([
                        .. changes.Select(entry => Adding(entry.Change, entry.Kind)),
                        .. await AuditLog.AddingAsync(transaction, clock.Now, by.Person, by.Name, [.. logged]),
                    ]);
                }
                return null;
            },
            alone: true
        );

    private Call Adding(EarlierChange change, EarlierKind kind)
    {
        var (subject, record, _) = change;
        var path = referenceData.Current.Directory.PathAt(subject.Place, clock.Today);
        return EarlierRecordStore.Adding(
            record,
            subject.Person,
            kind.OfOrganisations ? subject.Place : null,
            path,
            clock.Now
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
