using System.Net;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

public enum SmtpSecurity
{
    /// <summary>
    /// Connects without encryption, and switches to TLS before anything else is sent (port 587). A server that does not
    /// offer TLS is refused.
    /// </summary>
    StartTls,

    /// <summary>TLS from the first octet (port 465).</summary>
    Tls,

    /// <summary>No protection: only to a server on this very machine, and never with a password.</summary>
    None,
}

/// <summary>The configuration section "Smtp". Without a host there is no mail server.</summary>
public sealed record SmtpOptions
{
    public const string Section = "Smtp";
    private const int DnsPort = 53;
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromDays(1);

    public string? Host { get; init; }
    public int Port { get; init; } = 587;
    public SmtpSecurity Security { get; init; } = SmtpSecurity.StartTls;
    public string? UserName { get; init; }
    public string? Password { get; init; }

    /// <summary>The sender of every email.</summary>
    public string? From { get; init; }
    public string? FromName { get; init; }

    /// <summary>A PEM file with the certificates of the customer's own authority; then only what it has issued is trusted.</summary>
    public string? TrustedCertificate { get; init; }

    /// <summary>For a mailbox that takes no password.</summary>
    public SmtpOAuth? OAuth { get; init; }

    /// <summary>How long one reply may take. The reply to a complete email may take ten minutes.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The outbox sends at most so many emails in a minute, from all hosts together. Null: as many as the server takes.</summary>
    public int? PerMinute { get; init; }

    /// <summary>The name of the key with which the mail server signs. The command "doctor" looks it up.</summary>
    public string? DkimSelector { get; init; }

    /// <summary>The IP address, with an optional port, of the DNS server that "doctor" asks. Null: those of this machine.</summary>
    public string? NameServer { get; init; }

    public bool IsConfigured => !string.IsNullOrWhiteSpace(Host);

    /// <summary>The sender, when a server is configured.</summary>
    public Mailbox Sender => new(From!, FromName);

    /// <summary>Null if no name server is set, or if it is no address.</summary>
    internal IPEndPoint? NameServerAddress
    {
        get
        {
            if (!IPEndPoint.TryParse(NameServer ?? "", out var server))
                return null;
            return server.Port == 0 ? new(server.Address, DnsPort) : server;
        }
    }

