using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Shared;

/// <summary>The certificate with which the host itself serves HTTPS.</summary>
public sealed class SiteCertificate
{
    public const string FileSetting = "Https:Certificate";
    public const string KeySetting = "Https:Key";

    /// <summary>A certificate is replaced this long before it expires.</summary>
    public static readonly TimeSpan RenewalTime = TimeSpan.FromDays(30);

    public SiteCertificate(IConfiguration configuration)
        : this(configuration[FileSetting], configuration[KeySetting]) { }

    /// <param name="file">PEM: the site's certificate, and then those of its authorities</param>
    /// <param name="keyFile">PEM; null if the key is in <paramref name="file"/></param>
    public SiteCertificate(string? file, string? keyFile)
    {
        if (string.IsNullOrEmpty(file))
            return;
        try
        {
            Own = X509Certificate2.CreateFromPemFile(file, keyFile.TrimOrNull());
            Chain.ImportFromPemFile(file);
        }
        catch (Exception fault)
            when (fault is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new ConfigurationFaultException(
                $"{FileSetting}, {KeySetting}: cần chứng thư và khóa riêng của nó, dạng PEM, không đặt mật khẩu. {fault.Message}",
                $"{FileSetting}, {KeySetting}: a certificate and its private key are needed, as PEM files without a password. {fault.Message}",
                fault
            );
        }
    }

    /// <summary>
    /// The site's certificate with its private key. Null if a proxy serves HTTPS, or if HTTPS is not used.
    /// </summary>
    public X509Certificate2? Own { get; }

    public X509Certificate2Collection Chain { get; } = [];
}
