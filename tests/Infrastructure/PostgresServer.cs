using System.Diagnostics;
using Npgsql;

namespace Procedures.Tests;

/// <summary>
/// A PostgreSQL of its own for one run of a test program (assembly fixture): own folder, own port, started when the first test
/// asks for a database. As root it runs as the user 'postgres', because PostgreSQL refuses root.
/// </summary>
public sealed class PostgresServer : IAsyncDisposable
{
    private static readonly bool IsRoot = Environment.UserName == "root";

    /// <summary>Hundreds of short-lived databases need neither durability nor a vacuum.</summary>
    private static readonly string[] FastSettings =
    [
        "fsync=off",
        "synchronous_commit=off",
        "full_page_writes=off",
        "autovacuum=off",
        "shared_buffers=64MB",
    ];

    private readonly Lazy<Task<RunningServer>> _running;
    private int _databases;

    public PostgresServer() => _running = new(StartAsync);

    /// <summary>False: fast, and lost at a power cut. True: what benchmarks and crash tests need.</summary>
    public bool IsDurable { get; init; }

    /// <summary>Of a standby: the address of the server that it follows.</summary>
    private string? Primary { get; init; }

    /// <summary>A new, empty database; returns its connection string.</summary>
    public async Task<string> NewDatabaseAsync(string? template = null)
    {
        var server = await _running.Value;
        var name = "test_" + Interlocked.Increment(ref _databases);
        await server.ExecuteAsync($"create database {name}" + (template is null ? "" : $" template {template}"));
        return server.ConnectionString(name) + ";Maximum Pool Size=20";
    }

    /// <summary>Writes a database of <see cref="NewDatabaseAsync"/> as SQL, gzipped.</summary>
    public static void Dump(string database, string file) =>
        Run([
            Path.Combine(Programs(), "pg_dump"),
            "--no-owner",
            "--no-privileges",
            "--compress=9",
            "--file",
            file,
            Address(database),
        ]);

    /// <summary>Fills an empty database with the SQL of a file.</summary>
    public static void Restore(string file, string database) =>
        Run([
            Path.Combine(Programs(), "psql"),
            "--no-psqlrc",
            "--quiet",
            "--set=ON_ERROR_STOP=1",
            "--single-transaction",
            "--file",
            file,
            Address(database),
        ]);

    /// <summary>
    /// Stops the server during the action, and restarts it on the same port. Never use it on a shared server.
    /// </summary>
    public async Task WhileStoppedAsync(Func<Task> meanwhile)
    {
        var running = await _running.Value;
        await running.EndAsync();
        try
        {
            await meanwhile();
        }
        finally
        {
            running.Process = Serve(running.Folder, running.Port);
        }
        await running.WaitAsync();
    }

    /// <summary>A copy that follows this server. From now on, every commit here waits until the copy has it.</summary>
    public async Task<PostgresServer> AddStandbyAsync()
    {
        var primary = await _running.Value;
        var standby = new PostgresServer
        {
            IsDurable = IsDurable,
            Primary = Address(primary.ConnectionString("postgres")),
        };
        await standby._running.Value;
        await primary.ExecuteAsync("alter system set synchronous_standby_names = '*'");
        await primary.ExecuteAsync("select pg_reload_conf()");
        await primary.WaitAsync("select 1 / count(*) from pg_stat_replication where sync_state = 'sync'");
        return standby;
    }

    /// <summary>Ends all its processes at once, without notifying clients or a standby.</summary>
    public async Task CrashAsync() => await (await _running.Value).Process.KillAsync();

    /// <summary>Makes a standby the primary.</summary>
    public async Task PromoteAsync() => await (await _running.Value).ExecuteAsync("select pg_promote()");

    public async Task<string> HostAndPortAsync() => $"127.0.0.1:{(await _running.Value).Port}";

    private async Task<RunningServer> StartAsync()
    {
        var folder = TemporaryFolder.OnDisk();
        if (IsRoot)
            Run("chown", "postgres:postgres", folder.Path);
        var data = folder.File("data");
        Run(
            Primary is null
                ? AsPostgres(
                    "initdb",
                    "-D",
                    data,
                    "-U",
                    "postgres",
                    "-E",
                    "UTF8",
                    "--locale=C.UTF-8",
                    "--auth=trust",
                    "--no-sync"
                )
                : AsPostgres(
                    "pg_basebackup",
                    "-D",
                    data,
                    "-d",
                    Primary,
                    "--write-recovery-conf",
                    "--checkpoint=fast",
                    "--no-sync"
                )
        );
        var port = Repository.FreePort();
        var running = new RunningServer(Serve(folder, port), folder, port);
        await running.WaitAsync();
        return running;
    }

