using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Reads an uploaded PDF within the limits of one file and of one person, and checks its signatures.</summary>
internal static class SignedUpload
{
    public static async Task<Result<byte[]>> ReadAsync(Stream upload, Viewer by, UploadAllowances allowances)
    {
        using var buffer = new MemoryStream();
        await upload.CopyToAsync(buffer);
        if (buffer.Length > SignedFiles.MaxBytes)
            return Refusals.TooLarge(SignedFiles.MaxBytes);
        return allowances.TryTake(by.Person, (int)buffer.Length) ? buffer.ToArray() : UploadAllowances.LimitReached;
    }

    /// <returns>the signers, in the order of signing</returns>
    public static async Task<Result<CertificateHolder[]>> CheckAsync(SignatureJob job, UploadParser parser)
    {
        var verdict = (await parser.RunAsync(job)).Answer ?? new(SignatureFault.Unreadable, []);
        return verdict.Fault is { } fault
            ? SignatureWords.RefusalOf(fault, verdict.Holders.SingleOrDefault())
            : verdict.Holders.ToArray();
    }
}
