namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>A revision of a PDF that ends with a signature or with a document time stamp. With neither, it is of an unknown kind.</summary>
internal sealed record SignedRevision(SignedRange Range, CmsSignature? Signature, TimeStamp? Stamp)
{
    public static SignedRevision Read(byte[] file, SignedRange range)
    {
        if (range.Signature(file) is not { } encoded)
            return new(range, Signature: null, Stamp: null);
        var signedBytes = range.SignedBytes(file);
        return TimeStamp.Read(encoded, signedBytes) is { } stamp
            ? new(range, Signature: null, stamp)
            : new(range, CmsSignature.Read(encoded, signedBytes), Stamp: null);
    }

    public SignatureFault? CheckIntegrity()
    {
        if (Stamp is not null)
            return Stamp.HasHashMismatch ? SignatureFault.Altered : null;
        return Signature is null ? SignatureFault.Unsupported : Signature.CheckIntegrity();
    }
}
