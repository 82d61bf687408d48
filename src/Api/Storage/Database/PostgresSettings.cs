using System.Text.RegularExpressions;
using Npgsql;

namespace Procedures.Api.Storage.Database;

/// <summary>Completes the operator's connection string. Of two values for one key, the later one counts.</summary>
public static partial class PostgresSettings
{
    /// <summary>The prefix of the application name of every session.</summary>
    internal const string Product = "procedures";

    // A host takes 31 connections with those of its scheduler and its lock watch, so three hosts fit into PostgreSQL's default of 100.
    private const string Pool = "Maximum Pool Size=25";
    private const string SchedulerPool = "Maximum Pool Size=5";

    // A session keeps only what Initialise has set, and PgBouncer wants no reset.
    private const string NoReset = "No Reset On Close=true";
    private const string Prepared = "Max Auto Prepare=300;Auto Prepare Min Usages=2";

    // Npgsql would try Kerberos first. The package lacks its library, and after that attempt a connection may ignore its timeout.
    private const string NoKerberos = "GSS Encryption Mode=Disable";

    // The details of an error quote rows, and would bring names into the log.
    private const string NoDetails = "Include Error Detail=false";

    // On large tables PostgreSQL overestimates small queries and compiles them each time. That takes far longer than to run them.
    private const string NoJit = "set jit = off";

    // Each side drops a connection within half a minute when the other machine is gone. Long statements have no other limit.
    private const string Keepalive = "Tcp Keepalive=true;Tcp Keepalive Time=10;Tcp Keepalive Interval=2";
    private const string ServerKeepalive =
        "set tcp_keepalives_idle = 10; set tcp_keepalives_interval = 5; set tcp_keepalives_count = 4";

    // Only a warning says that a commit has stopped waiting for the standby.
    private const string Warnings = "set client_min_messages = warning";

    private const string SessionSettings = $"{NoJit}; {ServerKeepalive}; {Warnings}";

    // By this name, LockWatch knows which sessions belong to one host.
    private static readonly string Name =
        $"Application Name={Product} {Environment.ProcessId}@{Environment.MachineName}";

    public static string ForStore(string connection) =>
        $"{Pool};{NoReset};{NoKerberos};{Prepared};{KeepaliveFor(connection)};{WithEncryption(connection)};{NoDetails};{Name}";

    public static string ForScheduler(string connection) =>
        $"{NoReset};{NoKerberos};{Prepared};{KeepaliveFor(connection)};{WithEncryption(connection)};Minimum Pool Size=0;{SchedulerPool};{Name}";

    internal static string ForLockWatch(string connection) =>
        $"{NoReset};{NoKerberos};{WithEncryption(connection)};Minimum Pool Size=0;Maximum Pool Size=1;Timeout=5;Command Timeout=5;{Name}";

    internal static string ForCreation(string connection) =>
        WithoutTimeout($"{NoKerberos};{WithEncryption(connection)};Pooling=false");

    /// <summary>For work whose time grows with the database.</summary>
    public static string WithoutTimeout(string connection) => $"{connection};Command Timeout=0";

    /// <summary>Requires TLS towards another machine. Npgsql's default would fall back to plain text.</summary>
    /// <exception cref="ConfigurationFaultException">The string allows plain text towards another machine.</exception>
    public static string WithEncryption(string connection)
    {
        if (TryRead(connection) is not { Host: { } hosts } settings)
            return connection;
        var isEncrypted =
            settings.SslMode >= SslMode.Require || settings.GssEncryptionMode == GssEncryptionMode.Require;
        if (isEncrypted || hosts.Split(',', StringSplitOptions.TrimEntries).All(IsThisMachine))
            return connection;
        if (!NamedSslMode().IsMatch(connection))
            return $"{connection};SSL Mode=Require";
        throw new ConfigurationFaultException(
            $"Database:Postgres: SSL Mode={settings.SslMode} có thể gửi dữ liệu không mã hóa sang máy khác. Đề nghị ghi SSL Mode=VerifyFull hoặc Require.",
            $"Database:Postgres: SSL Mode={settings.SslMode} may send plain text to another machine. Use SSL Mode=VerifyFull or Require."
        );
    }

    private static NpgsqlConnectionStringBuilder? TryRead(string connection)
    {
        try
        {
            return new(connection);
        }
        catch (Exception invalid) when (invalid is ArgumentException or FormatException)
        {
            return null;
        }
    }

    private static bool IsThisMachine(string host) =>
        host is "::1" or ['/' or '@', ..]
        || Uri.TryCreate($"http://{host}", UriKind.Absolute, out var server) && server.IsLoopback;

    [GeneratedRegex(@"(^|;)\s*SSL ?Mode\s*=", RegexOptions.IgnoreCase)]
    private static partial Regex NamedSslMode();

    /// <summary>A Unix socket rejects TCP options, and the connection would fail.</summary>
    private static string KeepaliveFor(string connection) =>
        SocketFile().IsMatch(connection) ? "Tcp Keepalive=false" : Keepalive;

    // The string may still be invalid here: start-up reports that later, with a clear message.
    [GeneratedRegex("""(^|;)\s*(Host|Server)\s*=([^;]*,)?\s*["']?[/@]""", RegexOptions.IgnoreCase)]
    private static partial Regex SocketFile();

    /// <summary>For each new connection. It is a statement, because PgBouncer refuses options in the connection string.</summary>
    internal static async Task InitialiseAsync(NpgsqlConnection connection)
    {
        await using var command = new NpgsqlCommand(SessionSettings, connection);
        await command.ExecuteNonQueryAsync();
    }

    internal static void Initialise(NpgsqlConnection connection)
    {
        using var command = new NpgsqlCommand(SessionSettings, connection);
        command.ExecuteNonQuery();
    }
}
