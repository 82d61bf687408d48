namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Why a file is not accepted as the signed form of a paper.</summary>
public enum SignatureFault
{
    NotSigned,

    /// <summary>The signature is of a kind that is not checked, or its hash is too weak.</summary>
    Unsupported,

    /// <summary>The signed bytes have changed.</summary>
    Altered,

    /// <summary>The file does not begin with the bytes that were handed out.</summary>
    OtherFile,

    AddedAfterSigning,

    /// <summary>A certificate of the chain is not valid at the time of the check.</summary>
    Expired,

    UnknownIssuer,

    /// <summary>The certificate's key usage does not allow signing.</summary>
    NotForSigning,

    /// <summary>Something other than a signature was added before signing.</summary>
    ContentChanged,

    /// <summary>The picture of a signature lies over the text, or is too large.</summary>
    ContentCovered,
}

/// <summary>Whose certificate made a signature. It is stored as JSON: its names never change.</summary>
/// <param name="Name">the common name</param>
/// <param name="Subject">the whole distinguished name</param>
public sealed record CertificateHolder(
    string Name,
    string Subject,
    string IssuedBy,
    string SerialNumber,
    DateTimeOffset ValidUntil
);

/// <param name="Fault">null: the file is accepted</param>
/// <param name="Holders">in the order of signing; with the fault of a certificate, its holder alone</param>
public sealed record SignatureVerdict(SignatureFault? Fault, IReadOnlyList<CertificateHolder> Holders);
