using System.Security.Cryptography.X509Certificates;
using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.X509;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>A certificate revocation list (CRL) that the operator has supplied.</summary>
public sealed class RevocationList
{
    private readonly X509Crl crl;
    private readonly IssuingDistributionPoint? scope;
    private readonly Dictionary<BigInteger, Entry> entries = [];

    private RevocationList(X509Crl crl)
    {
        this.crl = crl;
        scope = IssuingDistributionPoint.GetInstance(
            crl.GetExtensionValue(X509Extensions.IssuingDistributionPoint)?.GetOctets()
        );
        foreach (var entry in crl.GetRevokedCertificates() ?? new HashSet<X509CrlEntry>())
        {
            var reason = DerEnumerated
                .GetInstance(entry.GetExtensionValue(X509Extensions.ReasonCode)?.GetOctets())
                ?.IntValueExact;
            if (reason != CrlReason.RemoveFromCrl)
                entries[entry.SerialNumber] = new(ToUtc(entry.RevocationDate), reason == CrlReason.CertificateHold);
        }
    }

    /// <summary>When the next list is due. A list that does not say so is never current.</summary>
    public DateTimeOffset ExpiresAt => ToUtc(crl.NextUpdate ?? crl.ThisUpdate);

    /// <summary>A delta list has only the changes since a complete list.</summary>
    public bool IsDelta => crl.GetExtensionValue(X509Extensions.DeltaCrlIndicator) is not null;

    /// <summary>
    /// A key that is equal for lists that replace each other: they have the same authority, signing key and
    /// distribution point.
    /// </summary>
    public string Series =>
        string.Join(
            '/',
            crl.IssuerDN,
            crl.GetExtensionValue(X509Extensions.AuthorityKeyIdentifier),
            crl.GetExtensionValue(X509Extensions.IssuingDistributionPoint)
        );

    /// <summary>The list in DER.</summary>
    public byte[] Encoded => crl.GetEncoded();

    internal DateTimeOffset IssuedAt => ToUtc(crl.ThisUpdate);

    /// <summary>The lists of a PEM or DER file. Empty: the file holds none that can be read.</summary>
    public static IReadOnlyList<RevocationList> Read(byte[] file)
    {
        try
        {
            return [.. new X509CrlParser().ReadCrls(file).Select(crl => new RevocationList(crl))];
        }
#pragma warning disable CA1031 // the parser throws exceptions of many types for a damaged file
        catch (Exception)
#pragma warning restore CA1031
        {
            return [];
        }
    }

    /// <summary>Whether the list bears the authority's name and its signature.</summary>
    internal bool IsSignedBy(X509Certificate2 authority)
    {
        if (!crl.IssuerDN.Equivalent(X509Name.GetInstance(authority.SubjectName.RawData)))
            return false;
        try
        {
            return crl.IsSignatureValid(PublicKeyFactory.CreateKey(authority.PublicKey.ExportSubjectPublicKeyInfo()));
        }
#pragma warning disable CA1031 // the library throws exceptions of many types for an unknown algorithm
        catch (Exception)
#pragma warning restore CA1031
        {
            return false;
        }
    }

    internal Entry? EntryOf(X509Certificate2 certificate) =>
        entries.GetValueOrDefault(new BigInteger(certificate.SerialNumberBytes.ToArray()));

    /// <summary>Whether the list is current, and would name this signer's certificate if it were revoked.</summary>
    internal bool Covers(X509Certificate2 certificate, DateTimeOffset now)
    {
        var isCurrent = crl.NextUpdate is { } next && now <= ToUtc(next);
        // an authority takes expired certificates off its list
        var isIssuedBeforeExpiry = crl.ThisUpdate <= certificate.NotAfter.ToUniversalTime();
        return isCurrent && isIssuedBeforeExpiry && !IsDelta && IsInScope(certificate);
    }

    /// <summary>An authority may split its list into parts. A certificate then names its part.</summary>
    private bool IsInScope(X509Certificate2 certificate)
    {
        if (scope is null)
            return true;
        if (scope.OnlyContainsCACerts || scope.OnlyContainsAttributeCerts || scope.OnlySomeReasons is not null)
            return false;
        if (scope.DistributionPoint?.Name is not GeneralNames namesOfPart)
            return scope.DistributionPoint is null;
        var namedByCertificate = certificate.Extensions[X509Extensions.CrlDistributionPoints.Id]?.RawData ?? [];
        return namesOfPart.GetNames().Any(name => namedByCertificate.AsSpan().IndexOf(name.GetDerEncoded()) >= 0);
    }

    private static DateTimeOffset ToUtc(DateTime time) => new(time.Ticks, TimeSpan.Zero);

    /// <param name="IsOnHold">the certificate is only suspended, so a later list may leave it out again</param>
    internal sealed record Entry(DateTimeOffset RevokedAt, bool IsOnHold);
}
