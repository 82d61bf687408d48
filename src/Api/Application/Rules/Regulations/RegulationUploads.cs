using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Adds, corrects and removes regulations. That changes what later papers cite, but no value.</summary>
[Singleton]
public sealed class RegulationUploads(
    IDatabase database,
    RegulationStore regulations,
    RegulationFiles reader,
    FileCommands files,
    FileStore storedFiles,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private const int MaxTexts = 200;
    private const int MaxNameLength = 100;

    private static readonly AuditAct Uploaded = new("regulation-uploaded", (row, _) =>
        new($"Tải lên văn bản {row.OtherName}", $"Uploaded the regulation {row.OtherName}")
    )
    {
        ConcernsAllCommittees = true,
    };
    private static readonly AuditAct Corrected = new("regulation-corrected", (row, _) =>
        new(
            $"Sửa thông tin văn bản {row.OtherName}: {row.Detail}",
            $"Corrected the regulation {row.OtherName}: {row.Detail}"
        )
    )
    {
        ConcernsAllCommittees = true,
    };
    private static readonly AuditAct Removed = new("regulation-removed", (row, _) =>
        new($"Gỡ văn bản {row.OtherName}", $"Removed the regulation {row.OtherName}")
    )
    {
        ConcernsAllCommittees = true,
    };

    private static readonly Refusal AlreadyUploaded = Refusal.Invalid(
        "number",
        "Văn bản này đã được tải lên. Muốn thay tệp, đề nghị gỡ bản cũ trước.",
        "This regulation has already been uploaded. To replace its file, remove it first."
    );
    private static readonly Refusal TooMany = new(
        "too-many-regulations",
        $"Chỉ giữ được {MaxTexts} văn bản. Đề nghị gỡ văn bản không còn dùng.",
        $"At most {MaxTexts} regulations can be kept. Remove one that is no longer needed."
    );

    public async Task<IReadOnlyList<RegulationView>> ListAsync(CancellationToken cancel = default) =>
        [.. (await regulations.AllAsync(cancel)).Select(RegulationView.From)];

    /// <summary>The documents that a new text may replace.</summary>
    public IReadOnlyList<LegalBasis> ReplaceableDocuments() => KnownDocuments.All(referenceData.Current, clock.Today);

    /// <summary>Stores a text with its clauses. Nothing is stored before the whole file has been read.</summary>
    public async Task<Result<RegulationView>> AddAsync(
        Viewer viewer,
        RegulationRequest request,
        Stream content,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        var errors = new FieldErrors();
        if (Read(request, errors) is not { } described)
            return errors.ToRefusal()!;
        if (await ReadBytesAsync(content, cancel) is not { } bytes)
            return Refusals.TooLarge(files.MaxBytes);
        var text = await reader.ReadAsync(bytes, cancel);
        if (text.IsRefused)
            return text.Refusal;

        using var buffered = new MemoryStream(bytes);
        var file = await files.SaveAsync(viewer, buffered, described.Edition.Number.Replace('/', '-'), cancel);
        if (file.IsRefused)
            return file.Refusal;
        var regulation = RowOf(file.Value.Id, described) with
        {
            State = StoredRegulation.Ready,
            Pages = text.Value.Pages,
            BlankPages = text.Value.BlankPages,
        };
        var refusal = await database.RunAsync(
            transaction => CommitAsync(transaction, viewer, regulation, described, text.Value),
            alone: true,
            cancel
        );
        await referenceData.RefreshAsync(cancel);
        return refusal is null ? RegulationView.From(regulation) : refusal;
    }

    /// <summary>Corrects what was entered about a text. Decided values and issued papers stay as they are.</summary>
    /// <param name="request">fields that are null keep their stored values</param>
    public async Task<Refusal?> CorrectAsync(
        Viewer viewer,
        string id,
        RegulationRequest request,
        CancellationToken cancel = default
    )
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        await referenceData.RefreshAsync(cancel);
        var refusal = await database.RunAsync(
            transaction => CorrectAsync(transaction, viewer, id, request),
            alone: true,
            cancel
        );
        await referenceData.RefreshAsync(cancel);
        return refusal;
    }

    /// <summary>The uploaded file; null unless it has passed the check for secrecy marks.</summary>
    public async Task<StoredFile?> FileAsync(Viewer viewer, string id, CancellationToken cancel = default)
    {
        var data = await referenceData.RefreshAsync(cancel);
        return viewer.MayEditRules() && data.Regulations.Any(uploaded => uploaded.Id == id)
            ? await storedFiles.FindRegisterFileAsync(id, cancel)
            : null;
    }

    /// <summary>Withdraws a text and deletes its file. The values that cite it stay as they are.</summary>
    public async Task<Refusal?> RemoveAsync(Viewer viewer, string id, CancellationToken cancel = default)
    {
        if (!viewer.MayEditRules())
            return Refusal.NotAllowed;
        if ((await regulations.AllAsync(cancel)).FirstOrDefault(stored => stored.Id == id) is not { } regulation)
            return Refusals.NotFound;
        await database.RunAsync(
            async transaction =>
            {
                var auditCall = await BuildAuditCallAsync(transaction, viewer, Removed, regulation);
                await transaction.CommitAsync([
                    auditCall,
                    await RegulationStore.BuildPutInForceCallAsync(
                        transaction,
                        id,
                        edition: null,
                        viewer.Person,
                        clock.Now
                    ),
                    .. RegulationStore.BuildRemoveCalls(id),
                    .. FileStore.BuildDeleteCalls(id),
                ]);
                return true;
            },
            alone: true,
            cancel
        );
        await referenceData.RefreshAsync(cancel);
        return null;
    }

    private async Task<Refusal?> CommitAsync(
        ITransaction transaction,
        Viewer viewer,
        StoredRegulation regulation,
        UploadedEdition described,
        RegulationContent content
    )
    {
        var others = await LockAndReadAllAsync(transaction);
        if (others.Exists(other => other.Name.Is(regulation.Edition.Number, regulation.Edition.Date)))
            return AlreadyUploaded;
        if (others.Count >= MaxTexts)
            return TooMany;
        await transaction.CommitAsync([
            RegulationStore.BuildAddCall(regulation),
            .. RegulationStore.BuildFinishCalls(regulation.Id, content),
            await RegulationStore.BuildPutInForceCallAsync(
                transaction,
                regulation.Id,
                described,
                viewer.Person,
                clock.Now
            ),
            await BuildAuditCallAsync(transaction, viewer, Uploaded, regulation),
        ]);
        return null;
    }

    private async Task<Refusal?> CorrectAsync(
        ITransaction transaction,
        Viewer viewer,
        string id,
        RegulationRequest request
    )
    {
        var all = await LockAndReadAllAsync(transaction);
        if (all.Find(stored => stored.Id == id) is not { State: StoredRegulation.Ready } before)
            return Refusals.NotFound;
        var errors = new FieldErrors();
        if (Read(FillMissingFields(request, before), errors) is not { } described)
            return errors.ToRefusal();
        var after = RowOf(id, described);
        if (all.Exists(other => other.Id != id && other.Name.Is(after.Edition.Number, after.Edition.Date)))
            return AlreadyUploaded;
        if ((after.Edition, after.Replaces) == (before.Edition, before.Replaces))
            return null;
        await transaction.CommitAsync([
            .. RegulationStore.BuildCorrectCalls(after),
            await RegulationStore.BuildPutInForceCallAsync(transaction, id, described, viewer.Person, clock.Now),
            await BuildAuditCallAsync(transaction, viewer, Corrected, after, $"{Describe(before)} → {Describe(after)}"),
        ]);
        return null;
    }

    /// <summary>Makes other writers wait, and reads all texts.</summary>
    internal static async Task<List<StoredRegulation>> LockAndReadAllAsync(ITransaction transaction)
    {
        await AuditLog.LockAsync(transaction);
        var all = new List<StoredRegulation>();
        await transaction.ReadAsync(RegulationStore.BuildReadAllQuery(all.Add));
        return all;
    }

    private static RegulationRequest FillMissingFields(RegulationRequest request, StoredRegulation stored) =>
        new(
            request.Number ?? stored.Edition.Number,
            request.Date ?? stored.Edition.Date.ToIso(),
            request.FirstDay ?? stored.Edition.FirstDay.ToIso(),
            request.Replaces ?? stored.Replaces?.ToString(),
            request.Type ?? stored.Edition.Type,
            request.Issuer ?? stored.Edition.Issuer
        );

    private static StoredRegulation RowOf(string id, UploadedEdition described) =>
        new(id, described.Edition, described.Replaces is { } replaced ? new(replaced.Number, replaced.Date) : null);

    private static string Describe(StoredRegulation regulation)
    {
        var edition = regulation.Edition;
        var replaces = regulation.Replaces is { } name ? $", thay thế {name}" : "";
        return $"{edition.AsBasis(null).InFull}, hiệu lực từ {edition.FirstDay.Print()}{replaces}";
    }

    private Task<Call> BuildAuditCallAsync(
        ITransaction transaction,
        Viewer viewer,
        AuditAct act,
        StoredRegulation regulation,
        string? change = null
    )
    {
        var entry = new AuditLogEntry(Other: $"{regulation.Name}", Detail: change);
        return AuditLog.BuildAddCallsAsync(transaction, clock.Now, viewer.Person, viewer.Name, act, entry);
    }

    /// <returns>null if the file is too large</returns>
    private async Task<byte[]?> ReadBytesAsync(Stream content, CancellationToken cancel)
    {
        using var bytes = new MemoryStream();
        var buffer = new byte[64 * 1024];
        for (int read; bytes.Length <= files.MaxBytes && (read = await content.ReadAsync(buffer, cancel)) > 0; )
            await bytes.WriteAsync(buffer.AsMemory(0, read), cancel);
        return bytes.Length <= files.MaxBytes ? bytes.ToArray() : null;
    }

    private UploadedEdition? Read(RegulationRequest request, FieldErrors errors)
    {
        var known = ReplaceableDocuments();
        var number = ReadRequired(
            "number",
            request.Number,
            "Đề nghị ghi số văn bản, ví dụ 208-QĐ/TW.",
            "Enter its number, such as 208-QĐ/TW."
        );
        var date = ReadDate("date", request.Date);
        var firstDay = ReadDate("firstDay", request.FirstDay);
        if (date > clock.Today)
            errors.Add("date", "Ngày văn bản ở sau hôm nay.", "The document date cannot be in the future.");
        if (firstDay != default && firstDay < date)
            errors.Add(
                "firstDay",
                "Ngày có hiệu lực không được trước ngày văn bản.",
                "The first day cannot be before the document date."
            );

        var name = new DocumentName(number, date);
        var sameDocument = known.FirstOrDefault(name.Is);
        var replaced = known.FirstOrDefault(basis => $"{DocumentName.From(basis)}" == request.Replaces);
        if (replaced is null && !string.IsNullOrWhiteSpace(request.Replaces))
            errors.Add("replaces", "Đề nghị chọn một văn bản trong danh sách.", "Choose a document from the list.");
        else if (date != default && replaced?.Date > date)
            errors.Add(
                "replaces",
                "Văn bản bị thay thế phải ban hành trước văn bản này.",
                "The replaced document must be older than this one."
            );

        var defaults = sameDocument ?? replaced;
        var type = ReadRequired(
            "type",
            request.Type.TrimOrNull() ?? defaults?.Type,
            "Đề nghị ghi loại văn bản, ví dụ Quy định.",
            "Enter the document type, such as Quy định."
        );
        var issuer = ReadRequired(
            "issuer",
            request.Issuer.TrimOrNull() ?? defaults?.Issuer,
            "Đề nghị ghi cơ quan ban hành.",
            "Enter the issuer."
        );
        var replaces = replaced is null || name.Is(replaced) ? null : Generation.FromBasis(replaced);
        return errors.ToRefusal() is null
            ? new(new(type, sameDocument?.Number ?? number, date, issuer, firstDay), replaces)
            : null;

        string ReadRequired(string field, string? typed, string vi, string en)
        {
            var text = Spelling.Normalize(typed ?? "").Trim();
            if (text.Length == 0 || text.Any(char.IsControl))
                errors.Add(field, vi, en);
            else if (text.Length > MaxNameLength)
                errors.Add(field, $"Ghi tối đa {MaxNameLength} ký tự.", $"Enter at most {MaxNameLength} characters.");
            return text;
        }

        DateOnly ReadDate(string field, string? typed)
        {
            if (
                Dates.ParseIsoOrNull(typed) is { Year: > 1900 } day
                && day <= clock.Today.AddYears(OverrideCommands.YearsAhead)
            )
                return day;
            errors.Add(field, "Đề nghị ghi ngày, ví dụ 26/07/2026.", "Enter a date, such as 26/07/2026.");
            return default;
        }
    }
}
