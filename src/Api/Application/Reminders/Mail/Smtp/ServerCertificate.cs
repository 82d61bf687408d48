using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>Checks by its certificate that a mail server is the one named in the settings.</summary>
internal static class ServerCertificate
{
    /// <param name="file">a PEM file with the customer's own authorities, which alone are trusted; null: trust those of this machine</param>
    public static RemoteCertificateValidationCallback CreateValidator(string? file)
    {
        if (file is null)
            return (_, _, _, errors) => errors == SslPolicyErrors.None;
        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPemFile(file);
        return (_, certificate, chain, errors) =>
            certificate is not null
            && (errors & ~SslPolicyErrors.RemoteCertificateChainErrors) == SslPolicyErrors.None
            && IsIssuedBy(certificate, chain, authorities);
    }

    private static bool IsIssuedBy(
        X509Certificate certificate,
        X509Chain? presentedChain,
        X509Certificate2Collection authorities
    )
    {
        using var chain = new X509Chain
        {
            ChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            },
        };
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        if (presentedChain is not null)
            chain.ChainPolicy.ExtraStore.AddRange(presentedChain.ChainPolicy.ExtraStore);
        using var serverCertificate = new X509Certificate2(certificate);
        return chain.Build(serverCertificate);
    }
}
