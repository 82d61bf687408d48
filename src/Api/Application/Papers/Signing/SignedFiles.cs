using System.Security.Cryptography;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Checks a signed PDF against the original that was handed out, and keeps it. The program itself never signs.</summary>
[Singleton]
public sealed class SignedFiles(
    NumberedPapers numberedPapers,
    SignedFileStore files,
    SigningRoots roots,
    SigningRemarks remarks,
    UploadAllowances allowances,
    UploadParser parser,
    CaseRunner runner,
    CaseClock clock
)
{
    public const int MaxBytes = 10 * 1024 * 1024;

    private static readonly Refusal SigningUnavailable = new(
        "takes-no-signature",
        "Văn bản này không nhận bản ký số: đã hết hiệu lực, hoặc ký số chưa được bật.",
        "You cannot add a signed file: this paper is no longer in force, or signing is not set up."
    );

    /// <summary>Null: the paper has no such signed file for the viewer.</summary>
    public async Task<PaperPdf?> FindSignedAsync(Viewer viewer, CaseId id, string paper, string file) =>
        file != SignedFileStore.Original
        && await numberedPapers.FindAsync(viewer, id, paper) is { FilesKey: { } key } found
        && await files.ContentAsync(key, file) is { } content
            ? new($"{found.Printed.FileName} đã ký số", content)
            : null;

    /// <summary>A file that fails a check is not kept. The same file twice is kept once.</summary>
    /// <param name="upload">read into memory before its exact size is checked, so limit the request too</param>
    public async Task<Refusal?> UploadAsync(Viewer viewer, CaseId id, string paper, Stream upload)
    {
        if (await numberedPapers.FindAsync(viewer, id, paper) is not { } found)
            return Refusals.NotFound;
        if (found is not { TakesSignatures: true, FilesKey: { } key })
            return SigningUnavailable;
        if (!found.MayUpload)
            return Refusal.NotAllowed;

        var content = await SignedUpload.ReadAsync(upload, viewer, allowances);
        if (content.IsRefused)
            return content.Refusal;
        // nobody has downloaded our PDF yet, so the upload cannot be a signed copy of it
        if (await files.ContentAsync(key, SignedFileStore.Original) is not { } original)
            return SignatureWords.RefusalOf(SignatureFault.OtherFile);

        var job = roots.JobFor(content.Value, clock.Real.InVietnam) with
        {
            Original = original,
            SignatureBlocks = PaperText.SignatureBlocks(found.Printed.Html),
        };
        var holders = await SignedUpload.CheckAsync(job, parser);
        return holders.IsRefused ? holders.Refusal : await StoreAsync(viewer, found, content.Value, holders.Value);
    }

    /// <summary>Records that the paper's signer accepts a file whose certificates the system could not confirm.</summary>
    public async Task<Refusal?> AcceptAsync(Viewer viewer, CaseId id, string paper, string file, string? reason)
    {
        if (
            await numberedPapers.FindAsync(viewer, id, paper) is not { FilesKey: { } key } found
            || (await files.ReportsAsync(key)).Select(SignedFileReport.Read).FirstOrDefault(stored => stored.Id == file)
                is not { } report
        )
            return Refusals.NotFound;
        if (!found.MayAccept)
            return Refusal.NotAllowed;
        if (SignatureWords.ViewOf(report, found, Language.Vietnamese).Validity == SignedFileView.Valid)
            return null;
        if (ApprovalCommands.ValidateAcceptance(reason?.Trim()) is { } noReason)
            return noReason;

        var acceptance = new SignatureAcceptance(viewer.Name, clock.Real.InVietnam, reason!.Trim());
        var remark =
            $"Chấp nhận chữ ký số chưa được xác nhận của văn bản số {found.Paper.Number}, vì: {acceptance.Reason}";
        var acceptedKey = SignedFileStore.AcceptedKey(key);
        var content = JsonSerializer.SerializeToUtf8Bytes(acceptance, CaseJson.Options);
        var batch = new ManyCommands(
            [.. remarks.CreateCommands(found.Case, found.Paper.Step, viewer, remark)],
            [files.BuildAddCall(acceptedKey, file, id, report: null, content)]
        );
        return await runner.RunUnlessAnyRefusedAsync(async transaction =>
            await SignedFileStore.HasFileAsync(transaction, acceptedKey, file) ? new([], []) : batch
        );
    }

    private async Task<Refusal?> StoreAsync(
        Viewer viewer,
        NumberedPaper found,
        byte[] content,
        IReadOnlyList<CertificateHolder> holders
    )
    {
        var id = Convert.ToHexStringLower(SHA256.HashData(content));
        if (await files.ContentAsync(found.FilesKey!, id) is not null)
            return null;
        var report = JsonSerializer.Serialize(
            new SignedFileReport(id, clock.Real, viewer.Name, holders),
            CaseJson.Options
        );
        var names = string.Join(", ", holders.Select(holder => holder.Name));
        var remark = $"Lưu bản ký số của văn bản số {found.Paper.Number}. Chữ ký số của: {names}.";
        var batch = new ManyCommands(
            [.. remarks.CreateCommands(found.Case, found.Paper.Step, viewer, remark)],
            [files.BuildAddCall(found.FilesKey!, id, found.Case.Id, report, content)]
        );
        return await runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(batch));
    }
}
