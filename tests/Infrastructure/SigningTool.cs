using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Procedures.Tests;

/// <summary>A signer's own tool: Poppler's pdfsig, with certificates of an authority that is made for the test.</summary>
public sealed class SigningTool : IDisposable
{
    private static readonly DateTimeOffset Now = TimeProvider.System.GetUtcNow();

    private readonly TemporaryFolder folder = new();
    private readonly X509Certificate2 root = NewAuthority("CN=Root for tests", issuer: null);
    private readonly X509Certificate2 intermediate;

    public SigningTool()
    {
        intermediate = NewAuthority("CN=Authority for tests", root);
        File.WriteAllText(RootsFile, root.ExportCertificatePem());
        File.WriteAllText(folder.File("intermediate.pem"), intermediate.ExportCertificatePem());
    }

    public string RootsFile => folder.File("root.pem");

    /// <summary>Signs with a new certificate in this name.</summary>
    /// <param name="options">further options of pdfsig; "-sign FIELD" fills a field that is there</param>
    public async Task<byte[]> SignAsync(
        byte[] pdf,
        string name,
        bool expired = false,
        string options = "-add-signature"
    )
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest(
            $"CN={name}, OU={Guid.NewGuid()}",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        );
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.NonRepudiation, true)
        );
        using var certificate = request.Create(
            intermediate,
            Now.AddDays(-20),
            Now.AddDays(expired ? -10 : 10),
            NewSerial()
        );
        using var withKey = certificate.CopyWithPrivateKey(key);
        await File.WriteAllTextAsync(folder.File("signer.pem"), certificate.ExportCertificatePem());
        await File.WriteAllBytesAsync(
            folder.File("signer.p12"),
            withKey.ExportPkcs12(Pkcs12ExportPbeParameters.Pbes2Aes256Sha256, "test")
        );
        var nickname = certificate.Thumbprint;
        await RunAsync(
            pdf,
            $"""
            certutil -A -d . -n {nickname} -t ,, -i signer.pem
            pk12util -d . -i signer.p12 -W test
            pdfsig -nssdir . -nick {nickname} {options} in.pdf out.pdf
            """
        );
        return await File.ReadAllBytesAsync(folder.File("out.pdf"));
    }

    /// <summary>What pdfsig says of a file. Its exit code says nothing. The certificates name no OCSP server, so it asks nobody.</summary>
    public Task<string> ReportAsync(byte[] pdf) => RunAsync(pdf, "pdfsig -nssdir . in.pdf || true");

    public void Dispose()
    {
        root.Dispose();
        intermediate.Dispose();
        folder.Dispose();
    }

    private async Task<string> RunAsync(byte[] pdf, string script)
    {
        const string Prepare = """
            if [ ! -f cert9.db ]; then
                certutil -N -d . --empty-password
                certutil -A -d . -n root -t C,C,C -i root.pem
                certutil -A -d . -n intermediate -t ,, -i intermediate.pem
            fi
            """;
        await File.WriteAllBytesAsync(folder.File("in.pdf"), pdf);
        return await Bash.RunAsync($"{Prepare}\n{script}", folder.Path);
    }

    private static X509Certificate2 NewAuthority(string name, X509Certificate2? issuer)
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest(
            $"{name}, OU={Guid.NewGuid()}",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        );
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        if (issuer is null)
            return request.CreateSelfSigned(Now.AddDays(-40), Now.AddDays(40));
        using var certificate = request.Create(issuer, Now.AddDays(-30), Now.AddDays(30), NewSerial());
        return certificate.CopyWithPrivateKey(key);
    }

    private static byte[] NewSerial() => RandomNumberGenerator.GetBytes(16);
}
