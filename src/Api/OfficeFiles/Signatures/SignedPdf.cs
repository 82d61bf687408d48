namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Checks the signatures of a PDF, and that nothing but signatures and validation data was added to it.</summary>
internal static class SignedPdf
{
    private const int MaxSignatures = 10;

    /// <summary>Checks a file that must be a PDF of ours with signatures appended.</summary>
    /// <param name="signatureBlocks">the texts over which a signature or a seal may lie</param>
    public static SignatureVerdict Check(
        byte[] file,
        byte[] original,
        IReadOnlyList<string> signatureBlocks,
        TrustedAuthorities authorities,
        DateTimeOffset now
    )
    {
        var (fault, revisions) = ReadAndCheckIntegrity(file);
        if (fault is not null)
            return new(fault, []);
        if (!file.AsSpan().StartsWith(original))
            return new(SignatureFault.OtherFile, []);
        return Validate(revisions, authorities, now, () =>
            PdfRevisions.CheckAfterOriginal(file, original, revisions, signatureBlocks)
        );
    }

    /// <summary>Checks a file that another system has made. What its first signer signed must not have changed since.</summary>
    public static SignatureVerdict CheckForeign(byte[] file, TrustedAuthorities authorities, DateTimeOffset now)
    {
        var (fault, revisions) = ReadAndCheckIntegrity(file);
        return fault is null
            ? Validate(revisions, authorities, now, () => PdfRevisions.CheckAfterFirstSignature(file, revisions))
            : new(fault, []);
    }

    private static (SignatureFault? Fault, List<SignedRevision> Revisions) ReadAndCheckIntegrity(byte[] file)
    {
        var ranges = SignedRange.Read(file);
        if (ranges.Count > MaxSignatures)
            return (SignatureFault.Unsupported, []);
        if (!ranges.All(range => range.Fits(file)))
            return (SignatureFault.Altered, []);

        var revisions = ranges.ConvertAll(range => SignedRevision.Read(file, range));
        var fault = revisions.Select(revision => revision.CheckIntegrity()).FirstOrDefault(found => found is not null);
        if (fault is null && revisions.All(revision => revision.Signature is null))
            fault = SignatureFault.NotSigned;
        return (fault, revisions);
    }

    /// <param name="checkContent">comes last, so that the PDF parser reads only files that a trusted person has signed</param>
    private static SignatureVerdict Validate(
        List<SignedRevision> revisions,
        TrustedAuthorities authorities,
        DateTimeOffset now,
        Func<SignatureFault?> checkContent
    )
    {
        var documentTimes = revisions.ConvertAll(revision => revision.Stamp?.VerifiedTime(authorities));
        var holders = new List<CertificateHolder>();
        foreach (var (index, revision) in revisions.Index())
        {
            if (revision.Signature is not { } signature)
            {
                if (documentTimes[index] is null)
                    return new(SignatureFault.UnknownTimeStamp, []);
                continue;
            }

            // a time stamp of the whole document also proves the signatures before it
            var stampedAt = signature.StampedAt(authorities) ?? documentTimes.Skip(index).Min();
            var (fault, holder) = authorities.ValidateSigner(signature, stampedAt, now);
            if (fault is not null)
                return new(fault, [holder]);
            holders.Add(holder);
        }
        return checkContent() is { } changed ? new(changed, []) : new(null, holders);
    }
}
