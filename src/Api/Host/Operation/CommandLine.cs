using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// The parsed command line: a command of <see cref="CommandList"/> with its options, and any settings.
/// Options such as --data are short forms of settings.
/// </summary>
internal sealed record CommandLine : IDisposable
{
    private const string DatabaseFile = "procedures.db";

    private readonly ParseResult parsed;

    private CommandLine(ParseResult parsed) => this.parsed = parsed;

    /// <summary>What to do instead of serving. Null when the program runs as a server, as the demo does.</summary>
    public string? Command => parsed.CommandResult.Parent is null || IsDemo ? null : parsed.CommandResult.Command.Name;

    public bool IsDemo => parsed.CommandResult.Command.Name == CommandList.Demo;

    public bool AsksForHelp => parsed.Action is HelpAction;

    /// <summary>The file or folder that the command is about, as it was typed.</summary>
    public string? Argument =>
        parsed
            .CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(result => result.Tokens)
            .FirstOrDefault()
            ?.Value;

    /// <summary>The full path of <see cref="Argument"/>.</summary>
    public string? File => Argument is { } path ? Path.GetFullPath(path) : null;

    /// <summary>
    /// The settings, as arguments that the configuration can read. A later setting overrides an earlier one.
    /// </summary>
    public string[] Settings { get; init; } = [];

    /// <summary>While a backup is verified: the settings that still name the live database.</summary>
    public string[]? LiveSettings { get; private init; }

    public WebApplicationOptions Options =>
        new()
        {
            Args = Settings,
            ContentRootPath = IsDemo && Directory.Exists(Path.Combine(ProgramFolder, "wwwroot")) ? ProgramFolder : null,
            WebRootPath = Directory.Exists(Path.Combine(ProgramFolder, "wwwroot"))
                ? Path.Combine(ProgramFolder, "wwwroot")
                : null,
        };

    /// <summary>
    /// The program's folder. The demo uses it as its content root, so that it does not read an installation's settings.
    /// It also holds the web root, so that the pages work from any working folder.
    /// </summary>
    private static string ProgramFolder => AppContext.BaseDirectory;

    /// <summary>The temporary folder into which a backup is unpacked for verification. It is deleted when the program ends.</summary>
    private string? UnpackFolder { get; init; }

    /// <exception cref="ConfigurationFaultException">The command or one of its options is unknown or incomplete.</exception>
    public static CommandLine Read(string[] args)
    {
        if (args is ["help", ..])
            args = [.. args[1..], "--help"];
        var rootCommand = CommandList.Create();
        var (commandArguments, settings) = SettingArguments.Separate(args, rootCommand);
        // a reason or a password may begin with "@", which would otherwise name a file of further arguments
        var parsed = rootCommand.Parse(commandArguments, new ParserConfiguration { ResponseFileTokenReplacer = null });
        var line = new CommandLine(parsed);
        if (parsed.Errors.Count > 0 && !line.AsksForHelp)
            throw new ConfigurationFaultException(line.DescribeErrors());

        line = line with { Settings = [.. line.DefaultSettings(), .. line.SettingsOfOptions(), .. settings] };
        return line is { Command: CommandList.Verify, File: not null } ? line.WithTemporaryDatabase() : line;
    }

    public bool Has(string option) => ResultOf(option) is not null;

    /// <summary>Null if the option is missing or blank.</summary>
    public string? ValueOf(string option) => TypedValueOf(option)?.Trim() is { Length: > 0 } value ? value : null;

    /// <summary>Prints the list of commands, or the options of the one that was named.</summary>
    public void PrintHelp(TextWriter output) => parsed.Invoke(new InvocationConfiguration { Output = output });

    public void Dispose()
    {
        if (Directory.Exists(UnpackFolder))
            Directory.Delete(UnpackFolder, recursive: true);
    }

    private OptionResult? ResultOf(string option) =>
        parsed
            .CommandResult.Children.OfType<OptionResult>()
            .FirstOrDefault(result => result.Option.Name == option && !result.Implicit);

    private string? TypedValueOf(string option) => ResultOf(option)?.Tokens is [.., var last] ? last.Value : null;

    private string DescribeErrors()
    {
        using var text = new StringWriter();
        foreach (var error in parsed.Errors)
            text.WriteLine(error.Message);
        text.WriteLine();
        parsed.CommandResult.Command.Parse("--help").Invoke(new InvocationConfiguration { Output = text });
        return text.ToString().TrimEnd();
    }

    private string[] DefaultSettings() =>
        IsDemo
            ?
            [
                "--Demo:Enabled=true",
                "--Demo:LivedIn=true",
                "--Database:Postgres=",
                $"--Database:Sqlite={DatabaseFileIn("data")}",
                "--urls=http://localhost:5080",
                // the greeting gives the address
                "--Logging:LogLevel:Microsoft.Hosting.Lifetime=Warning",
            ]
            : [];

    private IEnumerable<string> SettingsOfOptions()
    {
        if (Has(CommandList.Empty))
            yield return "--Demo:LivedIn=false";
        if (Has(CommandList.Full))
            yield return "--Demo:Full=true";
        if (TypedValueOf(CommandList.Clock) is { } start)
            yield return $"--Clock:Start={start}";
        if (TypedValueOf(CommandList.Port) is { } port)
            yield return $"--urls=http://localhost:{port}";
        if (TypedValueOf(CommandList.Data) is { } folder)
            yield return $"--Database:Sqlite={DatabaseFileIn(folder)}";
        if (TypedValueOf(CommandList.Postgres) is { } connection)
            yield return $"--Database:Postgres={connection}";
        if (TypedValueOf(CommandList.Format) is { } format)
            yield return $"--format={format}";
    }

    private CommandLine WithTemporaryDatabase()
    {
        var folder = Path.Combine(Path.GetTempPath(), $"procedures-{Path.GetRandomFileName()}");
        return this with
        {
            Settings = [.. Settings, "--Database:Postgres=", $"--Database:Sqlite={DatabaseFileIn(folder)}"],
            LiveSettings = Settings,
            UnpackFolder = folder,
        };
    }

    private static string DatabaseFileIn(string folder) => Path.GetFullPath(Path.Combine(folder, DatabaseFile));
}
