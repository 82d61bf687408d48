using Procedures.Api.Application.Shared;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>Reads an uploaded file and stores its preview, without changing the register. If a host crashes, any host can start again.</summary>
[Singleton]
public sealed class ImportReader(
    IDatabase database,
    ImportStore imports,
    FileStore files,
    ReferenceDataCache referenceData,
    PersonNumbers numbers,
    OrganisationPreview organisations,
    CaseClock clock,
    Quarantine quarantine
)
{
    private static readonly Refusal Unreadable = new(
        "unreadable",
        "Không đọc được tệp này. Mở bằng Excel, lưu lại thành .xlsx rồi tải lại.",
        "This file could not be read. Open it in Excel, save it as .xlsx and upload it again."
    );

    private static readonly ImportHead Failed = new(
        new(Unreadable.Code, Unreadable.Sentence),
        [],
        [],
        [],
        [],
        [],
        0,
        []
    );

    /// <summary>Reads every uploaded file that no other host has claimed.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        while (await imports.ClaimAsync(cancel) is { } import)
        {
            await using var heartbeat = new Heartbeat(() => imports.RenewAsync(import));
            // A host that has lost the claim must neither add lines nor drop those of the next reader.
            await database.WithLockAsync($"import {import.Number}", async () =>
            {
                var isOurs = await imports.RenewAsync(import);
                if (
                    isOurs
                    && !await quarantine.TryAsync(
                        WorkKind.Imports,
                        $"{import.Number}",
                        () => ReadAsync(import, cancel),
                        cancel
                    )
                )
                    await RefuseAsync(import, Failed, cancel);
                return isOurs;
            });
        }
    }

    /// <summary>Runs an action on the uploaded file. Returns false if the file is gone.</summary>
    public async Task<bool> WithFileAsync(Import import, Func<IListFile, Task> use, CancellationToken cancel)
    {
        if (
            import.File is not { } id
            || await files.FindAsync(new ReadScope(import.By, [], false), id, cancel: cancel) is not { } file
        )
            return false;
        // A private folder, so that no other user of the machine can read the file.
        var folder = Directory.CreateTempSubdirectory("procedures-import-");
        try
        {
            var path = Path.Combine(folder.FullName, "list");
            await using (var copy = File.Create(path))
                await files.CopyToAsync(file, copy, cancel);
            var header =
                import.Answers.TryGetValue("header-row", out var typed) && int.TryParse(typed, out var row)
                    ? row
                    : (int?)null;
            var directory = (await referenceData.RefreshAsync(cancel)).Directory;
            var context = new ReadContext(directory, clock.Today, import.Reach, import.Answers, header);
            await use(ListFiles.Open(path, import.FileName, import.Kind, context));
            return true;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task ReadAsync(Import import, CancellationToken cancel)
    {
        try
        {
            await imports.DropLinesAsync(import.Number, cancel);
            if (!await WithFileAsync(import, file => PreviewAsync(import, file, cancel), cancel))
                await RefuseAsync(import, Failed, cancel);
        }
        catch (Exception fault) when (fault is not OperationCanceledException && !database.IsTransient(fault))
        {
            // The exception's message must stay out of the log: it may contain data from the file.
            var place = fault.StackTrace?.Split('\n').FirstOrDefault()?.Trim();
            throw new InvalidDataException($"The file could not be read: {fault.GetType().Name} {place}");
        }
    }

    private async Task PreviewAsync(Import import, IListFile file, CancellationToken cancel)
    {
        var current = referenceData.Current;
        var today = clock.Today;
        if (file.Outline.Refusal is not null)
        {
            await RefuseAsync(import, ImportHeads.Convert(file.Head), cancel);
            return;
        }
        var asOf = file.Outline.AsOf is { } day && day < today ? day : today;
        var scope = file.Outline.Scope ?? import.Reach;
        if (import.Kind == ListKind.Organisations)
        {
            var (counts, head) = await organisations.PreviewAsync(import, file, current, asOf, cancel);
            await imports.FinishAsync(import, ImportStates.Read, scope, asOf, counts, head, 0, cancel);
            return;
        }
        var preview = new MemberPreview(
            database,
            CreateRegisterPeople(),
            numbers,
            new MemberLineMatcher(current, numbers, file.Outline.NewCells, import.Reach, asOf, today),
            import
        );
        if (
            await preview.RunAsync(file, lines => imports.RecordProgressAsync(import, lines, cancel), cancel)
            is not var (memberCounts, memberHead, seen)
        )
            return;
        if (file.Head.Refusal is not null)
            await RefuseAsync(import, ImportHeads.Convert(file.Head), cancel);
        else
            await imports.FinishAsync(import, ImportStates.Read, scope, asOf, memberCounts, memberHead, seen, cancel);
    }

    public RegisterPeople CreateRegisterPeople() =>
        new(database, procedure => referenceData.Current.Definitions.Latest(procedure)?.Name.Vi ?? procedure);

    /// <summary>
    /// Records why a file is refused, and deletes the file. If the user can still choose its encoding, header row or
    /// column of names, the file stays for some days.
    /// </summary>
    private async Task RefuseAsync(Import import, ImportHead head, CancellationToken cancel)
    {
        await imports.DropLinesAsync(import.Number, cancel);
        var hasQuestions = !head.FirstRows.IsDefaultOrEmpty || !head.Questions.IsDefaultOrEmpty;
        var isFinished = await imports.FinishAsync(
            import,
            ImportStates.Refused,
            import.Reach,
            import.AsOf,
            new ImportCounts(),
            head,
            0,
            cancel
        );
        if (isFinished && !hasQuestions && import.File is { } file)
            await imports.DropFileAsync(import.Number, file, cancel);
    }
}

/// <summary>Starts reading as soon as a file is uploaded, and checks regularly for files that another host left unfinished.</summary>
[Singleton]
public sealed class ImportService(
    ImportReader reader,
    ImportStore imports,
    Quarantine quarantine,
    ILogger<ImportService> log
) : RepeatedWork("Reading imports", TimeSpan.FromSeconds(10), log)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(7);

    protected override bool BeginsAtOnce => true;

    protected override async Task RunRoundAsync(CancellationToken stopping)
    {
        await quarantine.WatchAsync(WorkKind.Imports, nameof(ImportService), () => reader.RunAsync(stopping), stopping);
        // Abandon imports that nobody has confirmed within a week.
        foreach (var old in await imports.OlderThanAsync(MaxAge, stopping))
            await imports.AbandonAsync(old, stopping);
    }
}
