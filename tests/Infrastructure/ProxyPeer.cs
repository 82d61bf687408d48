using System.Net.Sockets;
using Npgsql;

namespace Procedures.Tests;

/// <summary>Debian's nginx or PgBouncer, with settings of its own, in front of a server of the tests.</summary>
public sealed class ProxyPeer : IAsyncDisposable
{
    private static readonly bool IsRoot = Environment.UserName == "root";

    private readonly TemporaryFolder _folder = new();
    private ChildProcess? _process;

    /// <param name="location">the content of the server block</param>
    public static async Task<ProxyPeer> NginxAsync(int port, string location, TestCertificates certificates)
    {
        var proxy = new ProxyPeer();
        var folder = proxy._folder.Path;
        var settings = proxy._folder.File("nginx.conf");
        await File.WriteAllTextAsync(
            settings,
            $$"""
            daemon off;
            master_process off;
            pid {{folder}}/nginx.pid;
            events {}
            http {
                access_log off;
                client_body_temp_path {{folder}}/body;
                proxy_temp_path {{folder}}/proxy;
                fastcgi_temp_path {{folder}}/fastcgi;
                uwsgi_temp_path {{folder}}/uwsgi;
                scgi_temp_path {{folder}}/scgi;
                server {
                    listen 127.0.0.1:{{port}} ssl;
                    ssl_certificate {{certificates.CertificateFile}};
                    ssl_certificate_key {{certificates.KeyFile}};
                    {{location}}
                }
            }
            """
        );
        await proxy.StartAsync("nginx", ["-e", "stderr", "-c", settings], port);
        return proxy;
    }

    /// <param name="database">a connection string</param>
    /// <param name="mode">session or transaction</param>
    public static async Task<ProxyPeer> PgBouncerAsync(int port, string database, string mode)
    {
        var proxy = new ProxyPeer();
        var upstream = new NpgsqlConnectionStringBuilder(database);
        var settings = proxy._folder.File("pgbouncer.ini");
        await File.WriteAllTextAsync(
            settings,
            $"""
            [databases]
            {upstream.Database} = host={upstream.Host} port={upstream.Port} user={upstream.Username}
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = {port}
            unix_socket_dir =
            auth_type = any
            pool_mode = {mode}
            default_pool_size = 35
            server_round_robin = 1
            """
        );
        // like PostgreSQL it does not run as root
        await proxy.StartAsync("pgbouncer", IsRoot ? ["--user", "postgres", settings] : [settings], port);
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        await _process!.DisposeAsync();
        _folder.Dispose();
    }

    private async Task StartAsync(string package, string[] arguments, int port)
    {
        var program = $"/usr/sbin/{package}";
        if (!File.Exists(program))
            throw new InvalidOperationException($"This test needs the package '{package}'.");
        _process = ChildProcess.StartGuarded(program, arguments, folder: "/");
        await Eventually.TrueAsync(async () => _process.HasEnded || await IsListeningAsync(port));
        if (_process.HasEnded)
            throw new InvalidOperationException($"{package} does not start:\n{string.Join('\n', _process.Lines)}");
    }

    private static async Task<bool> IsListeningAsync(int port)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync("127.0.0.1", port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
