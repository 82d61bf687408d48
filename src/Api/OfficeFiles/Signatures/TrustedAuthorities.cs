using System.Security.Cryptography.X509Certificates;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>
/// Validates certificates against the given roots only. It trusts neither the machine's roots nor those in a signed
/// file, and makes no network requests.
/// </summary>
/// <param name="certificates">the trusted roots, and certificates between them and the signers</param>
/// <param name="lists">a list counts only for the authority that has signed it</param>
internal sealed class TrustedAuthorities(X509Certificate2Collection certificates, IReadOnlyList<RevocationList> lists)
{
    private const X509KeyUsageFlags SigningUsages =
        X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.NonRepudiation;

    internal X509Certificate2Collection Certificates => certificates;

    /// <summary>
    /// Validates a signer's certificate at the time of signing. That is the time in the time stamp, or else the time of
    /// the upload.
    /// </summary>
    /// <param name="stampedAt">null: no time stamp verifies. The time within a signature is only the signer's claim</param>
    internal (SignatureFault? Fault, CertificateHolder Holder) ValidateSigner(
        CmsSignature signature,
        DateTimeOffset? stampedAt,
        DateTimeOffset now
    )
    {
        var certificate = signature.Certificate;
        var holder = CertificateHolder.From(certificate) with { StampedAt = stampedAt };

        // A time stamp service's clock may be fast or slow. That alone must not cause a file to be refused.
        var signedAt = stampedAt < now ? stampedAt.Value : now;
        var chain = BuildChain(certificate, signature.Enclosed, signedAt);
        if (chain.Fault == SignatureFault.Expired && signedAt != now)
        {
            signedAt = now;
            chain = BuildChain(certificate, signature.Enclosed, now);
        }
        if (chain.Fault is not null)
            return (chain.Fault, holder);
        if (!MaySign(certificate))
            return (SignatureFault.NotForSigning, holder);

        holder = holder with
        {
            RevokedAt = chain.Links.Min(RevokedAt),
            RevocationChecked =
                chain.Links is [var signerLink, ..] && signerLink.Lists.Any(list => list.Covers(certificate, now)),
        };
        return (holder.RevokedAt <= signedAt ? SignatureFault.Revoked : null, holder);
    }

    /// <summary>
    /// A revoked service is not trusted even for earlier times, because a thief with its key could put any time in a
    /// stamp.
    /// </summary>
    internal bool TrustsTimeStampService(
        X509Certificate2 service,
        X509Certificate2Collection enclosed,
        DateTimeOffset time
    ) =>
        BuildChain(service, enclosed, time) is { Fault: null } chain
        && chain.Links.All(link => RevokedAt(link) is null);

    private Chain BuildChain(X509Certificate2 certificate, X509Certificate2Collection enclosed, DateTimeOffset time)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            VerificationTime = time.UtcDateTime,
        };
        chain.ChainPolicy.CustomTrustStore.AddRange(certificates);
        chain.ChainPolicy.ExtraStore.AddRange(enclosed);
        if (!chain.Build(certificate))
        {
            var isOnlyOutOfDate = chain.ChainStatus.All(status => status.Status == X509ChainStatusFlags.NotTimeValid);
            return new(isOnlyOutOfDate ? SignatureFault.Expired : SignatureFault.UnknownIssuer, []);
        }

        var upToRoot = chain.ChainElements.Select(element => element.Certificate).ToList();
        var links = upToRoot.Zip(upToRoot.Skip(1), (issued, issuer) => new Link(issued, ListsOf(issuer)));
        return new(null, [.. links]);
    }

    /// <summary>Newest first.</summary>
    private List<RevocationList> ListsOf(X509Certificate2 authority) =>
        [.. lists.Where(list => list.IsSignedBy(authority)).OrderByDescending(list => list.IssuedAt)];

    /// <summary>A revocation is final, so an outdated list proves it too. A suspension counts only in the newest list.</summary>
    private static DateTimeOffset? RevokedAt(Link link) =>
        link.Lists.Min(list =>
            list.EntryOf(link.Certificate) is { } entry && (!entry.IsOnHold || list == link.Lists[0])
                ? entry.RevokedAt
                : (DateTimeOffset?)null
        );

    private static bool MaySign(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509KeyUsageExtension>().All(usage => (usage.KeyUsages & SigningUsages) != 0);

    /// <param name="Links">from the certificate itself up to the one below the root</param>
    private sealed record Chain(SignatureFault? Fault, List<Link> Links);

    /// <param name="Lists">the revocation lists of the certificate's issuer</param>
    private sealed record Link(X509Certificate2 Certificate, List<RevocationList> Lists);
}
