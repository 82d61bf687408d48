using System.CommandLine;
using System.CommandLine.Help;

namespace Procedures.Api.Host.Operation;

/// <summary>The program's commands and their options. <c>--help</c> prints this list, and <see cref="CommandLine"/> reads by it.</summary>
internal static class CommandList
{
    public const string Demo = "demo";
    public const string Check = "check";
    public const string Doctor = "doctor";
    public const string Backup = "backup";
    public const string TestCopy = "test-copy";
    public const string Restore = "restore";
    public const string Verify = "verify";
    public const string SetAside = "set-aside";
    public const string Changes = "changes";
    public const string Reindex = "reindex";
    public const string ReplaceKeys = "replace-keys";
    public const string ChangeDatabaseKey = "change-database-key";
    public const string CreateAdministrator = "create-administrator";
    public const string ResetAdministrator = "reset-administrator";
    public const string ApproveRequest = "approve-request";
    public const string ConfirmAccount = "confirm-account";

    public const string Version = "--version";
    public const string Port = "--port";
    public const string Data = "--data";
    public const string Postgres = "--postgres";
    public const string Empty = "--empty";
    public const string Full = "--full";
    public const string Clock = "--clock";
    public const string Strict = "--strict";
    public const string Day = "--day";
    public const string Format = "--format";
    public const string UserName = "--user-name";
    public const string Name = "--name";
    public const string Number = "--number";
    public const string Reason = "--reason";
    public const string Code = "--code";

    private const string About = """
        Runs the written procedures of a Party committee. Without a command, it serves with its settings.
        Any setting can follow a command, as --Section:Key=VALUE. "COMMAND --help" lists the options of a command.
        """;

    public static Command Create()
    {
        var program = OnDatabase("procedures", About, PortOption());
        program.Add(Switch(Version, "Print the version, the commit and the data format"));
        program.Add(new HelpOption());
        // without an action, the library would demand a command
        program.SetAction(_ => { });
        foreach (var command in Commands())
            program.Add(command);
        return program;
    }

    private static Command[] Commands() =>
        [
            OnDatabase(
                Demo,
                "Serve a synthetic province. It needs no settings",
                PortOption(),
                Switch(Empty, "Begin without past cases"),
                Switch(Full, "Create the whole province, with 147,994 members"),
                Value(Clock, "TIME", "Where the clock starts, such as 2026-01-05T08:00, or \"now\" for real time")
            ),
            new Command(Check, "Check procedures on disk, run their scenarios and rehearse them. It needs no database")
            {
                Switch(Strict, "Let warnings fail too"),
                Value(
                    Day,
                    "DAY",
                    "The day of the rules and of the rehearsal, such as 2027-03-01. The default is today"
                ),
            }.WithArgument("PATH", "A procedure's file or folder, a scenario, or a folder of procedures"),
            OnDatabase(Doctor, "Say what the installation needs. The exit code is 1 if something is urgent"),
            OnDatabase(Backup, "Write a backup, while the host works").WithArgument("FILE", "The backup to write"),
            OnDatabase(TestCopy, "Write a backup without restricted cases, keys and passwords, for a test machine")
                .WithArgument("FILE", "The copy to write"),
            OnDatabase(Restore, "Restore a backup into a new database, and verify it")
                .WithArgument("FILE", "The backup to read"),
            OnDatabase(Verify, "Replay every case, and compare the result with what is stored")
                .WithArgument("FILE", "A backup to verify instead of the database", ArgumentArity.ZeroOrOne),
            OnDatabase(SetAside, "Move the database out of the way of a restore. Nothing is deleted"),
            OnDatabase(Changes, "List what is new since an earlier version", Value(Format, "N", "Its data format"))
                .WithArgument("FOLDER", "The folder of the earlier program"),
            OnDatabase(Reindex, "Let the host rebuild the search index"),
            OnDatabase(ReplaceKeys, "Replace the keys of tokens and cookies. Everybody must sign in again"),
            OnDatabase(ChangeDatabaseKey, "Encrypt with Database:Key. Put an earlier key into Database:OldKey"),
            OnDatabase(
                CreateAdministrator,
                "Create the first administrator, and print a one-time password",
                SelfCheckedValue(UserName, "NAME", "The name to sign in with"),
                SelfCheckedValue(Name, "FULL NAME", "The person's name")
            ),
            OnDatabase(
                ResetAdministrator,
                "Print a new one-time password for an administrator",
                SelfCheckedValue(UserName, "NAME", "Which administrator, if there are several")
            ),
            OnDatabase(
                ApproveRequest,
                "Approve a request when no second person is left",
                SelfCheckedValue(Number, "N", "The number of the request"),
                SelfCheckedValue(Reason, "TEXT", "The reason, for the audit log")
            ),
            OnDatabase(
                ConfirmAccount,
                "Confirm an account when no further person is left",
                SelfCheckedValue(UserName, "NAME", "The account"),
                SelfCheckedValue(Code, "CODE", "The code that its owner sees")
            ),
        ];

    private static Command OnDatabase(string name, string description, params Option[] options)
    {
        var command = new Command(name, description);
        foreach (var option in options)
            command.Add(option);
        command.Add(Value(Data, "FOLDER", "The folder of the SQLite database. The default is ./data"));
        command.Add(Value(Postgres, "CONNECTION", "Use PostgreSQL, as Host=…;Database=…;Username=…;Password=…"));
        return command;
    }

    private static Command WithArgument(
        this Command command,
        string name,
        string description,
        ArgumentArity? arity = null
    )
    {
        command.Add(
            new Argument<string>(name) { Description = description, Arity = arity ?? ArgumentArity.ExactlyOne }
        );
        return command;
    }

    private static Option<string> PortOption() => Value(Port, "PORT", "The port on localhost. A demo takes 5080");

    private static Option<bool> Switch(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.Zero };

    /// <summary>If the option is repeated, its last value counts.</summary>
    private static Option<string> Value(string name, string value, string description) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            AllowMultipleArgumentsPerToken = true,
        };

    /// <summary>An option whose missing value the command reports itself, in both languages and with exit code 2.</summary>
    private static Option<string> SelfCheckedValue(string name, string value, string description)
    {
        var option = Value(name, value, description);
        option.Arity = ArgumentArity.ZeroOrOne;
        return option;
    }
}