    private ChildProcess Serve(TemporaryFolder folder, int port)
    {
        string[] settings =
        [
            "listen_addresses=127.0.0.1",
            $"port={port}",
            $"unix_socket_directories={folder.Path}",
            "max_connections=400",
            "log_min_messages=warning",
            .. IsDurable ? Array.Empty<string>() : FastSettings,
        ];
        var command = AsPostgres(
            "postgres",
            ["-D", folder.File("data"), .. settings.SelectMany(setting => new[] { "-c", setting })]
        );
        return ChildProcess.StartGuarded(command[0], command[1..], folder: "/", signal: "INT");
    }

    /// <param name="tool">one of PostgreSQL's programs, or the full path of another</param>
    public static string[] AsPostgres(string tool, params string[] arguments)
    {
        string[] command = [Path.Combine(Programs(), tool), .. arguments];
        return IsRoot ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", .. command] : command;
    }

    /// <summary>Debian keeps the server's programs out of the path, one folder for each version.</summary>
    public static string Programs() =>
        Environment.GetEnvironmentVariable("PG_BIN")
        ?? (
            Directory.Exists("/usr/lib/postgresql")
                ? Directory
                    .GetDirectories("/usr/lib/postgresql")
                    .OrderByDescending(folder => int.TryParse(Path.GetFileName(folder), out var version) ? version : 0)
                    .Select(folder => Path.Combine(folder, "bin"))
                    .FirstOrDefault()
                : null
        )
        ?? throw new InvalidOperationException(
            "These tests need PostgreSQL: install the package 'postgresql', or set PG_BIN to the folder of initdb."
        );

    /// <summary>A connection string as PostgreSQL's own programs take it.</summary>
    private static string Address(string database)
    {
        var connection = new NpgsqlConnectionStringBuilder(database);
        return $"postgresql://{connection.Username}@{connection.Host}:{connection.Port}/{connection.Database}";
    }

    private static void Run(params string[] command)
    {
        using var process = Process.Start(
            new ProcessStartInfo(command[0], command[1..])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                WorkingDirectory = "/",
            }
        )!;
        var output = Task.Run(process.StandardOutput.ReadToEnd);
        var error = process.StandardError.ReadToEnd();
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"{string.Join(' ', command)}:\n{output.Result}{error}");
    }

    public async ValueTask DisposeAsync()
    {
        if (!_running.IsValueCreated)
            return;
        await (await _running.Value).StopAsync();
    }

    private sealed class RunningServer(ChildProcess process, TemporaryFolder folder, int port)
    {
        public ChildProcess Process { get; set; } = process;
        public TemporaryFolder Folder => folder;
        public int Port => port;

        public string ConnectionString(string database) =>
            $"Host=127.0.0.1;Port={Port};Username=postgres;Database={database}";

        /// <summary>Waits until the statement gives no error.</summary>
        public async Task WaitAsync(string sql = "select 1")
        {
            for (var started = Stopwatch.StartNew(); ; await Task.Delay(20))
            {
                try
                {
                    await ExecuteAsync(sql);
                    return;
                }
                catch (NpgsqlException) when (!Process.HasEnded && started.Elapsed < TimeSpan.FromSeconds(30))
                {
                    // it is still starting
                }
                catch (NpgsqlException exception)
                {
                    throw new InvalidOperationException(
                        $"PostgreSQL does not start:\n{string.Join('\n', Process.Lines)}",
                        exception
                    );
                }
            }
        }

        public async Task ExecuteAsync(string sql)
        {
            await using var connection = new NpgsqlConnection(ConnectionString("postgres") + ";Pooling=false");
            await connection.OpenAsync();
            await using var command = new NpgsqlCommand(sql, connection);
            await command.ExecuteNonQueryAsync();
        }

        public async Task EndAsync()
        {
            await Process.StopAsync();
            await Process.DisposeAsync();
        }

        public async Task StopAsync()
        {
            await EndAsync();
            Folder.Dispose();
        }
    }
}
