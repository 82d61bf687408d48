using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// A certificate for an office that has none, as PEM texts. Phones trust only certificate authorities, so it comes with
/// its own authority. That authority's private key is never stored, so nobody can use it to sign a certificate for
/// another site.
/// </summary>
internal sealed record OfficeCertificate(string Certificate, string Key, string Authority)
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    /// <summary>Apple's devices accept no more than 825 days.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(820);

    public static OfficeCertificate Make(string host, DateTimeOffset now)
    {
        // the clock of a device may be behind
        var from = now.AddDays(-1);
        using var authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var authority = AuthorityRequest(authorityKey, now).CreateSelfSigned(from, now + Lifetime);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var site = SiteRequest(host, key, authority)
            .Create(authority, from, authority.NotAfter, RandomNumberGenerator.GetBytes(16));
        return new(site.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem(), authority.ExportCertificatePem());
    }

    private static CertificateRequest AuthorityRequest(ECDsa key, DateTimeOffset now)
    {
        var request = new CertificateRequest($"CN=Procedures {now:yyyy-MM-dd HHmmss}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(0));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return request;
    }

    private static CertificateRequest SiteRequest(string host, ECDsa key, X509Certificate2 authority)
    {
        var names = new SubjectAlternativeNameBuilder();
        if (IPAddress.TryParse(host, out var address))
            names.AddIpAddress(address);
        else
            names.AddDnsName(host);
        var request = new CertificateRequest("CN=Procedures", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForEndEntity());
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true)
        );
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new(ServerAuthentication)], critical: false)
        );
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
                authority,
                includeKeyIdentifier: true,
                includeIssuerAndSerial: false
            )
        );
        return request;
    }
}
