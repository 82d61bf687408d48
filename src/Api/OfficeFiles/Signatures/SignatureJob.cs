using System.Security.Cryptography.X509Certificates;
using Procedures.Api.OfficeFiles.Isolation;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Checks the signatures of a PDF.</summary>
/// <param name="Certificates">the certificates of the trusted authorities, in DER</param>
/// <param name="Lists">their revocation lists, in DER</param>
public sealed record SignatureJob(
    byte[] File,
    IReadOnlyList<byte[]> Certificates,
    IReadOnlyList<byte[]> Lists,
    DateTimeOffset Now
) : ParserJob<SignatureVerdict>
{
    /// <summary>Our PDF, with which the file must begin. Null: another system has made the file.</summary>
    public byte[]? Original { get; init; }

    /// <summary>The texts of <see cref="Original"/> over which a signature or a seal may lie.</summary>
    public IReadOnlyList<string> SignatureBlocks { get; init; } = [];

    internal override SignatureVerdict Run()
    {
        var authorities = new TrustedAuthorities(
            [.. Certificates.Select(encoded => X509CertificateLoader.LoadCertificate(encoded))],
            [.. Lists.SelectMany(RevocationList.Read)]
        );
        return Original is null
            ? SignedPdf.CheckForeign(File, authorities, Now)
            : SignedPdf.Check(File, Original, SignatureBlocks, authorities, Now);
    }
}
