using System.Security.Cryptography.X509Certificates;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Checks that a file is a known PDF with nothing but valid signatures added.</summary>
public static class SignedPdf
{
    private const int MostSignatures = 10;

    /// <param name="signatureBlocks">the texts over which a signature or a seal may lie</param>
    /// <param name="authorities">the trusted roots, and certificates between them and the signers</param>
    /// <param name="now">certificates must be valid now: the time within a signature is only the signer's claim</param>
    public static SignatureVerdict Check(
        byte[] file,
        byte[] original,
        IReadOnlyList<string> signatureBlocks,
        X509Certificate2Collection authorities,
        DateTimeOffset now
    )
    {
        var ranges = SignedRange.In(file);
        if (ranges.Count == 0)
            return new(SignatureFault.NotSigned, []);
        if (ranges.Count > MostSignatures)
            return new(SignatureFault.Unsupported, []);

        var signatures = ranges.Select(range => CmsSignature.Read(file, range)).OfType<CmsSignature>().ToList();
        if (signatures.Any(signature => !signature.IsSupported))
            return new(SignatureFault.Unsupported, []);
        if (signatures.Count < ranges.Count || !signatures.All(signature => signature.IsIntact()))
            return new(SignatureFault.Altered, []);
        if (!file.AsSpan().StartsWith(original))
            return new(SignatureFault.OtherFile, []);
        if (ranges[^1].End != file.Length)
            return new(SignatureFault.AddedAfterSigning, []);

        foreach (var signature in signatures)
            if (signature.CheckCertificate(authorities, now) is { } fault)
                return new(fault, [signature.Holder]);

        // The PDF parser comes last, so it reads only bytes that a trusted person has signed.
        return PdfRevisions.Check(original, file, ranges, signatureBlocks) is { } changed
            ? new(changed, [])
            : new(null, [.. signatures.Select(signature => signature.Holder)]);
    }
}
