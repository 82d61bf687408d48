using System.Security.Cryptography.X509Certificates;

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

    /// <summary>A certificate of the chain is not valid at the time of signing.</summary>
    Expired,

    UnknownIssuer,

    /// <summary>The certificate's key usage does not allow signing.</summary>
    NotForSigning,

    /// <summary>Something other than a signature was added before signing.</summary>
    ContentChanged,

    /// <summary>The picture of a signature lies over the text, or is too large.</summary>
    ContentCovered,

    /// <summary>A certificate of the chain was revoked by the time of signing.</summary>
    Revoked,

    /// <summary>A time stamp of the whole document does not verify.</summary>
    UnknownTimeStamp,

    /// <summary>The parser cannot read the PDF.</summary>
    Unreadable,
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
)
{
    /// <summary>The time of signing by a time stamp that verifies. Null: there is none.</summary>
    public DateTimeOffset? StampedAt { get; init; }

    /// <summary>A current revocation list of the certificate's issuer was available.</summary>
    public bool RevocationChecked { get; init; }

    /// <summary>When the certificate, or one above it, was revoked. In an accepted file that is after the signing.</summary>
    public DateTimeOffset? RevokedAt { get; init; }

    internal static CertificateHolder From(X509Certificate2 certificate) =>
        new(
            Name: certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false),
            Subject: certificate.Subject,
            IssuedBy: certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: true),
            SerialNumber: certificate.SerialNumber,
            ValidUntil: certificate.NotAfter.ToUniversalTime()
        );
}

/// <param name="Fault">null: the file is accepted</param>
/// <param name="Holders">in the order of signing; if a certificate is rejected, only its holder</param>
public sealed record SignatureVerdict(SignatureFault? Fault, IReadOnlyList<CertificateHolder> Holders);
