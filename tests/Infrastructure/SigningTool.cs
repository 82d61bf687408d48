using System.Security.Cryptography.X509Certificates;

namespace Procedures.Tests;

/// <summary>A signer's own tool: Poppler's pdfsig, with certificates of an authority that is made for the test.</summary>
public sealed class SigningTool : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public SigningTool()
    {
        File.WriteAllText(RootsFile, Authority.Root.ExportCertificatePem());
        File.WriteAllText(folder.File("intermediate.pem"), Authority.Intermediate.ExportCertificatePem());
        Directory.CreateDirectory(ListsFolder);
    }

    public SigningAuthority Authority { get; } = new();

    public string RootsFile => folder.File("root.pem");

    /// <summary>Where the authority puts its revocation lists.</summary>
    public string ListsFolder => folder.File("lists");

    /// <summary>Signs with a new certificate in this name.</summary>
    /// <param name="revoked">the authority has revoked the certificate yesterday</param>
    /// <param name="options">further options of pdfsig; "-sign FIELD" fills a field that is there</param>
    public async Task<byte[]> SignAsync(
        byte[] pdf,
        string name,
        bool expired = false,
        bool revoked = false,
        string options = "-add-signature"
    )
    {
        using var certificate = Authority.Issue(name, until: expired ? -10 : 10);
        if (revoked)
            await File.WriteAllBytesAsync(
                Path.Combine(ListsFolder, $"{certificate.Thumbprint}.crl"),
                Authority.List(certificate)
            );
        await File.WriteAllTextAsync(folder.File("signer.pem"), certificate.ExportCertificatePem());
        await File.WriteAllBytesAsync(
            folder.File("signer.p12"),
            certificate.ExportPkcs12(Pkcs12ExportPbeParameters.Pbes2Aes256Sha256, "test")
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
        Authority.Dispose();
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
        MachineTools.SkipWithout("pdfsig", "certutil");
        await File.WriteAllBytesAsync(folder.File("in.pdf"), pdf);
        return await Bash.RunAsync($"{Prepare}\n{script}", folder.Path);
    }
}
