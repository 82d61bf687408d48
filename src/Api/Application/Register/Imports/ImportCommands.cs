using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>
/// The commands of an import: upload, answer, choose, confirm, abandon, undo. Confirming is one transaction that includes its audit log
/// entry. Confirming twice returns the first result.
/// </summary>
[Singleton]
public sealed class ImportCommands(
    IDatabase database,
    ImportStore imports,
    ImportReader reader,
    ImportService service,
    FileStore files,
    ReferenceDataCache referenceData,
    PersonNumbers numbers,
    UnitPathStore paths,
    Rerouting rerouting,
    TwoPersonRule twoPersonRule,
    CaseClock clock
)
{
    private static readonly Refusal StillReading = new(
        "still-reading",
        "Tệp đang được đọc. Đề nghị chờ xong rồi xem trước.",
        "The file is still being read. Check the preview when it is ready."
    );
    private static readonly Refusal AlreadyEnded = new(
        "import-over",
        "Đợt nhập này đã kết thúc.",
        "This import has already ended."
    );
    private static readonly Refusal NothingToWrite = new(
        "nothing-to-write",
        "Không có dòng nào để ghi vào sổ.",
        "There are no rows to import."
    );
    private static readonly Refusal OutOfDate = new(
        "stale-version",
        "Bản xem trước đã thay đổi. Đề nghị xem lại trước khi ghi.",
        "The preview has changed. Review it before confirming."
    );

    private static readonly Refusal TreeChanged = new(
        OutOfDate.Code,
        "Cây tổ chức đã thay đổi sau khi xem trước, nên tệp đang được đọc lại. Đề nghị xem lại rồi ghi.",
        "The organisations have changed since the preview, so the file is being read again. Review it, and then confirm."
    );

    private MemberImports Members =>
        new(
            database,
            reader.CreateRegisterPeople(),
            new(referenceData.Current.Rules, referenceData.Current.Province, clock.Today),
            clock
        );

    public bool MayImport(Viewer viewer, ListKind kind) =>
        ImportPermissions.ReachOf(viewer, kind, referenceData.Current.Directory) is not null;

    /// <summary>Takes a file and begins to read it.</summary>
    public async Task<Result<int>> UploadAsync(
        Viewer viewer,
        ListKind kind,
        Stream content,
        string name,
        string? encoding = null,
        CancellationToken cancel = default
    )
    {
        if (ImportPermissions.ReachOf(viewer, kind, referenceData.Current.Directory) is not { } reach)
            return Refusal.NotAllowed;
        var directory = referenceData.Current.Directory;
        // the members of a standalone committee belong to that committee, whoever imports them
        var hasOneUnit = directory.ChildrenAt(directory.Root, clock.Today).Count() == 1;
        if (kind == ListKind.Members && reach == directory.Root && hasOneUnit)
            reach = directory.OfficeAt(clock.Today);
        switch (await files.SaveAsync(content, name, viewer.Person, ListFiles.MaxBytes, anyType: true, cancel))
        {
            case UploadResult.TooLarge:
                return ReadRefusals.TooLarge;
            case UploadResult.TooMuch:
                return UploadAllowances.LimitReached;
            case UploadResult.Saved { File: { Size: > 0 } file }:
                var answers = (await imports.LastAnswersAsync(kind, reach)).Where(IsRemembered).ToDictionary();
                if (encoding is not null)
                    answers[EncodingQuestion.Id] = encoding;
                if (reach == directory.StandaloneAt(clock.Today) && !directory.ChildrenAt(reach, clock.Today).Any())
                    answers[MissingCells.QuestionId] = MissingCells.CreateAnswer;
                var number = await imports.AddAsync(
                    kind,
                    file,
                    viewer.Person,
                    viewer.Name,
                    reach,
                    clock.Today,
                    answers
                );
                service.Wake();
                return number;
            case UploadResult.Saved { File: var empty }:
                await database.WriteAsync(FileStore.BuildDeleteCalls(empty.Id), cancel);
                return ReadRefusals.NoTable;
            default:
                return ReadRefusals.NoTable;
        }
    }

    /// <summary>
    /// Whether an answer is reused for the office's next file. Answers about what its column titles, statuses and post
    /// titles mean are reused.
    /// </summary>
    private static bool IsRemembered(KeyValuePair<string, string> answer) =>
        ((string[])[ColumnMeanings.Prefix, RowQuestions.StatusPrefix, TitleQuestions.Prefix]).Any(prefix =>
            answer.Key.StartsWith(prefix, StringComparison.Ordinal)
        ) && !answer.Key.StartsWith(ColumnMeanings.UntitledPrefix, StringComparison.Ordinal);

    /// <summary>An import that the viewer may see; null for all others.</summary>
    public async Task<Import?> FindAsync(Viewer viewer, int number, CancellationToken cancel = default) =>
        await imports.FindAsync(number, cancel) is { } found
        && ImportPermissions.Covers(viewer, found, referenceData.Current.Directory)
            ? found
            : null;

    /// <summary>
    /// Stores answers. After an answer about the file, the file is read again. A choice for a single line ("Đảng viên!20": keep, follow,
    /// new, person/12, cell/3) applies at once.
    /// </summary>
    /// <param name="version">the version of the preview that the user saw; null: the current one</param>
    public async Task<Refusal?> AnswerAsync(
        Viewer viewer,
        int number,
        IReadOnlyDictionary<string, string> answers,
        int? version = null
    )
    {
        if (await FindAsync(viewer, number) is not { } import)
            return Refusals.NotFound;
        if (import.State == ImportStates.Reading)
            return StillReading;
        if (import.State is not (ImportStates.Read or ImportStates.Refused))
            return AlreadyEnded;
        var columns = (import.Head?.Columns ?? []).ToDictionary(column => column.Id, column => column.Meaning);
        var newAnswers = answers
            .Where(pair =>
                pair.Value.Length is > 0 and < 100
                && pair.Key.Length < 300
                && (columns.GetValueOrDefault(pair.Key) ?? import.Answers.GetValueOrDefault(pair.Key)) != pair.Value
            )
            .ToArray();
        if (newAnswers.Length == 0)
            return null;
        if (version is { } seen && seen != import.Version)
            return OutOfDate;
        var isAboutFile = newAnswers.Any(pair =>
            pair.Key == "header-row"
            || columns.ContainsKey(pair.Key)
            || (import.Head?.Questions ?? []).Any(question => question.Id == pair.Key)
        );
        // if a meaning is given to another column, remove it from the column that had it
        var replaced = newAnswers
            .Where(pair =>
                columns.ContainsKey(pair.Key) && pair.Value is not (ColumnMeanings.Own or ColumnMeanings.Ignore)
            )
            .SelectMany(pair => columns.Where(column => column.Value == pair.Value), (_, column) => column.Key);
        var mergedAnswers = import.Answers.RemoveRange(replaced).SetItems(newAnswers);
        if (!await imports.AnswerAsync(import, mergedAnswers, readAgain: isAboutFile))
            return OutOfDate;
        if (isAboutFile)
            service.Wake();
        else if (import is { Kind: ListKind.Members, State: ImportStates.Read })
            await ApplyChoicesAsync(import, newAnswers);
        return null;
    }

    /// <summary>Writes all lines that need no choice into the register.</summary>
    /// <param name="version">the version of the preview that the user saw; null: the current one</param>
    public async Task<Result<Import>> ConfirmAsync(Viewer viewer, int number, int? version = null)
    {
        if (await FindAsync(viewer, number) is not { } import)
            return Refusals.NotFound;
        if (import.State == ImportStates.Reading)
            return StillReading;
        await numbers.LoadAsync();
        var needsRerouting = await RunGuardedAsync(viewer, async (transaction, guard) =>
        {
            var (auditEntry, locked, directory) = await LockAndReadAsync(transaction, number);
            if (locked.State is ImportStates.Confirmed or ImportStates.Undone)
                return false;
            if (locked.State != ImportStates.Read)
                return AlreadyEnded;
            if (version is { } seen && seen != locked.Version)
                return OutOfDate;
            if (locked.Counts.ToWrite == 0)
                return NothingToWrite;
            if (!NewCellStore.CanStillCreate(locked, directory, clock.Today))
                return TreeChanged;
            var addresses = await AccountStore.AddressesAsync(transaction);
            var written =
                locked.Kind == ListKind.Members
                    ? await Members.ConfirmAsync(transaction, locked, auditEntry, directory)
                    : await OrganisationImportStore.ConfirmAsync(transaction, locked, directory, clock.Now);
            var guarded = new GuardedImport(number, locked.Version);
            var title = new Text($"Nhập tệp {locked.FileName}", $"Import {locked.FileName}");
            if (
                await CheckTwoPersonRuleAsync(transaction, guard, guarded, title, addresses, written) is
                { } guardRefusal
            )
                return guardRefusal;
            var confirmCall = await ImportStore.BuildConfirmCallAsync(transaction, number, auditEntry, written.Outcome);
            var detail = ImportWords.Written(locked.Kind, written.Outcome.Written, locked.Counts);
            await transaction.CommitAsync([
                confirmCall,
                await AuditCallAsync(transaction, viewer, RegisterAudit.RegisterImported, locked, detail),
                .. Rerouting.CallsFor(directory, written.After, clock.Today),
            ]);
            return written.After is not null;
        });
        if (needsRerouting.Refusal == TreeChanged && await imports.AnswerAsync(import, import.Answers, readAgain: true))
            service.Wake();
        if (needsRerouting.IsRefused)
            return needsRerouting.Refusal;
        if (import.File is { } file)
            await database.WriteAsync(FileStore.BuildDeleteCalls(file));
        await AfterCommitAsync(import, needsRerouting.Value);
        return (await imports.FindAsync(number))!;
    }

    /// <summary>
    /// Restores the data from before the import. People who have since got a case, a post, an account or a correction are kept and listed.
    /// </summary>
    public async Task<Result<Import>> UndoAsync(Viewer viewer, int number)
    {
        if (await FindAsync(viewer, number) is not { } import)
            return Refusals.NotFound;
        await database.UpdateStaleStatisticsAsync(default);
        var needsRerouting = await RunGuardedAsync(viewer, async (transaction, guard) =>
        {
            var (auditEntry, locked, directory) = await LockAndReadAsync(transaction, number);
            if (locked.State == ImportStates.Undone)
                return false;
            if (locked.State != ImportStates.Confirmed)
                return AlreadyEnded;
            var addresses = await AccountStore.AddressesAsync(transaction);
            var written =
                locked.Kind == ListKind.Members
                    ? await Members.UndoAsync(transaction, locked, auditEntry, directory)
                    : await OrganisationImportStore.UndoAsync(transaction, locked, directory);
            var guarded = new GuardedImportUndo(number);
            var title = new Text($"Hoàn tác việc nhập tệp {locked.FileName}", $"Undo the import of {locked.FileName}");
            if (
                await CheckTwoPersonRuleAsync(transaction, guard, guarded, title, addresses, written) is
                { } guardRefusal
            )
                return guardRefusal;
            var detail = ImportWords.Undone(locked.Kind, written.Outcome);
            await transaction.CommitAsync([
                ImportStore.BuildUndoCall(number, auditEntry, written.Outcome),
                await AuditCallAsync(transaction, viewer, RegisterAudit.ImportUndone, locked, detail),
                .. Rerouting.CallsFor(directory, written.After, clock.Today),
            ]);
            return written.After is not null;
        });
        if (needsRerouting.IsRefused)
            return needsRerouting.Refusal;
        await AfterCommitAsync(import, needsRerouting.Value);
        return (await imports.FindAsync(number))!;
    }

    /// <summary>Writes the rejected lines in their original form, each with its reason. Returns false if the file is gone.</summary>
    public async Task<bool> WriteErrorsAsync(
        Viewer viewer,
        int number,
        Stream to,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (await FindAsync(viewer, number, cancel) is not { State: ImportStates.Read } import)
            return false;
        var reasons = new Dictionary<LinePlace, string>();
        for (int? after = 0; after is { } last; )
        {
            (var lines, after) = await ImportLineStore.ListAsync(database, number, RowState.Error, last, 500, cancel);
            foreach (var line in lines)
                reasons[line.At] = line.Remarks.Reason?.In(language) ?? "";
        }
        return await reader.WithFileAsync(
            import,
            file =>
            {
                FaultyRows.Write(to, file, reasons);
                return Task.CompletedTask;
            },
            cancel
        );
    }

    /// <summary>Abandons the import. Nothing is written, and nothing of the file is kept.</summary>
    public async Task<Refusal?> AbandonAsync(Viewer viewer, int number)
    {
        if (await FindAsync(viewer, number) is not { } import)
            return Refusals.NotFound;
        return await imports.AbandonAsync(import) || import.State == ImportStates.Left ? null : AlreadyEnded;
    }

    /// <summary>Runs one transaction under the two-person rule. Also returns whether open work must be re-routed.</summary>
    private Task<Result<bool>> RunGuardedAsync(
        Viewer viewer,
        Func<ITransaction, AccessGuard, Task<Result<bool>>> write
    ) => twoPersonRule.GuardAsync(ActingUser.From(viewer), guard => database.RunAsync(
                async transaction =>
                {
                    await guard.BeginAsync(transaction);
                    return await write(transaction, guard);
                },
                alone: true
            ));

    /// <summary>Checks what the transaction has written so far against the two-person rule.</summary>
    private static async Task<Refusal?> CheckTwoPersonRuleAsync(
        ITransaction transaction,
        AccessGuard guard,
        GuardedAct act,
        Text title,
        List<AccountAddress> addressesBefore,
        ImportWritten written
    )
    {
        var known = addressesBefore.ToLookup(address => address.Person, address => address.Email);
        var changed = (await AccountStore.AddressesAsync(transaction))
            .Where(address => !known[address.Person].Contains(address.Email))
            .DistinctBy(address => address.Person)
            .Select(address => address with { Former = known[address.Person].FirstOrDefault() });
        var change = RegisterAccess.ChangeOf(title, guard.Directory, written.After, guard, [.. changed]);
        var ofTree = VoteBaseChange.ListForTree(guard.Directory, written.After ?? guard.Directory);
        return await guard.CheckAsync(transaction, act, change, new(title, [.. written.Bases, .. ofTree]));
    }

    private async Task<(int Act, Import Import, OrganisationDirectory Directory)> LockAndReadAsync(
        ITransaction transaction,
        int number
    )
    {
        var auditEntry = await AuditLog.LockAsync(transaction);
        var version = 0L;
        var import = (Import?)null;
        await transaction.ReadAsync(
            ReferenceDataCache.BuildVersionQuery(read => version = read),
            ImportStore.BuildFindQuery(number, found => import = found)
        );
        return (auditEntry, import!, (await referenceData.GetAsync(version, transaction.ReadAsync)).Directory);
    }

    private Task<Call> AuditCallAsync(ITransaction transaction, Viewer by, AuditAct act, Import import, Text detail)
    {
        var entry = new AuditLogEntry(
            First: import.AsOf,
            Other: $"{import.Number}: {import.FileName}",
            Detail: detail.Vi
        );
        return AuditLog.BuildAddCallsAsync(transaction, clock.Now, by.Person, by.Name, act, entry);
    }

    /// <summary>Updates the database's statistics, and re-routes open tasks if needed.</summary>
    private async Task AfterCommitAsync(Import import, bool needsRerouting)
    {
        await database.UpdateStaleStatisticsAsync(default);
        // a list of members may have changed names, and posts and cases must get the new names
        if (!needsRerouting && import.Kind != ListKind.Members)
            return;
        await referenceData.RefreshAsync();
        if (import.Kind == ListKind.Organisations)
            await paths.RewriteAsync(clock.Today);
        await rerouting.RerouteSoonAsync();
    }

    /// <summary>Matches each line again for which the user has made a choice.</summary>
    private async Task ApplyChoicesAsync(Import import, KeyValuePair<string, string>[] newAnswers)
    {
        await numbers.LoadAsync();
        var matcher = new MemberLineMatcher(
            referenceData.Current,
            numbers,
            import.Head!.NewCells,
            import.Reach,
            import.AsOf,
            clock.Today
        );
        var calls = new List<Call>();
        foreach (var (place, chosen) in newAnswers.Where(pair => pair.Key.Contains('!', StringComparison.Ordinal)))
            if (
                await ImportLineStore.FindAsync(database, import.Number, place) is
                { Line: not null, Remarks.Choices.IsDefaultOrEmpty: false } row
            )
            {
                var line = MemberLineMatcher.Restore(row);
                var found = await reader
                    .CreateRegisterPeople()
                    .FindAsync(line.PeopleToLoad, import.AsOf, queries => database.ReadAsync(default, queries));
                var staged = matcher.Match(line, found, chosen);
                if (staged is { State: RowState.New, Person: null })
                    staged = MemberLineMatcher.WithPersonId(
                        staged,
                        new PersonId(await ImportLineStore.ReservePersonIdsAsync(database, 1, default))
                    );
                // Keep the question with the line, so that the user can choose again.
                var remarks = staged.RemarksJson is { } json ? ImportJson.Read<LineRemarks>(json) : LineRemarks.Nothing;
                var isUnresolved = staged.State is RowState.Conflict or RowState.Error;
                var choices = row.Remarks.Choices.Concat(remarks.Choices.IsDefault ? [] : remarks.Choices);
                remarks = remarks with
                {
                    Reason = isUnresolved ? remarks.Reason : row.Remarks.Reason,
                    Choices = [.. choices.DistinctBy(choice => choice.Id)],
                };
                staged = staged with { Line = ImportJson.Write(row.Line), RemarksJson = ImportJson.Write(remarks) };
                calls.Add(staged.BuildReplaceCall(import.Number));
            }
        if (calls.Count > 0)
            await database.WriteAsync(calls);
        await imports.UpdateCountsAsync(import.Number);
    }
}

internal sealed record GuardedImport(int Number, int Version) : GuardedAct(GuardedKind.ConfirmImport);

internal sealed record GuardedImportUndo(int Number) : GuardedAct(GuardedKind.UndoImport);
