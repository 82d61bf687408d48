using System.Security.Cryptography;
using System.Security.Cryptography.Pkcs;
using System.Security.Cryptography.X509Certificates;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>One detached signature of a PDF: adbe.pkcs7.detached or ETSI.CAdES.detached.</summary>
internal sealed class CmsSignature(SignedCms cms, bool isDetached)
{
    private const X509KeyUsageFlags SigningUsages =
        X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.NonRepudiation;

    private static readonly HashAlgorithmName[] StrongHashes =
    [
        HashAlgorithmName.SHA256,
        HashAlgorithmName.SHA384,
        HashAlgorithmName.SHA512,
    ];

    public bool IsSupported =>
        isDetached
        && cms.SignerInfos is [{ Certificate: not null, DigestAlgorithm.Value: { } oid }]
        && HashAlgorithmName.TryFromOid(oid, out var hash)
        && StrongHashes.Contains(hash);

    public CertificateHolder Holder =>
        new(
            Name: Certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false),
            Subject: Certificate.Subject,
            IssuedBy: Certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: true),
            SerialNumber: Certificate.SerialNumber,
            ValidUntil: Certificate.NotAfter.ToUniversalTime()
        );

    private X509Certificate2 Certificate => cms.SignerInfos[0].Certificate!;

    /// <summary>Null: the gap of the range holds no signature.</summary>
    public static CmsSignature? Read(byte[] file, SignedRange range)
    {
        if (!range.Fits(file))
            return null;
        try
        {
            var encoded = range.Signature(file);
            var alone = new SignedCms();
            alone.Decode(encoded);
            var overFile = new SignedCms(new ContentInfo(range.SignedBytes(file)), detached: true);
            overFile.Decode(encoded);
            // The certificates are parsed only when somebody asks for them.
            _ = overFile.Certificates;
            return new(overFile, isDetached: alone.ContentInfo.Content.Length == 0);
        }
        catch (Exception unreadable) when (unreadable is FormatException or CryptographicException)
        {
            return null;
        }
    }

    public bool IsIntact()
    {
        try
        {
            cms.CheckSignature(verifySignatureOnly: true);
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    /// <summary>Trusts neither the machine's roots nor those in the file, and asks nobody over the network.</summary>
    public SignatureFault? CheckCertificate(X509Certificate2Collection authorities, DateTimeOffset now)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            VerificationTime = now.UtcDateTime,
        };
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        chain.ChainPolicy.ExtraStore.AddRange(cms.Certificates);
        if (!chain.Build(Certificate))
        {
            var isOnlyOutOfDate = chain.ChainStatus.All(status => status.Status == X509ChainStatusFlags.NotTimeValid);
            return isOnlyOutOfDate ? SignatureFault.Expired : SignatureFault.UnknownIssuer;
        }

        var usage = Certificate.Extensions.OfType<X509KeyUsageExtension>().FirstOrDefault();
        return usage is null || (usage.KeyUsages & SigningUsages) != 0 ? null : SignatureFault.NotForSigning;
    }
}
