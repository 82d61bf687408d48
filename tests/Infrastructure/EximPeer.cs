using System.Diagnostics;
using System.Net.Sockets;

namespace Procedures.Tests;

/// <summary>
/// Exim, the mail server of Debian, with a configuration of its own on this machine. It queues emails and delivers
/// none. A password is optional. It accepts that of <see cref="SmtpPeer"/> once the connection is protected.
/// </summary>
public sealed class EximPeer : IAsyncDisposable
{
    private const string Program = "/usr/sbin/exim4",
        User = "Debian-exim";
    private const string IsProtected = "${if def:tls_in_cipher}";
    private const string IsRightPassword =
        "${if and{{eq{$auth2}{" + SmtpPeer.UserName + "}}{eq{$auth3}{" + SmtpPeer.Password + "}}}}";

    private readonly TemporaryFolder _folder = new();
    private readonly TestCertificates _certificates = new(SmtpPeer.Host);
    private readonly (int Plain, int Tls) _ports = (Repository.FreePort(), Repository.FreePort());
    private readonly ChildProcess _process;

    private EximPeer()
    {
        File.Copy(_certificates.CertificateFile, _folder.File("server.pem"));
        File.Copy(_certificates.KeyFile, _folder.File("server.key"));
        // it reads its settings only from a file that root owns, and writes as a user of its own
        using (var chown = Process.Start("chown", ["-R", User, _folder.Path]))
            chown.WaitForExit();
        File.WriteAllText(_folder.File("exim.conf"), Settings());
        _process = ChildProcess.StartGuarded(Program, ["-C", _folder.File("exim.conf"), "-bdf"], folder: "/");
    }

    public static async Task<EximPeer> StartAsync()
    {
        if (!File.Exists(Program))
            throw new InvalidOperationException(
                "This test needs the mail server Exim: install the package 'exim4-daemon-light'."
            );
        var server = new EximPeer();
        for (var started = Stopwatch.StartNew(); ; await Task.Delay(20))
        {
            try
            {
                using var probe = new TcpClient();
                await probe.ConnectAsync("127.0.0.1", server._ports.Tls);
                return server;
            }
            catch (SocketException) when (!server._process.HasEnded && started.Elapsed < TimeSpan.FromSeconds(30))
            {
                // it is still starting
            }
        }
    }

    /// <summary>The settings with which the host sends through this server.</summary>
    public Dictionary<string, string?> SettingsFor(string security, bool password)
    {
        var settings = new Dictionary<string, string?>
        {
            ["Smtp:Host"] = SmtpPeer.Host,
            ["Smtp:Port"] = $"{(security == "Tls" ? _ports.Tls : _ports.Plain)}",
            ["Smtp:Security"] = security,
            ["Smtp:From"] = "quytrinh@tinhuy.example",
            ["Smtp:TrustedCertificate"] = _certificates.AuthorityFile,
        };
        if (password)
            (settings["Smtp:UserName"], settings["Smtp:Password"]) = (SmtpPeer.UserName, SmtpPeer.Password);
        return settings;
    }

    /// <summary>What the server has written down of an email: how it came, its envelope and its headers.</summary>
    /// <param name="answer">the server's answer to the mail: "OK id=…"</param>
    public string HeadOf(string answer) =>
        File.ReadAllText(Path.Combine(_folder.Path, "input", answer.Split("id=")[1].Trim() + "-H"));

    public async ValueTask DisposeAsync()
    {
        await _process.StopAsync();
        await _process.DisposeAsync();
        _certificates.Dispose();
        _folder.Dispose();
    }

    private string Settings() =>
        $"""
            primary_hostname = mail.tinhuy.example
            spool_directory = {_folder.Path}
            log_file_path = {_folder.Path}/%slog
            pid_file_path = {_folder.Path}/exim.pid
            keep_environment =
            local_interfaces = 127.0.0.1
            daemon_smtp_ports = {_ports.Plain} : {_ports.Tls}
            tls_on_connect_ports = {_ports.Tls}
            tls_advertise_hosts = *
            tls_certificate = {_folder.Path}/server.pem
            tls_privatekey = {_folder.Path}/server.key
            queue_only = true
            acl_smtp_rcpt = recipient

            begin acl
            recipient:
              deny message = No such user
                local_parts = unknown
              defer message = Try again later
                local_parts = busy
              accept

            begin authenticators
            plain:
              driver = plaintext
              public_name = PLAIN
              server_prompts = :
              server_advertise_condition = {IsProtected}
              server_condition = {IsRightPassword}
              server_set_id = $auth2

            """;
}
