using System.Security.Cryptography;
using System.Security.Cryptography.Pkcs;
using System.Security.Cryptography.X509Certificates;
using Org.BouncyCastle.Cms;
using Org.BouncyCastle.Security;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>One detached signature of a PDF: adbe.pkcs7.detached or ETSI.CAdES.detached.</summary>
internal sealed class CmsSignature(SignedCms cms, byte[] encoded)
{
    private const string TimeStampAttribute = "1.2.840.113549.1.9.16.2.14";

    private static readonly HashAlgorithmName[] StrongHashes =
    [
        HashAlgorithmName.SHA256,
        HashAlgorithmName.SHA384,
        HashAlgorithmName.SHA512,
    ];

    public X509Certificate2 Certificate => Signer.Certificate!;

    /// <summary>The certificates that came with the signature. They may complete a chain, but are never trusted.</summary>
    public X509Certificate2Collection Enclosed => cms.Certificates;

    private SignerInfo Signer => cms.SignerInfos[0];

    /// <summary>Null unless it is a detached signature with one signer, their certificate and a strong hash.</summary>
    public static CmsSignature? Read(byte[] encoded, byte[] signedBytes)
    {
        try
        {
            var withoutContent = new SignedCms();
            withoutContent.Decode(encoded);
            var withFileContent = new SignedCms(new ContentInfo(signedBytes), detached: true);
            withFileContent.Decode(encoded);
            var isSupported =
                withoutContent.ContentInfo.Content.Length == 0
                && withFileContent.SignerInfos is [{ Certificate: not null, DigestAlgorithm.Value: { } oid }]
                && HashAlgorithmName.TryFromOid(oid, out var hash)
                && StrongHashes.Contains(hash);
            return isSupported ? new(withFileContent, encoded) : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns "altered" only if a change is proved, and "unsupported" if the signature cannot be checked. Returns null
    /// if it is intact.
    /// </summary>
    public SignatureFault? CheckIntegrity()
    {
        try
        {
            cms.CheckSignature(verifySignatureOnly: true);
            return null;
        }
        catch (CryptographicException)
        {
            // .NET fails in the same way for a wrong signature and for an algorithm that it does not know.
            return CheckWithBouncyCastle();
        }
    }

    /// <summary>The earliest time stamp of this signature that verifies. Null: it has none.</summary>
    public DateTimeOffset? StampedAt(TrustedAuthorities authorities)
    {
        var tokens = Signer
            .UnsignedAttributes.Cast<CryptographicAttributeObject>()
            .Where(attribute => attribute.Oid.Value == TimeStampAttribute)
            .SelectMany(attribute => attribute.Values.Cast<AsnEncodedData>());
        var signatureValue = Signer.GetSignature();
        return tokens.Min(token => TimeStamp.Read(token.RawData, signatureValue)?.VerifiedTime(authorities));
    }

    /// <summary>Bouncy Castle knows more algorithms, such as RSASSA-PSS with a salt of any length.</summary>
    private SignatureFault? CheckWithBouncyCastle()
    {
        try
        {
            if (HasHashMismatch())
                return SignatureFault.Altered;
            var content = new CmsProcessableByteArray(cms.ContentInfo.Content);
            var signer = new CmsSignedData(content, new MemoryStream(encoded)).GetSignerInfos().GetSigners().Single();
            var key = PublicKeyFactory.CreateKey(Certificate.PublicKey.ExportSubjectPublicKeyInfo());
            return signer.Verify(key) ? null : SignatureFault.Altered;
        }
#pragma warning disable CA1031 // the library throws exceptions of many types for what it does not know
        catch (Exception)
#pragma warning restore CA1031
        {
            return SignatureFault.Unsupported;
        }
    }

    /// <summary>Whether the hash that the signer has signed differs from the hash of the file.</summary>
    private bool HasHashMismatch()
    {
        var signedHash = Signer
            .SignedAttributes.Cast<CryptographicAttributeObject>()
            .SelectMany(attribute => attribute.Values.OfType<Pkcs9MessageDigest>())
            .FirstOrDefault();
        var algorithm = HashAlgorithmName.FromOid(Signer.DigestAlgorithm.Value!);
        var hashOfFile = CryptographicOperations.HashData(algorithm, cms.ContentInfo.Content);
        return signedHash is not null && !hashOfFile.SequenceEqual(signedHash.MessageDigest);
    }
}
