using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Signing;

/// <summary>The certificate authorities that the operator trusts: the PEM file that Signing:Roots names.</summary>
public sealed class SigningRoots
{
    /// <exception cref="ConfigurationFaultException">The file cannot be read, or holds no certificate.</exception>
    public SigningRoots(IConfiguration configuration)
    {
        if (configuration["Signing:Roots"] is { Length: > 0 } file && !TryImport(file))
            throw new ConfigurationFaultException(
                $"Signing:Roots phải là tệp PEM đọc được, có ít nhất một chứng thư: {file}",
                $"Signing:Roots must name a readable PEM file with at least one certificate: {file}"
            );
    }

    public X509Certificate2Collection Certificates { get; } = [];

    public bool AreConfigured => Certificates.Count > 0;

    private bool TryImport(string file)
    {
        try
        {
            Certificates.ImportFromPemFile(file);
            return AreConfigured;
        }
        catch (Exception unreadable)
            when (unreadable is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return false;
        }
    }
}
