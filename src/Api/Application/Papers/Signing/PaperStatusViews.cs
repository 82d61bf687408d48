using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Signatures;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Whether a numbered paper is still in force, and its signed files.</summary>
public sealed record PaperStatusView(string Case, string CaseNumber, PaperView Paper, bool InForce, string Words)
{
    /// <summary>The later papers that correct this one.</summary>
    public IReadOnlyList<PaperView> Corrections { get; init; } = [];

    /// <summary>What every copy of the paper says above its text, such as that it was corrected.</summary>
    public IReadOnlyList<string> Notices { get; init; } = [];

    /// <summary>Newest first.</summary>
    public IReadOnlyList<SignedFileView> SignedFiles { get; init; } = [];

    public bool MayUpload { get; init; }

    /// <summary>The viewer is the paper's signer, and may accept an unconfirmed file.</summary>
    public bool MayAccept { get; init; }
}

/// <summary>A file whose signatures are intact and come from a trusted authority.</summary>
/// <param name="Id">its SHA-256</param>
public sealed record SignedFileView(
    string Id,
    DateTimeOffset CheckedAt,
    string UploadedBy,
    IReadOnlyList<PaperSignatureView> Signatures
)
{
    public const string Valid = "valid",
        Unconfirmed = "unconfirmed",
        Accepted = "accepted";

    /// <summary>
    /// valid if all its signatures are valid. Otherwise unconfirmed, or accepted once the paper's signer has accepted
    /// it.
    /// </summary>
    public string Validity =>
        (Signatures.All(signature => signature.IsValid), Acceptance) switch
        {
            (true, _) => Valid,
            (false, null) => Unconfirmed,
            (false, not null) => Accepted,
        };

    public SignatureAcceptance? Acceptance { get; init; }

    /// <summary>How a file from the national system compared with our text. Null: it is our own PDF.</summary>
    public TextComparisonResult? Comparison { get; init; }
}

/// <param name="Whose">whose name the certificate has: signer, issuer or other</param>
public sealed record PaperSignatureView(CertificateHolder Certificate, string Whose, string Words)
{
    public const string Other = "other";

    /// <summary>The certificate is in the name of the signer or the issuer, and was checked against a current revocation list.</summary>
    public bool IsValid => Whose != Other && Certificate.RevocationChecked;
}

// It is stored as JSON, so its names must never change.
/// <summary>The signer's statement that an unconfirmed file is the signed paper.</summary>
public sealed record SignatureAcceptance(string By, DateTimeOffset At, string Reason);

/// <param name="Reason">why the signer accepts the file</param>
public sealed record AcceptSignedFileRequest(string? Reason);