    /// <summary>Returns one sentence for each problem, or nothing if the settings are consistent.</summary>
    public IEnumerable<string> Problems()
    {
        if (!IsConfigured)
            yield break;
        if (!Enum.IsDefined(Security))
            yield return InBothLanguages(
                "Smtp:Security: đề nghị ghi StartTls, Tls hoặc None.",
                "Smtp:Security must be StartTls, Tls or None."
            );
        if (Port is < 1 or > 65535)
            yield return InBothLanguages(
                $"Smtp:Port là {Port}; cổng phải từ 1 đến 65535.",
                $"Smtp:Port is {Port}; it must be between 1 and 65535."
            );
        if (!Mailbox.IsAddress(From))
            yield return InBothLanguages(
                "Smtp:From phải là địa chỉ thư điện tử của người gửi, ví dụ quytrinh@tinhuy.example.",
                "Smtp:From must be the sender's email address, for example quytrinh@tinhuy.example."
            );
        if (Security == SmtpSecurity.None && !IsLoopback(Host!))
            yield return InBothLanguages(
                "Smtp:Security None chỉ dùng cho máy chủ thư trên chính máy này; đề nghị ghi StartTls hoặc Tls.",
                "Smtp:Security None is only allowed for a mail server on this machine; use StartTls or Tls."
            );
        if (Security == SmtpSecurity.None && UserName is not null)
            yield return InBothLanguages(
                "Smtp:UserName cần Smtp:Security StartTls hoặc Tls: mật khẩu không được gửi đi khi chưa mã hóa.",
                "Smtp:UserName needs Smtp:Security StartTls or Tls: passwords are never sent unencrypted."
            );
        if (OAuth is { } oauth)
            foreach (var problem in oauth.Problems(this))
                yield return problem;
        else if (UserName is null != Password is null)
            yield return InBothLanguages(
                "Smtp:UserName và Smtp:Password phải đi cùng nhau.",
                "Smtp:UserName and Smtp:Password must be set together."
            );
        if (TrustedCertificate is not null && !File.Exists(TrustedCertificate))
            yield return InBothLanguages(
                $"Smtp:TrustedCertificate: không có tệp {TrustedCertificate}.",
                $"Smtp:TrustedCertificate: the file {TrustedCertificate} was not found."
            );
        if (PerMinute < 1)
            yield return InBothLanguages(
                "Smtp:PerMinute: đề nghị ghi số thư mỗi phút, từ 1 trở lên, hoặc bỏ trống.",
                "Smtp:PerMinute must be the number of emails per minute (1 or more), or left unset."
            );
        if (Timeout <= TimeSpan.Zero || Timeout > MaxTimeout)
            yield return InBothLanguages(
                "Smtp:Timeout: đề nghị ghi như 00:01:00 (một phút).",
                "Smtp:Timeout must use the format 00:01:00 (one minute)."
            );
        if (!string.IsNullOrEmpty(DkimSelector) && Uri.CheckHostName(DkimSelector) != UriHostNameType.Dns)
            yield return InBothLanguages(
                "Smtp:DkimSelector: đề nghị ghi tên khóa, ví dụ selector1.",
                "Smtp:DkimSelector must be the name of the key, for example selector1."
            );
        if (!string.IsNullOrEmpty(NameServer) && NameServerAddress is null)
            yield return InBothLanguages(
                "Smtp:NameServer: đề nghị ghi địa chỉ IP, ví dụ 10.0.0.53.",
                "Smtp:NameServer must be an IP address, for example 10.0.0.53."
            );
    }

    internal static bool IsLoopback(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));

    internal static string InBothLanguages(string vi, string en) => $"{vi}\n{en}";
}

/// <summary>Client credentials with which the program gets its own access tokens (XOAUTH2); Microsoft 365 takes nothing else.</summary>
public sealed record SmtpOAuth
{
    /// <summary>https://login.microsoftonline.com/TENANT/oauth2/v2.0/token</summary>
    public string? TokenEndpoint { get; init; }
    public string? ClientId { get; init; }
    public string? ClientSecret { get; init; }
    public string? Scope { get; init; } = "https://outlook.office365.com/.default";

    internal IEnumerable<string> Problems(SmtpOptions smtp)
    {
        if (
            !Uri.TryCreate(TokenEndpoint, UriKind.Absolute, out var endpoint)
            || endpoint.Scheme != Uri.UriSchemeHttps && !(endpoint.Scheme == Uri.UriSchemeHttp && endpoint.IsLoopback)
        )
            yield return SmtpOptions.InBothLanguages(
                "Smtp:OAuth:TokenEndpoint phải là địa chỉ https cấp mã truy cập.",
                "Smtp:OAuth:TokenEndpoint must be the https address that issues access tokens."
            );
        if (string.IsNullOrWhiteSpace(ClientId) || string.IsNullOrWhiteSpace(ClientSecret))
            yield return SmtpOptions.InBothLanguages(
                "Smtp:OAuth:ClientId và Smtp:OAuth:ClientSecret phải đi cùng nhau.",
                "Smtp:OAuth:ClientId and Smtp:OAuth:ClientSecret must be set together."
            );
        if (string.IsNullOrWhiteSpace(smtp.UserName))
            yield return SmtpOptions.InBothLanguages(
                "Smtp:OAuth cần Smtp:UserName là địa chỉ hộp thư gửi đi.",
                "Smtp:OAuth needs Smtp:UserName, the address of the sending mailbox."
            );
        if (smtp.Password is not null)
            yield return SmtpOptions.InBothLanguages(
                "Smtp:Password và Smtp:OAuth loại trừ nhau: đề nghị bỏ một.",
                "Smtp:Password and Smtp:OAuth cannot be used together. Remove one of them."
            );
    }
}
