using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// The parsed command line. Without a command, the program runs a host with the configured settings. "demo" runs a host that needs no
/// settings. The short options are aliases of settings with longer names.
/// </summary>
/// <param name="Command">what to do instead of serving; null for a host</param>
/// <param name="File">the file that the command is about</param>
/// <param name="Settings">as the configuration reads them</param>
internal sealed record CommandLine(string? Command, string? File, string[] Settings) : IDisposable
{
    public const string Help = "--help",
        Verify = "verify",
        Backup = "backup",
        TestCopy = "test-copy",
        Restore = "restore",
        CreateAdministrator = "create-administrator",
        ResetAdministrator = "reset-administrator";
    public const string ReplaceKeys = "replace-keys";
    public const string ChangeDatabaseKey = "change-database-key";
    public const string ApproveRequest = "approve-request";
    public const string Changes = "changes";
    public const string SetAside = "set-aside";
    public const string ConfirmAccount = "confirm-account";
    public const string Reindex = "reindex";
    public const string Doctor = "doctor";
    public const string Version = "--version";
    private const string Demo = "demo",
        DatabaseFile = "procedures.db";

    public const string Usage = """
        procedures                              the host, by its settings
        procedures demo [--port 5080] [--data ./data | --postgres CONNECTION] [--empty] [--full] [--clock 2026-01-05T08:00 | now]
        procedures backup FILE                  while the host works
        procedures test-copy FILE               the same without restricted cases, keys and passwords, to try the program out with
        procedures restore FILE                 into a database that is not there yet; verifies it
        procedures set-aside                    moves the database out of the way of a restore; deletes nothing
        procedures changes FOLDER [--format N]  what is new since the earlier program in FOLDER, which had data format N
        procedures verify [FILE]                replays every case, of the database or of a backup, and compares
        procedures reindex                      lets the host build the search index again
        procedures replace-keys                 new keys for tokens and cookies; everybody signs in again
        procedures change-database-key          encrypts the database with Database:Key; an earlier key goes into Database:OldKey
        procedures create-administrator --user-name NAME --name "FULL NAME"
        procedures reset-administrator --user-name NAME
        procedures approve-request --number N --reason "WHY"   when no second person is left
        procedures confirm-account --user-name NAME --code CODE   when no further person is left
        procedures doctor                       what the installation needs; exit code 1 if something is urgent
        procedures --version                    version, commit and data format
        """;

    /// <summary>The program's folder. With it a demo reads no settings of an installation, and pages are found from any working folder.</summary>
    private static string Home => AppContext.BaseDirectory;

    private bool IsDemo { get; init; }

    /// <summary>The temporary folder into which a backup is unpacked for viewing. It is deleted when the program ends.</summary>
    private string? Aside { get; init; }

    /// <summary>While a backup is verified: the settings that still name the live database.</summary>
    public string[]? LiveSettings { get; private init; }

    public WebApplicationOptions Options =>
        new()
        {
            Args = Settings,
            ContentRootPath = IsDemo && Directory.Exists(Path.Combine(Home, "wwwroot")) ? Home : null,
            WebRootPath = Directory.Exists(Path.Combine(Home, "wwwroot")) ? Path.Combine(Home, "wwwroot") : null,
        };

    public static CommandLine Read(string[] args)
    {
        if (args is [Help or "-h" or "help", ..])
            return new(Help, null, []);
        if (args is [Version, ..])
            return new(Version, null, []);
        if (args is [] || args[0].StartsWith('-'))
            return new(null, null, [.. Spelled(args, demo: false)]);
        var file = args.Length > 1 && !args[1].StartsWith('-') ? args[1] : null;
        return args[0] switch
        {
            Demo when file is null => new(null, null, [.. OfDemo(args[1..])]) { IsDemo = true },
            Backup or TestCopy or Restore or Changes when file is not null => new(
                args[0],
                Path.GetFullPath(file),
                [.. Spelled(args[2..], demo: false)]
            ),
            Verify when file is not null => OfBackup(Path.GetFullPath(file), args[2..]),
            Verify
            or SetAside
            or ReplaceKeys
            or ChangeDatabaseKey
            or CreateAdministrator
            or ResetAdministrator
            or ConfirmAccount
            or Reindex
            or Doctor
            or ApproveRequest when file is null => new(args[0], null, [.. Spelled(args[1..], demo: false)]),
            _ => throw new ConfigurationFaultException(Usage),
        };
    }

    public void Dispose()
    {
        if (Directory.Exists(Aside))
            Directory.Delete(Aside, recursive: true);
    }

    private static CommandLine OfBackup(string file, string[] args)
    {
        var aside = Path.Combine(Path.GetTempPath(), $"procedures-{Path.GetRandomFileName()}");
        return new(
            Verify,
            file,
            [
                .. Spelled(args, demo: false),
                "--Database:Postgres=",
                $"--Database:Sqlite={Path.Combine(aside, DatabaseFile)}",
            ]
        )
        {
            Aside = aside,
            LiveSettings = [.. Spelled(args, demo: false)],
        };
    }

    private static IEnumerable<string> OfDemo(string[] args)
    {
        yield return "--Demo:Enabled=true";
        yield return "--Demo:LivedIn=true";
        yield return "--Database:Postgres=";
        yield return $"--Database:Sqlite={FileIn("data")}";
        yield return "--urls=http://localhost:5080";
        // later settings override earlier ones
        foreach (var setting in Spelled(args, demo: true))
            yield return setting;
    }

    private static IEnumerable<string> Spelled(string[] args, bool demo)
    {
        for (var i = 0; i < args.Length; i++)
        {
            switch (args[i])
            {
                case "--empty" when demo:
                    yield return "--Demo:LivedIn=false";
                    break;
                case "--full" when demo:
                    yield return "--Demo:Full=true";
                    break;
                case "--port":
                    yield return $"--urls=http://localhost:{Next()}";
                    break;
                case "--data":
                    yield return $"--Database:Sqlite={FileIn(Next())}";
                    break;
                case "--postgres":
                    yield return $"--Database:Postgres={Next()}";
                    break;
                case "--clock" when demo:
                    yield return $"--Clock:Start={Next()}";
                    break;
                case var unknown
                    when demo
                        && !unknown.Contains(':', StringComparison.Ordinal)
                        && !unknown.StartsWith("--urls", StringComparison.Ordinal):
                    throw new ConfigurationFaultException(Usage);
                default:
                    yield return args[i];
                    break;
            }

            string Next() => ++i < args.Length ? args[i] : throw new ConfigurationFaultException(Usage);
        }
    }

    private static string FileIn(string folder) => Path.GetFullPath(Path.Combine(folder, DatabaseFile));
}
