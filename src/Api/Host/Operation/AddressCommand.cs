using System.Net.NetworkInformation;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Operation;

/// <summary>The command "set-address". It stores the office's address and, unless a proxy serves it, makes the host serve it with HTTPS.</summary>
internal sealed class AddressCommand(
    CommandLine line,
    IConfiguration configuration,
    SettingsFile settings,
    TextWriter output
)
{
    private readonly string[] listeningUrls = (configuration["urls"] ?? "http://localhost:5080").Split(
        ';',
        StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
    );

    private string CertificateFile => Path.Combine(settings.Folder, "https.crt");
    private string KeyFile => Path.Combine(settings.Folder, "https.key");
    private string AuthorityFile => Path.Combine(settings.Folder, "authority.crt");

    /// <returns>the exit code: 1 if no address was given and the settings have no public address, otherwise 0</returns>
    public async Task<int> RunAsync()
    {
        if (line.Argument is not { } typed)
        {
            var stored = PublicAddress.Read(configuration) is { IsLoopback: false } known ? known : null;
            await output.WriteLineAsync(
                stored?.ToString() ?? StartFaults.Bilingual(PublicAddress.HowToSet.Vi, PublicAddress.HowToSet.En)
            );
            return stored is null ? 1 : 0;
        }

        var address = ParseAddress(typed);
        var advice = HasProxy(address) ? UseProxy() : ServeHttps(address);
        var site = address.GetLeftPart(UriPartial.Authority);
        settings.Set(PublicAddress.Setting, site);
        settings.Save();
        await output.WriteLineAsync($"Địa chỉ / address: {site}");
        if (advice is not null)
            await output.WriteBilingualAsync(advice.Vi, advice.En);
        return 0;
    }

    private static Uri ParseAddress(string typed)
    {
        var withScheme = typed.Contains("://", StringComparison.Ordinal) ? typed : $"https://{typed}";
        return
            Uri.TryCreate(withScheme.Trim(), UriKind.Absolute, out var address)
            && address is { Scheme: "https", PathAndQuery: "/", UserInfo: "", Port: > 0 }
            ? address
            : throw new ConfigurationFaultException(
                $"“{typed}” không phải địa chỉ HTTPS; đề nghị ghi như https://quytrinh.tinhuy.example.",
                $"'{typed}' is not an HTTPS address. Use the format https://quytrinh.tinhuy.example."
            );
    }

    /// <summary>If another program listens on the address's port, we assume that it is a proxy.</summary>
    private bool HasProxy(Uri address)
    {
        if (line.Has(CommandList.Proxy))
            return true;
        if (line.Has(CommandList.Certificate) || listeningUrls.Any(url => PortOf(url) == address.Port))
            return false;
        var usedPorts = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(used => used.Port);
        return configuration["Proxy:Addresses"] is { Length: > 0 } || usedPorts.Contains(address.Port);
    }

    private Text UseProxy()
    {
        if (configuration[SiteCertificate.FileSetting] is { Length: > 0 })
        {
            settings.Set("urls", string.Join(';', NonHttpsAddresses().DefaultIfEmpty("http://localhost:5080")));
            settings.Set(SiteCertificate.FileSetting, null);
            settings.Set(SiteCertificate.KeySetting, null);
        }
        return new(
            "Địa chỉ này do proxy phục vụ; proxy phải gửi X-Forwarded-Proto (docs/reference/server/installation.md#proxy).",
            "A proxy serves this address, and must send X-Forwarded-Proto (docs/reference/server/installation.md#proxy)."
        );
    }

    private Text? ServeHttps(Uri address)
    {
        var others = NonHttpsAddresses().Where(url => PortOf(url) != address.Port);
        var interfaces = address.IsLoopback ? address.Host : "*";
        settings.Set("urls", string.Join(';', others.Prepend($"https://{interfaces}:{address.Port}")));
        if (line.ValueOf(CommandList.Certificate) is { } given)
        {
            CopyCertificate(address, given, line.ValueOf(CommandList.Key) ?? given);
            return null;
        }
        if (HasValidCertificate(address))
            return null;
        var made = OfficeCertificate.Make(address.IdnHost, TimeProvider.System.GetUtcNow());
        Store(made.Certificate, made.Key);
        File.WriteAllText(AuthorityFile, made.Authority + "\n");
        return new(
            $"Đã tạo chứng thư. Để trình duyệt không cảnh báo, cài {AuthorityFile} làm chứng thư gốc tin cậy trên máy của người dùng.",
            $"A certificate was made. To end the browsers' warning, install {AuthorityFile} as a trusted authority on people's devices."
        );
    }

    /// <summary>
    /// Copies the files to the settings folder, because the service may be unable to read the originals.
    /// </summary>
    private void CopyCertificate(Uri address, string file, string keyFile)
    {
        using var given = new SiteCertificate(file, keyFile).Own!;
        if (!given.MatchesHostname(address.IdnHost) || given.NotAfter < TimeProvider.System.GetUtcNow())
            throw new ConfigurationFaultException(
                $"{file} đã hết hạn, hoặc không cấp cho {address.Host}. Chưa thay đổi gì.",
                $"{file} has expired, or is not for {address.Host}. Nothing was changed."
            );
        Store(File.ReadAllText(file), File.ReadAllText(keyFile));
    }

    private bool HasValidCertificate(Uri address)
    {
        if (!File.Exists(configuration[SiteCertificate.FileSetting]))
            return false;
        using var present = new SiteCertificate(configuration).Own!;
        return present.MatchesHostname(address.IdnHost)
            && present.NotAfter - TimeProvider.System.GetUtcNow() > SiteCertificate.RenewalTime;
    }

    private void Store(string certificate, string key)
    {
        SettingsFile.WritePrivate(CertificateFile, certificate);
        SettingsFile.WritePrivate(KeyFile, key);
        settings.Set(SiteCertificate.FileSetting, CertificateFile);
        settings.Set(SiteCertificate.KeySetting, KeyFile);
    }

    private IEnumerable<string> NonHttpsAddresses() =>
        listeningUrls.Where(url => !url.StartsWith("https:", StringComparison.OrdinalIgnoreCase));

    private static int PortOf(string url) => BindingAddress.Parse(url).Port;
}
